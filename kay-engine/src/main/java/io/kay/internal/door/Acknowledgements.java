package io.kay.internal.door;

import io.kay.KayException;

/** The one place where a sender waits for its {@link Receipt}: after each input, or once after a batch. Any thread. */
final class Acknowledgements {

    private final Durability durability;
    /** Bound while a thread sends a batch. */
    private final ScopedValue<Batch> batch = ScopedValue.newInstance();

    /** What a thread has sent and not yet waited for. One thread. */
    private static final class Batch {
        private Receipt receipt = Receipt.NONE;
    }

    Acknowledgements(Durability durability) {
        this.durability = durability;
    }

    /** Whether the calling thread is within {@link #together}. */
    boolean isInBatch() {
        return batch.isBound();
    }

    /**
     * Runs code that sends many messages, and then waits once for all of them, also if the code throws. What users' code
     * sends within is among them.
     */
    void together(Runnable sending) {
        durability.runBatch(() -> sendAndAwait(sending));
    }

    private void sendAndAwait(Runnable sending) {
        Batch sent = new Batch();
        try {
            ScopedValue.where(batch, sent).run(sending);
        } catch (Throwable thrown) { // whoever gets it relies on the earlier messages being durable
            try {
                awaitAll(sent);
            } catch (KayException unconfirmed) {
                unconfirmed.addSuppressed(thrown);
                throw unconfirmed;
            }
            throw thrown;
        }
        awaitAll(sent);
    }

    /** Waits now for what the caller's batch has sent so far, if some of it goes to other domains. */
    void awaitPeers() {
        if (batch.isBound() && !batch.get().receipt.peers().isEmpty()) {
            awaitAll(batch.get());
            batch.get().receipt = Receipt.NONE;
        }
    }

    private void awaitAll(Batch sent) {
        if (!sent.receipt.isEmpty()) {
            durability.await(sent.receipt);
        }
    }

    /** Waits for a receipt, or leaves that to the end of the caller's batch. */
    void await(Receipt receipt) {
        if (receipt.isEmpty()) {
            return;
        }
        if (batch.isBound()) {
            Batch sent = batch.get();
            sent.receipt = sent.receipt.and(receipt);
        } else {
            durability.await(receipt);
        }
    }
}
