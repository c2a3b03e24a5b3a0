package market;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.dispatch.BufferedDispatcher;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.GeneratedVersion;
import io.kay.internal.dispatch.Stage;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.AlarmClock;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;
import io.kay.message.Block;
import java.lang.Long;
import java.lang.Object;
import java.lang.Override;
import java.lang.SuppressWarnings;
import java.lang.Thread;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What the engine knows about {@link Till}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
@GeneratedVersion(11)
@CompiledAgainst({
        @CompiledAgainst.Type(name = "market.Till", role = CompiledAgainst.Role.ACTOR, declarations = {
            "@ActorType Till",
            "@Receive Fate Till.close(Till.Close, Answer<Boolean>, World)",
            "@Receive void Till.pay(Till.Pay, Answer<Long>)",
            "abstract Answer<Long> Till.customer()",
            "abstract void Till.customer(Answer<Long>)",
            "new Till()"}),
        @CompiledAgainst.Type(name = "market.Till$Pay", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "@RequestId(keep=1h) UUID Till.Pay.request",
            "Till.Pay is Question<Till, Long>"}),
        @CompiledAgainst.Type(name = "market.Till$Close", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Till.Close is Question<Till, Boolean>"})})
public final class Till__ActorType extends ActorTypeDefinition<Till> {
    private static final long STRIDE = 40;

    public Till__ActorType() {
        super(Till.class, "Till", 0, rowLayout(),
                List.of(),
                List.<MessageCodec<?>>of(
                Till__Codecs.Pay__Codec.INSTANCE,
                Till__Codecs.Close__Codec.INSTANCE,
                LateAnswer.CODEC));
    }

    private static StateLayout rowLayout() {
        return new StateLayout(List.of(
                StateField.of("customer", FieldKind.ANSWER, 8),
                StateField.of("#requests", FieldKind.BYTES, 24),
                StateField.of("#forget", FieldKind.ALARM, 32)), (int) STRIDE);
    }

    @Override
    public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
        return new TillDispatcher(this, new Row(), tails);
    }

    @Override
    public List<AlarmDefinition> alarms() {
        return List.of(new AlarmDefinition("#forget", 32, 0L, false));
    }

    @Override
    public boolean readsOnly(int handler) {
        return switch (handler) {
            case 1 -> true;
            default -> false;
        };
    }

    @Override
    public boolean answersLater(int handler) {
        return handler == 0 || handler == 1;
    }

    /**
     * A window onto one row, moved from instance to instance.
     */
    private static final class Row extends Till {
        MemorySegment chunk;

        Thread owner;

        long row;

        long wrote0;

        long was32;

        Tails tails;

        AlarmClock alarmClock;

        Stage stage;

        long held;

        long storing;

        long saved;

        long cell$8;

        long cell$16;

        long was8;

        long was16;

        Row() {
        }

        @Override
        public Id<Till> id() {
            Dispatcher.requireHere(this.owner, "Till");
            return new Id<>(cell$0());
        }

        @Override
        Answer<Long> customer() {
            Dispatcher.requireHere(this.owner, "Till");
            return Answer.ofBits(cell$8(), cell$16());
        }

        @Override
        void customer(Answer<Long> value) {
            Dispatcher.requireHere(this.owner, "Till");
            Objects.requireNonNull(value, "Till.customer is null; state carries no nulls without @Nullable");
            cell$8(value.high());
            cell$16(value.low());
        }

        void set_32(long due) {
            stage.beforeDirectWrite(chunk, row);
            if ((this.wrote0 & 0x1L) == 0) {
                this.wrote0 |= 0x1L;
                this.was32 = chunk.get(RowAccess.LONG, row + 32);
            }
            chunk.set(RowAccess.LONG, row + 32, due);
        }

        Fate fire_32(World world) {
            return Fate.LIVE;
        }

        long cell$0() {
            return stage.word(0);
        }

        long cell$8() {
            return (held & 0x1L) != 0 ? cell$8 : stage.word(1);
        }

        void cell$8(long value) {
            cell$8 = value;
            if ((storing & 0x1L) == 0) {
                stage.word(1, value);
            }
        }

        long cell$16() {
            return (held & 0x2L) != 0 ? cell$16 : stage.word(2);
        }

        void cell$16(long value) {
            cell$16 = value;
            if ((storing & 0x2L) == 0) {
                stage.word(2, value);
            }
        }

        void load$0(MemorySegment chunk, long row) {
            was8 = cell$8 = chunk.get(RowAccess.LONG, row + 8);
            was16 = cell$16 = chunk.get(RowAccess.LONG, row + 16);
            held = 0x3L;
            saved = storing = 0x3L;
        }

        void store$0(MemorySegment chunk, long row) {
            storing = 0;
            chunk.set(RowAccess.LONG, row + 8, cell$8);
            chunk.set(RowAccess.LONG, row + 16, cell$16);
        }

        void load$1(MemorySegment chunk, long row) {
            cell$8 = chunk.get(RowAccess.LONG, row + 8);
            cell$16 = chunk.get(RowAccess.LONG, row + 16);
            held = 0x3L;
        }

        void load$2(MemorySegment chunk, long row) {
            held = 0x0L;
        }

        void store$(MemorySegment chunk, long row) {
            if ((storing & 0x1L) != 0) {
                chunk.set(RowAccess.LONG, row + 8, cell$8);
            }
            if ((storing & 0x2L) != 0) {
                chunk.set(RowAccess.LONG, row + 16, cell$16);
            }
            storing = 0;
        }
    }

    /**
     * Calls the handlers by number.
     */
    private static final class TillDispatcher extends BufferedDispatcher {
        private final Row self;

        TillDispatcher(Till__ActorType definition, Row self, Tails tails) {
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
            if (self.storing != 0) {
                self.store$(self.chunk, self.row);
            }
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
            self.wrote0 = 0;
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
            if ((self.wrote0 & 0x1L) != 0) {
                image.set(RowAccess.LONG, 32, self.was32);
            }
            stage.before(image);
            if ((self.saved & 0x1L) != 0) {
                image.set(RowAccess.LONG, 8, self.was8);
            }
            if ((self.saved & 0x2L) != 0) {
                image.set(RowAccess.LONG, 16, self.was16);
            }
        }

        @Override
        public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store,
                int from, int to, World world) {
            begin(handler);
            try {
                return switch (handler) {
                    case 0 -> receivePay(block, payloads, rows, store, from, to);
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
                case 0 -> eachPay((Till.Pay) message, row, count);
                case 1 -> eachClose((Till.Close) message, row, count, world);
                default -> throw unknown(handler);
            };
        }

        @Override
        public Fate answerLater(int handler, Object question, Answer<?> answer, World world) {
            begin(handler);
            try {
                return switch (handler) {
                    case 0 -> {
                        self.load$0(self.chunk, self.row);
                        self.pay((Till.Pay) question, Answer.ofBits(answer.high(), answer.low()));
                        yield Fate.LIVE;
                    }
                    case 1 -> {
                        self.load$1(self.chunk, self.row);
                        yield self.close((Till.Close) question, Answer.ofBits(answer.high(), answer.low()), world);
                    }
                    default -> throw unknown(handler);
                };
            } finally {
                flush();
            }
        }

        private int receivePay(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.load$0(self.chunk, self.row);
                self.pay(Till__Codecs.Pay__Codec.INSTANCE.read(block, payloads[i]), AnswerHandles.unasked());
                self.store$0(self.chunk, self.row);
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
                if (self.close(Till__Codecs.Close__Codec.INSTANCE.read(block, payloads[i]), AnswerHandles.unasked(), world) == Fate.DIE) {
                    return i;
                }
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int eachPay(Till.Pay message, long row, int count) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$0(chunk, at);
                self.wrote0 = 0;
                tails.enter();
                self.pay(message, AnswerHandles.unasked());
                self.store$0(chunk, at);
            }
            return count;
        }

        private int eachClose(Till.Close message, long row, int count, World world) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$1(chunk, at);
                self.wrote0 = 0;
                tails.enter();
                if (self.close(message, AnswerHandles.unasked(), world) == Fate.DIE) {
                    return (int) ((at - row) / STRIDE);
                }
            }
            return count;
        }

        @Override
        public void alarmClock(AlarmClock clock) {
            self.alarmClock = clock;
        }

        @Override
        public void setAlarm(int alarm, long due) {
            switch (alarm) {
                case 0 -> self.set_32(due);
                default -> throw unknown(alarm);
            }
        }

        @Override
        public Fate alarm(int alarm, World world) {
            begin(2 + alarm);
            try {
                return switch (alarm) {
                    case 0 -> {
                        self.load$2(self.chunk, self.row);
                        yield self.fire_32(world);
                    }
                    default -> throw unknown(alarm);
                };
            } finally {
                flush();
            }
        }
    }
}
