package io.kay.domain;

import io.kay.api.Internal;
import io.kay.domain.DomainListener.DomainGone;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;

/** Has the names and the methods of generated codecs, as generated code uses it. The core needs no processor. */
@SuppressWarnings({"checkstyle:TypeName", "java:S101"})
@Internal
public final class DomainListener__Codecs {

    private DomainListener__Codecs() {}

    /** Writes {@link DomainGone} into blocks and reads it back. */
    public static final class DomainGone__Codec extends MessageCodec<DomainGone> {

        /** Has no state: one serves all. */
        public static final DomainGone__Codec INSTANCE = new DomainGone__Codec();

        private static final int BYTES = 4 * Integer.BYTES;

        private DomainGone__Codec() {
            super(DomainGone.class, Kind.MESSAGE, false, BYTES, "(first int, last int, from int, before int)");
        }

        @Override
        public DomainGone read(Block block, int offset) {
            return new DomainGone(block.getInt(offset), block.getInt(offset + Integer.BYTES),
                    block.getInt(offset + 2 * Integer.BYTES), block.getInt(offset + 3 * Integer.BYTES));
        }

        @Override
        public int write(DomainGone message, Block block, int offset) {
            block.putInt(offset, message.first());
            block.putInt(offset + Integer.BYTES, message.last());
            block.putInt(offset + 2 * Integer.BYTES, message.from());
            block.putInt(offset + 3 * Integer.BYTES, message.before());
            return offset + BYTES;
        }
    }
}
