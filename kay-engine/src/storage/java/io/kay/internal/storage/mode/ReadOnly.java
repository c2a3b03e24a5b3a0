package io.kay.internal.storage.mode;

import io.kay.RefusedException;
import io.kay.internal.door.Durability;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Receipt;

/** Acknowledges nothing: a system on a copy of the state refuses each input. The answers to queries leave at once. */
public final class ReadOnly implements Durability {

    /** The cause by which the refusal of a copy differs from that of a handler: another process may accept the call. */
    public static final class OnCopy extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private OnCopy() {
            super("This application was started with kay.read-only, so no handler runs. Use a query or the inspector");
        }
    }

    public static RefusedException refusal() {
        OnCopy cause = new OnCopy();
        RefusedException refusal = new RefusedException(String.valueOf(cause.getMessage()));
        refusal.initCause(cause);
        return refusal;
    }

    @Override
    public String crashCost() {
        return "it is read-only, and shows a copy of the state. No handler, timer, listener or task runs";
    }

    @Override
    public void requireWritable() {
        throw refusal();
    }

    @Override
    public Receipt receipt(Entry entry) {
        return Receipt.NONE;
    }

    @Override
    public void await(Receipt receipt) {
        requireWritable();
    }

    @Override
    public long commitForAnswer(long cause) {
        return UNGATED;
    }
}
