package market;

import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;
import java.lang.Override;
import java.lang.SuppressWarnings;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Lease} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Lease__Codecs {
    private Lease__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Lease$Sign", role = CompiledAgainst.Role.VALUE, declarations = {
                "Lease.Sign is Spawning<Lease>"})})
    static final class Sign__Codec extends MessageCodec<Lease.Sign> {
        /**
         * Has no state: one serves all.
         */
        public static final Sign__Codec INSTANCE = new Sign__Codec();

        private Sign__Codec() {
            super(Lease.Sign.class, MessageCodec.Kind.SPAWNING, false, 0, "()");
        }

        @Override
        public Lease.Sign read(Block block, int offset) {
            return new Lease.Sign();
        }

        @Override
        public int write(Lease.Sign message, Block block, int offset) {
            return offset;
        }
    }
}
