package market;

import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;
import java.lang.Boolean;
import java.lang.Long;
import java.lang.Object;
import java.lang.Override;
import java.lang.String;
import java.lang.SuppressWarnings;
import java.util.UUID;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Till} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Till__Codecs {
    private Till__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Till$Pay", role = CompiledAgainst.Role.VALUE, parts = {
                "UUID request",
                "Till.Amount price"}, declarations = {
                "@RequestId(keep=1h) UUID Till.Pay.request",
                "Till.Pay is Question<Till, Long>"}),
            @CompiledAgainst.Type(name = "market.Till$Amount", role = CompiledAgainst.Role.VALUE, parts = {
                "long cents"})})
    static final class Pay__Codec extends QuestionCodec<Till.Pay, Long> {
        /**
         * Has no state: one serves all.
         */
        public static final Pay__Codec INSTANCE = new Pay__Codec();

        private Pay__Codec() {
            super(Till.Pay.class, false, 24, "(request uuid, price (cents long))", 8, "long");
        }

        @Override
        public Till.Pay read(Block block, int offset) {
            return new Till.Pay(new UUID(block.getLong(offset), block.getLong(offset + 8)),
                    new Till.Amount(block.getLong(offset + 16)));
        }

        @Override
        public int write(Till.Pay message, Block block, int offset) {
            UUID value = present(message.request(), "Pay.request");
            block.putLong(offset, value.getMostSignificantBits());
            block.putLong(offset + 8, value.getLeastSignificantBits());
            Till.Amount amount = present(message.price(), "Pay.price");
            block.putLong(offset + 16, amount.cents());
            return offset + 24;
        }

        @Override
        public int writeAnswer(Long answer, Block block, int offset) {
            block.putLong(offset, present(answer, "The answer to Till.Pay"));
            return offset + 8;
        }

        @Override
        public Long readAnswer(Block block, int offset) {
            return block.getLong(offset);
        }

        @Override
        public String requestIdName() {
            return "request";
        }

        @Override
        public Object requestId(Till.Pay message) {
            return message.request();
        }

        @Override
        public long keepMicros() {
            return 3600000000L;
        }

        @Override
        public Object[] components(Object value) {
            if (value instanceof Till.Pay it) {
                return new Object[] {it.request(), it.price()};
            }
            if (value instanceof Till.Amount it) {
                return new Object[] {it.cents()};
            }
            return null;
        }
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Till$Close", role = CompiledAgainst.Role.VALUE, declarations = {
                "Till.Close is Question<Till, Boolean>"})})
    static final class Close__Codec extends QuestionCodec<Till.Close, Boolean> {
        /**
         * Has no state: one serves all.
         */
        public static final Close__Codec INSTANCE = new Close__Codec();

        private Close__Codec() {
            super(Till.Close.class, false, 0, "()", 1, "boolean");
        }

        @Override
        public Till.Close read(Block block, int offset) {
            return new Till.Close();
        }

        @Override
        public int write(Till.Close message, Block block, int offset) {
            return offset;
        }

        @Override
        public int writeAnswer(Boolean answer, Block block, int offset) {
            block.putBoolean(offset, present(answer, "The answer to Till.Close"));
            return offset + 1;
        }

        @Override
        public Boolean readAnswer(Block block, int offset) {
            return block.getBoolean(offset);
        }

        @Override
        public int checkAnswer(Block block, int at, int end) {
            at = BlockCheck.bytes(at, end, 1, "The answer to Till.Close");
            BlockCheck.bool(block, at - 1, "The answer to Till.Close");
            return at;
        }
    }
}
