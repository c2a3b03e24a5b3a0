package io.kay.internal.link;

/** What holds back a frame that has its number. Under the lock of its stream. */
public interface Departure {

    /** Whether it may be sent. If not, it is {@linkplain DomainEndpoint#onDeparture announced} when it may. */
    boolean isDue();

    /** It was sent or given up, and no longer counts as {@linkplain DomainEndpoint#waiting waiting}. Called once. */
    void end();
}
