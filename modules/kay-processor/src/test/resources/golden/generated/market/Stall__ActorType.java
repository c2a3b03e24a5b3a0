package market;

import io.kay.Fate;
import io.kay.Id;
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
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;
import io.kay.message.Block;
import java.lang.Object;
import java.lang.Override;
import java.lang.Runnable;
import java.lang.SuppressWarnings;
import java.lang.Thread;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What the engine knows about {@link Stall}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
@GeneratedVersion(11)
@CompiledAgainst({
        @CompiledAgainst.Type(name = "market.Stall", role = CompiledAgainst.Role.ACTOR, declarations = {
            "@ActorTrait Sellable",
            "@ActorType Stall",
            "@Receive Fate Stall.close(Stall.Close, World)",
            "@Receive long Stall.price(Sellable.Price)",
            "abstract long Stall.price()",
            "new Stall(Runnable)",
            "record Sellable.Price"}),
        @CompiledAgainst.Type(name = "market.Sellable$Price", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Sellable.Price is Question<Sellable, Long>"}),
        @CompiledAgainst.Type(name = "market.Stall$Close", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Stall.Close is Message<Stall>"})})
public final class Stall__ActorType extends ActorTypeDefinition<Stall> {
    private static final long STRIDE = 16;

    public Stall__ActorType() {
        super(Stall.class, "Stall", 0, rowLayout(),
                List.of(Sellable.class),
                List.<MessageCodec<?>>of(
                Sellable__Codecs.Price__Codec.INSTANCE,
                Stall__Codecs.Close__Codec.INSTANCE));
    }

    private static StateLayout rowLayout() {
        return new StateLayout(List.of(StateField.of("price", FieldKind.LONG, 8)), (int) STRIDE);
    }

    @Override
    public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
        return new StallDispatcher(this, new Row(dependencies.get(0, Runnable.class)), tails);
    }

    @Override
    public boolean readsOnly(int handler) {
        return switch (handler) {
            case 0, 1 -> true;
            default -> false;
        };
    }

    /**
     * A window onto one row, moved from instance to instance.
     */
    private static final class Row extends Stall {
        MemorySegment chunk;

        Thread owner;

        long row;

        Stage stage;

        long held;

        long storing;

        long saved;

        long cell$8;

        Row(Runnable bell) {
            super(bell);
        }

        @Override
        public Id<Stall> id() {
            Dispatcher.requireHere(this.owner, "Stall");
            return new Id<>(cell$0());
        }

        @Override
        long price() {
            Dispatcher.requireHere(this.owner, "Stall");
            return cell$8();
        }

        @Override
        void price(long value) {
            Dispatcher.requireHere(this.owner, "Stall");
            cell$8(value);
        }

        long cell$0() {
            return stage.word(0);
        }

        long cell$8() {
            return (held & 0x1L) != 0 ? cell$8 : stage.word(1);
        }

        void cell$8(long value) {
            cell$8 = value;
            stage.word(1, value);
        }

        void load$0(MemorySegment chunk, long row) {
            cell$8 = chunk.get(RowAccess.LONG, row + 8);
            held = 0x1L;
        }

        void load$1(MemorySegment chunk, long row) {
            held = 0x0L;
        }
    }

    /**
     * Calls the handlers by number.
     */
    private static final class StallDispatcher extends BufferedDispatcher {
        private final Row self;

        StallDispatcher(Stall__ActorType definition, Row self, Tails tails) {
            super(definition, tails);
            this.self = self;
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
        }

        @Override
        public void leave() {
            self.chunk = null;
            self.owner = null;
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
                    case 0 -> receivePrice(block, payloads, rows, store, from, to);
                    case 1 -> receiveClose(block, payloads, rows, store, from, to, world);
                    default -> throw unknown(handler);
                };
            } finally {
                flush();
            }
        }

        @Override
        public int tellBatch(int handler, Object message, long row, int count, World world) {
            return switch (handler) {
                case 0 -> eachPrice((Sellable.Price) message, row, count);
                case 1 -> eachClose((Stall.Close) message, row, count, world);
                default -> throw unknown(handler);
            };
        }

        @Override
        public Object answer(int handler, Object question, World world) {
            begin(handler);
            try {
                return switch (handler) {
                    case 0 -> {
                        self.load$0(self.chunk, self.row);
                        yield self.price((Sellable.Price) question);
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
                case 0 -> collectPrice((Sellable.Price) question, row, count, answers);
                default -> throw unknown(handler);
            }
        }

        private int receivePrice(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.load$0(self.chunk, self.row);
                self.price(Sellable__Codecs.Price__Codec.INSTANCE.read(block, payloads[i]));
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int receiveClose(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to, World world) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.load$1(self.chunk, self.row);
                if (self.close(Stall__Codecs.Close__Codec.INSTANCE.read(block, payloads[i]), world) == Fate.DIE) {
                    return i;
                }
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int eachPrice(Sellable.Price message, long row, int count) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$0(chunk, at);
                self.price(message);
            }
            return count;
        }

        private int eachClose(Stall.Close message, long row, int count, World world) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$1(chunk, at);
                if (self.close(message, world) == Fate.DIE) {
                    return (int) ((at - row) / STRIDE);
                }
            }
            return count;
        }

        private void collectPrice(Sellable.Price question, long row, int count,
                Consumer<Object> answers) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$0(chunk, at);
                answers.accept(self.price(question));
            }
        }
    }
}
