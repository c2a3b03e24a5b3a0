package market;

import io.kay.Id;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;
import java.lang.IndexOutOfBoundsException;
import java.lang.Override;
import java.lang.SuppressWarnings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Stall} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Stall__Codecs {
    private Stall__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Stall$Close", role = CompiledAgainst.Role.VALUE, parts = {
                "List<Id<Basket>> baskets"}, declarations = {
                "Stall.Close is Message<Stall>"})})
    static final class Close__Codec extends MessageCodec<Stall.Close> {
        /**
         * Has no state: one serves all.
         */
        public static final Close__Codec INSTANCE = new Close__Codec();

        private Close__Codec() {
            super(Stall.Close.class, MessageCodec.Kind.MESSAGE, false, VARIABLE, "(baskets [id])");
        }

        @Override
        public Stall.Close read(Block block, int offset) {
            block.seek(offset);
            int basketsSize = block.nextInt();
            List<Id<Basket>> baskets = new ArrayList<>(basketsSize);
            for (int i = 0; i < basketsSize; i++) {
                baskets.add(new Id<>(block.nextLong()));
            }
            return new Stall.Close(Collections.unmodifiableList(baskets));
        }

        @Override
        public int bound(Stall.Close message) {
            int bound = 4;
            List<Id<Basket>> baskets = present(message.baskets(), "Close.baskets");
            bound = Block.boundSum(bound, Block.boundProduct(8, baskets.size()));
            return bound;
        }

        @Override
        public int write(Stall.Close message, Block block, int offset) {
            try {
                block.seek(offset);
                List<Id<Basket>> baskets = present(message.baskets(), "Close.baskets");
                int basketsAt = block.cursor();
                int basketsCount = 0;
                block.putInt(0);
                for (Id<Basket> basketsElement : baskets) {
                    block.putLong(present(basketsElement, "Close.baskets[]").bits());
                    basketsCount++;
                }
                block.putInt(basketsAt, basketsCount);
            } catch (IndexOutOfBoundsException e) {
                throw explained(e, block, "Close");
            }
            return block.cursor();
        }

        @Override
        public int check(Block block, int at, int end) {
            at = BlockCheck.elements(block, at, end, 8, "Close.baskets");
            return at;
        }

        @Override
        public boolean runsUserCode() {
            return true;
        }
    }
}
