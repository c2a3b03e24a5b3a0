package io.kay.internal.door;

/** The messages of one {@code sendAll}, and the two ways to send them. One thread, which takes one way once. */
public interface BulkSend {

    /** Sends each like a single message, so each has its own record and receipt. */
    void oneByOne();

    /** Sends whole blocks, as a {@link SendBatch}. That is faster, but no other domain confirms them. */
    void inBlocks();

    /** As {@link io.kay.ActorSystem#together}. */
    void together(Runnable sending);
}
