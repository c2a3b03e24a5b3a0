package market;

import io.kay.Id;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.Decimals;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;
import java.lang.IndexOutOfBoundsException;
import java.lang.Integer;
import java.lang.Override;
import java.lang.String;
import java.lang.SuppressWarnings;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Board} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Board__Codecs {
    private Board__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Board$Goods", role = CompiledAgainst.Role.VALUE, parts = {
                "Map<String, Integer> stock",
                "Optional<BigDecimal> price"}, declarations = {
                "@FromBrowser Board.Goods",
                "Board.Goods is Question<Board, Optional<BigDecimal>>"})})
    static final class Goods__Codec extends QuestionCodec<Board.Goods, Optional<BigDecimal>> {
        /**
         * Has no state: one serves all.
         */
        public static final Goods__Codec INSTANCE = new Goods__Codec();

        private Goods__Codec() {
            super(Board.Goods.class, false, VARIABLE, "(stock [text: int], price decimal?)", VARIABLE, "decimal?");
        }

        @Override
        public Board.Goods read(Block block, int offset) {
            block.seek(offset);
            Map<String, Integer> stock = new LinkedHashMap<>();
            for (int stockLeft = block.nextInt(); stockLeft > 0; stockLeft--) {
                String stockKey = block.nextString();
                stock.put(stockKey, block.nextInt());
            }
            Optional<BigDecimal> price = Optional.empty();
            if (block.nextBoolean()) {
                price = Optional.of(Decimals.next(block));
            }
            return new Board.Goods(Collections.unmodifiableMap(stock), price);
        }

        @Override
        public int bound(Board.Goods message) {
            int bound = 5;
            Map<String, Integer> stock = present(message.stock(), "Goods.stock");
            bound = Block.boundSum(bound, Block.boundProduct(4, stock.size()));
            for (var stockEntry : stock.entrySet()) {
                bound = Block.boundSum(bound, Block.stringBound(present(stockEntry.getKey(), "Goods.stock.key")));
            }
            Optional<BigDecimal> price = present(message.price(), "Goods.price");
            if (price.isPresent()) {
                bound = Block.boundSum(bound, Decimals.bound(price.get(), "Goods.price"));
            }
            return bound;
        }

        @Override
        public int write(Board.Goods message, Block block, int offset) {
            try {
                block.seek(offset);
                Map<String, Integer> stock = distinct(present(message.stock(), "Goods.stock"));
                int stockAt = block.cursor();
                int stockCount = 0;
                block.putInt(0);
                for (var stockEntry : stock.entrySet()) {
                    block.putString(present(stockEntry.getKey(), "Goods.stock.key"));
                    block.putInt(present(stockEntry.getValue(), "Goods.stock.value"));
                    stockCount++;
                }
                block.putInt(stockAt, stockCount);
                Optional<BigDecimal> price = present(message.price(), "Goods.price");
                block.putBoolean(price.isPresent());
                if (price.isPresent()) {
                    Decimals.put(block, price.get());
                }
            } catch (IndexOutOfBoundsException e) {
                throw explained(e, block, "Goods");
            }
            return block.cursor();
        }

        @Override
        public int check(Block block, int at, int end) {
            int stockLeft = BlockCheck.count(block, at, end, 8, "Goods.stock");
            at += 4;
            Set<String> stockKeys = new HashSet<>();
            while (stockLeft-- > 0) {
                block.seek(at);
                at = BlockCheck.text(block, at, end, "Goods.stock.key");
                BlockCheck.key(stockKeys.add(block.nextString()), "Goods.stock.key");
                at = BlockCheck.bytes(at, end, 4, "Goods.stock.value");
            }
            at = BlockCheck.bytes(at, end, 1, "Goods.price");
            BlockCheck.bool(block, at - 1, "Goods.price");
            if (block.getBoolean(at - 1)) {
                at = Decimals.check(block, at, end, "Goods.price");
            }
            return at;
        }

        @Override
        public boolean runsUserCode() {
            return true;
        }

        @Override
        public BrowserCodec browser() {
            return Board_Goods__BrowserCodec.INSTANCE;
        }

        @Override
        public int answerBound(Optional<BigDecimal> answer) {
            int bound = 1;
            Optional<BigDecimal> values = present(answer, "The answer to Board.Goods");
            if (values.isPresent()) {
                bound = Block.boundSum(bound, Decimals.bound(values.get(), "The answer to Board.Goods"));
            }
            return bound;
        }

        @Override
        public int writeAnswer(Optional<BigDecimal> answer, Block block, int offset) {
            try {
                block.seek(offset);
                Optional<BigDecimal> values = present(answer, "The answer to Board.Goods");
                block.putBoolean(values.isPresent());
                if (values.isPresent()) {
                    Decimals.put(block, values.get());
                }
            } catch (IndexOutOfBoundsException e) {
                throw explained(e, block, "The answer to Board.Goods");
            }
            return block.cursor();
        }

        @Override
        public Optional<BigDecimal> readAnswer(Block block, int offset) {
            block.seek(offset);
            Optional<BigDecimal> values = Optional.empty();
            if (block.nextBoolean()) {
                values = Optional.of(Decimals.next(block));
            }
            return values;
        }

        @Override
        public int checkAnswer(Block block, int at, int end) {
            at = BlockCheck.bytes(at, end, 1, "The answer to Board.Goods");
            BlockCheck.bool(block, at - 1, "The answer to Board.Goods");
            if (block.getBoolean(at - 1)) {
                at = Decimals.check(block, at, end, "The answer to Board.Goods");
            }
            return at;
        }
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Board$Watch", role = CompiledAgainst.Role.VALUE, parts = {
                "Id<Watcher> watcher"}, declarations = {
                "@FromBrowser Board.Watch",
                "Board.Watch is Message<Board>"})})
    static final class Watch__Codec extends MessageCodec<Board.Watch> {
        /**
         * Has no state: one serves all.
         */
        public static final Watch__Codec INSTANCE = new Watch__Codec();

        private Watch__Codec() {
            super(Board.Watch.class, MessageCodec.Kind.MESSAGE, false, 8, "(watcher id)");
        }

        @Override
        public Board.Watch read(Block block, int offset) {
            return new Board.Watch(new Id<>(block.getLong(offset)));
        }

        @Override
        public int write(Board.Watch message, Block block, int offset) {
            block.putLong(offset, present(message.watcher(), "Watch.watcher").bits());
            return offset + 8;
        }

        @Override
        public BrowserCodec browser() {
            return Board_Watch__BrowserCodec.INSTANCE;
        }
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Board$Post", role = CompiledAgainst.Role.VALUE, parts = {
                "List<Board.Line> lines",
                "String who",
                "boolean urgent"}, declarations = {
                "@Caller @MaxLength(value=40) String Board.Post.who",
                "@FromBrowser(authority=ROLE_WRITER, serverIds=true) Board.Post",
                "Board.Post is Message<Board>"}),
            @CompiledAgainst.Type(name = "market.Board$Line", role = CompiledAgainst.Role.VALUE, parts = {
                "String text",
                "Id<Stall> about",
                "Id<Watcher> by"})})
    static final class Post__Codec extends MessageCodec<Board.Post> {
        /**
         * Has no state: one serves all.
         */
        public static final Post__Codec INSTANCE = new Post__Codec();

        private Post__Codec() {
            super(Board.Post.class, MessageCodec.Kind.MESSAGE, false, VARIABLE, "(lines [(text text, about id, by id)], who text, urgent boolean)");
        }

        @Override
        public Board.Post read(Block block, int offset) {
            block.seek(offset);
            int linesSize = block.nextInt();
            List<Board.Line> lines = new ArrayList<>(linesSize);
            for (int i = 0; i < linesSize; i++) {
                lines.add(nextLine(block));
            }
            String who = block.nextString();
            boolean urgent = block.nextBoolean();
            return new Board.Post(Collections.unmodifiableList(lines), who, urgent);
        }

        @Override
        public int bound(Board.Post message) {
            int bound = 5;
            List<Board.Line> lines = present(message.lines(), "Post.lines");
            for (Board.Line linesElement : lines) {
                bound = Block.boundSum(bound, boundLine(present(linesElement, "Post.lines[]")));
            }
            bound = Block.boundSum(bound, Block.stringBound(present(message.who(), "Post.who")));
            return bound;
        }

        @Override
        public int write(Board.Post message, Block block, int offset) {
            try {
                block.seek(offset);
                List<Board.Line> lines = present(message.lines(), "Post.lines");
                int linesAt = block.cursor();
                int linesCount = 0;
                block.putInt(0);
                for (Board.Line linesElement : lines) {
                    putLine(block, present(linesElement, "Post.lines[]"));
                    linesCount++;
                }
                block.putInt(linesAt, linesCount);
                block.putString(present(message.who(), "Post.who"));
                block.putBoolean(message.urgent());
            } catch (IndexOutOfBoundsException e) {
                throw explained(e, block, "Post");
            }
            return block.cursor();
        }

        @Override
        public int check(Block block, int at, int end) {
            int linesLeft = BlockCheck.count(block, at, end, 20, "Post.lines");
            at += 4;
            while (linesLeft-- > 0) {
                at = verifyLine(block, at, end);
            }
            at = BlockCheck.text(block, at, end, "Post.who");
            at = BlockCheck.bytes(at, end, 1, "Post.urgent");
            BlockCheck.bool(block, at - 1, "Post.urgent");
            return at;
        }

        @Override
        public boolean runsUserCode() {
            return true;
        }

        @Override
        public boolean hasBounds() {
            return true;
        }

        @Override
        public BrowserCodec browser() {
            return Board_Post__BrowserCodec.INSTANCE;
        }

        private static Board.Line nextLine(Block block) {
            return new Board.Line(block.nextString(), new Id<>(block.nextLong()),
                    new Id<>(block.nextLong()));
        }

        private static int boundLine(Board.Line value) {
            int bound = 16;
            bound = Block.boundSum(bound, Block.stringBound(present(value.text(), "Line.text")));
            return bound;
        }

        private static void putLine(Block block, Board.Line value) {
            block.putString(present(value.text(), "Line.text"));
            block.putLong(present(value.about(), "Line.about").bits());
            block.putLong(present(value.by(), "Line.by").bits());
        }

        private static int verifyLine(Block block, int at, int end) {
            at = BlockCheck.text(block, at, end, "Line.text");
            at = BlockCheck.bytes(at, end, 16, "Line.about");
            return at;
        }
    }
}
