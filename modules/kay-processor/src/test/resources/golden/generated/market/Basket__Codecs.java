package market;

import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;
import java.lang.Override;
import java.lang.SuppressWarnings;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Basket} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Basket__Codecs {
    private Basket__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Basket$Put", role = CompiledAgainst.Role.VALUE, parts = {
                "Basket.Item item"}, declarations = {
                "Basket.Put is Message<Basket>"}),
            @CompiledAgainst.Type(name = "market.Basket$Item", role = CompiledAgainst.Role.VALUE, parts = {
                "String name",
                "int pieces"}, declarations = {
                "@MaxLength(value=8) String Basket.Item.name"})})
    static final class Put__Codec extends MessageCodec<Basket.Put> {
        /**
         * Has no state: one serves all.
         */
        public static final Put__Codec INSTANCE = new Put__Codec();

        private Put__Codec() {
            super(Basket.Put.class, MessageCodec.Kind.MESSAGE, false, VARIABLE, "(item (name text, pieces int))");
        }

        @Override
        public Basket.Put read(Block block, int offset) {
            block.seek(offset);
            return new Basket.Put(nextItem(block));
        }

        @Override
        public int bound(Basket.Put message) {
            int bound = 0;
            bound = Block.boundSum(bound, boundItem(present(message.item(), "Put.item")));
            return bound;
        }

        @Override
        public int write(Basket.Put message, Block block, int offset) {
            block.seek(offset);
            putItem(block, present(message.item(), "Put.item"));
            return block.cursor();
        }

        @Override
        public int check(Block block, int at, int end) {
            at = verifyItem(block, at, end);
            return at;
        }

        @Override
        public boolean hasBounds() {
            return true;
        }

        private static Basket.Item nextItem(Block block) {
            return new Basket.Item(block.nextString(), block.nextInt());
        }

        private static int boundItem(Basket.Item value) {
            int bound = 4;
            bound = Block.boundSum(bound, Block.stringBound(present(value.name(), "Item.name")));
            return bound;
        }

        private static void putItem(Block block, Basket.Item value) {
            block.putString(present(value.name(), "Item.name"));
            block.putInt(value.pieces());
        }

        private static int verifyItem(Block block, int at, int end) {
            at = BlockCheck.text(block, at, end, "Item.name");
            at = BlockCheck.bytes(at, end, 4, "Item.pieces");
            return at;
        }
    }
}
