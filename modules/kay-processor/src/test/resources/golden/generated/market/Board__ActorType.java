package market;

import io.kay.Id;
import io.kay.IdList;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.BufferedDispatcher;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.GeneratedVersion;
import io.kay.internal.dispatch.Stage;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowIdList;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;
import io.kay.message.Block;
import java.lang.Object;
import java.lang.Override;
import java.lang.String;
import java.lang.SuppressWarnings;
import java.lang.Thread;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What the engine knows about {@link Board}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
@GeneratedVersion(11)
@CompiledAgainst({
        @CompiledAgainst.Type(name = "market.Board", role = CompiledAgainst.Role.ACTOR, declarations = {
            "@ActorTrait Listed",
            "@ActorType Board",
            "@FromBrowser(authority=ROLE_READER) Board",
            "@Receive Optional<BigDecimal> Board.goods(Board.Goods)",
            "@Receive void Board.post(Board.Post, World)",
            "@Receive void Board.watch(Board.Watch)",
            "abstract IdList<Watcher> Board.watchers()",
            "new Board()"}),
        @CompiledAgainst.Type(name = "market.Board$Watch", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Board.Watch is Message<Board>"}),
        @CompiledAgainst.Type(name = "market.Board$Post", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Board.Post is Message<Board>"}),
        @CompiledAgainst.Type(name = "market.Board$Goods", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Board.Goods is Question<Board, Optional<BigDecimal>>"})})
public final class Board__ActorType extends ActorTypeDefinition<Board> {
    private static final long STRIDE = 16;

    public Board__ActorType() {
        super(Board.class, "Board", 0, rowLayout(),
                List.of(Listed.class),
                List.<MessageCodec<?>>of(
                Board__Codecs.Watch__Codec.INSTANCE,
                Board__Codecs.Post__Codec.INSTANCE,
                Board__Codecs.Goods__Codec.INSTANCE));
    }

    private static StateLayout rowLayout() {
        return new StateLayout(List.of(StateField.of("watchers", FieldKind.ID_LIST, 8)), (int) STRIDE);
    }

    @Override
    public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
        return new BoardDispatcher(this, new Row(), tails);
    }

    @Override
    public String fromBrowser() {
        return "ROLE_READER";
    }

    @Override
    public boolean readsOnly(int handler) {
        return switch (handler) {
            case 1, 2 -> true;
            default -> false;
        };
    }

    /**
     * A window onto one row, moved from instance to instance.
     */
    private static final class Row extends Board {
        MemorySegment chunk;

        Thread owner;

        long row;

        Tails tails;

        Stage stage;

        long held;

        long storing;

        long saved;

        Row() {
        }

        @Override
        public Id<Board> id() {
            Dispatcher.requireHere(this.owner, "Board");
            return new Id<>(cell$0());
        }

        @Override
        IdList<Watcher> watchers() {
            Dispatcher.requireHere(this.owner, "Board");
            return new RowIdList<>(tails, chunk, row, 8);
        }

        long cell$0() {
            return stage.word(0);
        }

        void load$0(MemorySegment chunk, long row) {
            held = 0x0L;
        }
    }

    /**
     * Calls the handlers by number.
     */
    private static final class BoardDispatcher extends BufferedDispatcher {
        private final Row self;

        BoardDispatcher(Board__ActorType definition, Row self, Tails tails) {
            super(definition, tails);
            this.self = self;
            self.tails = tails;
            self.stage = stage;
        }

        @Override
        public MemorySegment chunk() {
            return self.chunk;
        }

        @Override
        public void flush() {
        }

        @Override
        public void at(MemorySegment chunk, long row) {
            if (self.chunk != chunk) {
                self.chunk = chunk;
            }
            Thread thread = Thread.currentThread();
            if (self.owner != thread) {
                self.owner = thread;
            }
            self.row = row;
            self.held = self.saved = 0;
            stage.forget();
            tails.enter();
        }

        @Override
        public void leave() {
            self.chunk = null;
            self.owner = null;
            tails.leave();
        }

        @Override
        public long row() {
            return self.row;
        }

        @Override
        public long id() {
            return self.chunk == null ? 0 : self.chunk.get(RowAccess.LONG, self.row + StateLayout.ID_OFFSET);
        }

        @Override
        public void before(MemorySegment image) {
            stage.before(image);
        }

        @Override
        public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store,
                int from, int to, World world) {
            begin(handler);
            try {
                return switch (handler) {
                    case 0 -> receiveWatch(block, payloads, rows, store, from, to);
                    case 1 -> receivePost(block, payloads, rows, store, from, to, world);
                    case 2 -> receiveGoods(block, payloads, rows, store, from, to);
                    default -> throw unknown(handler);
                };
            } finally {
                flush();
            }
        }

        @Override
        public int tellBatch(int handler, Object message, long row, int count, World world) {
            return switch (handler) {
                case 0 -> eachWatch((Board.Watch) message, row, count);
                case 1 -> eachPost((Board.Post) message, row, count, world);
                case 2 -> eachGoods((Board.Goods) message, row, count);
                default -> throw unknown(handler);
            };
        }

        @Override
        public Object answer(int handler, Object question, World world) {
            begin(handler);
            try {
                return switch (handler) {
                    case 2 -> {
                        self.load$0(self.chunk, self.row);
                        yield self.goods((Board.Goods) question);
                    }
                    default -> throw unknown(handler);
                };
            } finally {
                flush();
            }
        }

        @Override
        public void askBatch(int handler, Object question, long row, int count, World world,
                Consumer<Object> answers) {
            switch (handler) {
                case 2 -> collectGoods((Board.Goods) question, row, count, answers);
                default -> throw unknown(handler);
            }
        }

        private int receiveWatch(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.load$0(self.chunk, self.row);
                self.watch(Board__Codecs.Watch__Codec.INSTANCE.read(block, payloads[i]));
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int receivePost(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to, World world) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.load$0(self.chunk, self.row);
                self.post(Board__Codecs.Post__Codec.INSTANCE.read(block, payloads[i]), world);
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int receiveGoods(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.load$0(self.chunk, self.row);
                self.goods(Board__Codecs.Goods__Codec.INSTANCE.read(block, payloads[i]));
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int eachWatch(Board.Watch message, long row, int count) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$0(chunk, at);
                tails.enter();
                self.watch(message);
            }
            return count;
        }

        private int eachPost(Board.Post message, long row, int count, World world) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$0(chunk, at);
                tails.enter();
                self.post(message, world);
            }
            return count;
        }

        private int eachGoods(Board.Goods message, long row, int count) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$0(chunk, at);
                tails.enter();
                self.goods(message);
            }
            return count;
        }

        private void collectGoods(Board.Goods question, long row, int count,
                Consumer<Object> answers) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$0(chunk, at);
                tails.enter();
                answers.accept(self.goods(question));
            }
        }
    }
}
