package market;

import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;
import java.lang.Long;
import java.lang.Override;
import java.lang.SuppressWarnings;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Sellable} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
public final class Sellable__Codecs {
    private Sellable__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Sellable$Price", role = CompiledAgainst.Role.VALUE, parts = {
                "String customer"}, declarations = {
                "@Essential Sellable.Price",
                "Sellable.Price is Question<Sellable, Long>"})})
    public static final class Price__Codec extends QuestionCodec<Sellable.Price, Long> {
        /**
         * Has no state: one serves all.
         */
        public static final Price__Codec INSTANCE = new Price__Codec();

        private Price__Codec() {
            super(Sellable.Price.class, true, VARIABLE, "(customer text)", 8, "long");
        }

        @Override
        public Sellable.Price read(Block block, int offset) {
            block.seek(offset);
            return new Sellable.Price(block.nextString());
        }

        @Override
        public int bound(Sellable.Price message) {
            int bound = 0;
            bound = Block.boundSum(bound, Block.stringBound(present(message.customer(), "Price.customer")));
            return bound;
        }

        @Override
        public int write(Sellable.Price message, Block block, int offset) {
            block.seek(offset);
            block.putString(present(message.customer(), "Price.customer"));
            return block.cursor();
        }

        @Override
        public int check(Block block, int at, int end) {
            at = BlockCheck.text(block, at, end, "Price.customer");
            return at;
        }

        @Override
        public int writeAnswer(Long answer, Block block, int offset) {
            block.putLong(offset, present(answer, "The answer to Sellable.Price"));
            return offset + 8;
        }

        @Override
        public Long readAnswer(Block block, int offset) {
            return block.getLong(offset);
        }
    }
}
