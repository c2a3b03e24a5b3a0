package market;

import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;
import java.lang.Override;
import java.lang.SuppressWarnings;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Meter} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Meter__Codecs {
    private Meter__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Meter$Install", role = CompiledAgainst.Role.VALUE, parts = {
                "double first"}, declarations = {
                "Meter.Install is Spawning<Meter>"})})
    static final class Install__Codec extends MessageCodec<Meter.Install> {
        /**
         * Has no state: one serves all.
         */
        public static final Install__Codec INSTANCE = new Install__Codec();

        private Install__Codec() {
            super(Meter.Install.class, MessageCodec.Kind.SPAWNING, false, 8, "(first double)");
        }

        @Override
        public Meter.Install read(Block block, int offset) {
            return new Meter.Install(block.getDouble(offset));
        }

        @Override
        public int write(Meter.Install message, Block block, int offset) {
            block.putDouble(offset, message.first());
            return offset + 8;
        }
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Meter$Measure", role = CompiledAgainst.Role.VALUE, parts = {
                "double value"}, declarations = {
                "Meter.Measure is Message<Meter>"})})
    static final class Measure__Codec extends MessageCodec<Meter.Measure> {
        /**
         * Has no state: one serves all.
         */
        public static final Measure__Codec INSTANCE = new Measure__Codec();

        private Measure__Codec() {
            super(Meter.Measure.class, MessageCodec.Kind.MESSAGE, false, 8, "(value double)");
        }

        @Override
        public Meter.Measure read(Block block, int offset) {
            return new Meter.Measure(block.getDouble(offset));
        }

        @Override
        public int write(Meter.Measure message, Block block, int offset) {
            block.putDouble(offset, message.value());
            return offset + 8;
        }
    }
}
