package io.kay.internal.route;

/** The workers, as producers see them. Any thread. */
public interface Scheduler {

    /** Hands a scheduled partition to a worker. */
    void enqueue(Mailbox mailbox);

    /** Whether the calling thread is a worker. */
    boolean isCurrent();

    /** Whether a replay of the journal repeats what the calling thread does: it handles a message. */
    boolean isRepeated();
}
