package io.kay.subscription;

import io.kay.api.Internal;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;
import io.kay.subscription.SubscriptionListener.Ended;

/** Has the names and the methods of generated codecs, as generated code uses it. No processor runs on this module. */
@Internal
@SuppressWarnings({"checkstyle:TypeName", "java:S101"})
public final class SubscriptionListener__Codecs {

    private SubscriptionListener__Codecs() {}

    /** Writes {@link Ended} into blocks and reads it back. */
    public static final class Ended__Codec extends MessageCodec<Ended> {

        /** Has no state: one serves all. */
        public static final Ended__Codec INSTANCE = new Ended__Codec();

        private Ended__Codec() {
            super(Ended.class, Kind.MESSAGE, false, Long.BYTES, "(subscription long)");
        }

        @Override
        public Ended read(Block block, int offset) {
            return new Ended(block.getLong(offset));
        }

        @Override
        public int write(Ended message, Block block, int offset) {
            block.putLong(offset, message.subscription());
            return offset + Long.BYTES;
        }
    }
}
