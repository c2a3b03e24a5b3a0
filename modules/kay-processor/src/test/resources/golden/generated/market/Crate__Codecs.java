package market;

import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;
import java.lang.Override;
import java.lang.SuppressWarnings;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Crate} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Crate__Codecs {
    private Crate__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Crate$Age", role = CompiledAgainst.Role.VALUE, declarations = {
                "Crate.Age is Message<Crate>"})})
    static final class Age__Codec extends MessageCodec<Crate.Age> {
        /**
         * Has no state: one serves all.
         */
        public static final Age__Codec INSTANCE = new Age__Codec();

        private Age__Codec() {
            super(Crate.Age.class, MessageCodec.Kind.MESSAGE, false, 0, "()");
        }

        @Override
        public Crate.Age read(Block block, int offset) {
            return new Crate.Age();
        }

        @Override
        public int write(Crate.Age message, Block block, int offset) {
            return offset;
        }
    }
}
