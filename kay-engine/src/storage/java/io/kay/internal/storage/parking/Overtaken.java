package io.kay.internal.storage.parking;

import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;

/**
 * Tells an instance of {@link Parked} that a later call has overtaken its message, which ends the automatic retries. It
 * is a message, so each cut that has the later change has this too.
 */
record Overtaken() {

    static final MessageCodec<Overtaken> CODEC = new Codec();

    private static final class Codec extends MessageCodec<Overtaken> {

        Codec() {
            super(Overtaken.class, Kind.MESSAGE, false, 0, "()");
        }

        @Override
        public int write(Overtaken message, Block block, int offset) {
            return offset;
        }

        @Override
        public Overtaken read(Block block, int offset) {
            return new Overtaken();
        }
    }
}
