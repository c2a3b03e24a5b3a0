package market;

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
import java.lang.Double;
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
 * What the engine knows about {@link Meter}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
@GeneratedVersion(11)
@CompiledAgainst({
        @CompiledAgainst.Type(name = "market.Meter", role = CompiledAgainst.Role.ACTOR, declarations = {
            "@ActorType Meter",
            "@Receive void Meter.measure(Meter.Measure)",
            "@Spawn void Meter.install(Meter.Install)",
            "abstract double Meter.sum()",
            "abstract int Meter.count()",
            "abstract void Meter.count(int)",
            "abstract void Meter.sum(double)",
            "new Meter()"}),
        @CompiledAgainst.Type(name = "market.Meter$Install", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Meter.Install is Spawning<Meter>"}),
        @CompiledAgainst.Type(name = "market.Meter$Measure", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Meter.Measure is Message<Meter>"})})
public final class Meter__ActorType extends ActorTypeDefinition<Meter> {
    private static final long STRIDE = 24;

    public Meter__ActorType() {
        super(Meter.class, "Meter", 0, rowLayout(),
                List.of(),
                List.<MessageCodec<?>>of(
                Meter__Codecs.Install__Codec.INSTANCE,
                Meter__Codecs.Measure__Codec.INSTANCE));
    }

    private static StateLayout rowLayout() {
        return new StateLayout(List.of(
                StateField.of("sum", FieldKind.DOUBLE, 8),
                StateField.of("count", FieldKind.INT, 16)), (int) STRIDE);
    }

    @Override
    public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
        return new MeterDispatcher(this, new Row(), tails);
    }

    /**
     * A window onto one row, moved from instance to instance.
     */
    private static final class Row extends Meter {
        MemorySegment chunk;

        Thread owner;

        long row;

        Stage stage;

        long held;

        long storing;

        long saved;

        double cell$8;

        int cell$16;

        double was8;

        int was16;

        Row() {
        }

        @Override
        public Id<Meter> id() {
            Dispatcher.requireHere(this.owner, "Meter");
            return new Id<>(cell$0());
        }

        @Override
        double sum() {
            Dispatcher.requireHere(this.owner, "Meter");
            return cell$8();
        }

        @Override
        void sum(double value) {
            Dispatcher.requireHere(this.owner, "Meter");
            cell$8(value);
        }

        @Override
        int count() {
            Dispatcher.requireHere(this.owner, "Meter");
            return cell$16();
        }

        @Override
        void count(int value) {
            Dispatcher.requireHere(this.owner, "Meter");
            cell$16(value);
        }

        long cell$0() {
            return stage.word(0);
        }

        double cell$8() {
            return (held & 0x1L) != 0 ? cell$8 : Double.longBitsToDouble(stage.word(1));
        }

        void cell$8(double value) {
            cell$8 = value;
            if ((storing & 0x1L) == 0) {
                stage.word(1, Double.doubleToRawLongBits(value));
            }
        }

        int cell$16() {
            return (held & 0x2L) != 0 ? cell$16 : (int) stage.bits(16, 4);
        }

        void cell$16(int value) {
            cell$16 = value;
            if ((storing & 0x2L) == 0) {
                stage.bits(16, 4, value);
            }
        }

        void load$0(MemorySegment chunk, long row) {
            was8 = cell$8 = chunk.get(RowAccess.DOUBLE, row + 8);
            held = 0x1L;
            saved = storing = 0x1L;
        }

        void store$0(MemorySegment chunk, long row) {
            storing = 0;
            chunk.set(RowAccess.DOUBLE, row + 8, cell$8);
        }

        void load$1(MemorySegment chunk, long row) {
            was8 = cell$8 = chunk.get(RowAccess.DOUBLE, row + 8);
            was16 = cell$16 = chunk.get(RowAccess.INT, row + 16);
            held = 0x3L;
            saved = storing = 0x3L;
        }

        void store$1(MemorySegment chunk, long row) {
            storing = 0;
            chunk.set(RowAccess.DOUBLE, row + 8, cell$8);
            chunk.set(RowAccess.INT, row + 16, cell$16);
        }

        void store$(MemorySegment chunk, long row) {
            if ((storing & 0x1L) != 0) {
                chunk.set(RowAccess.DOUBLE, row + 8, cell$8);
            }
            if ((storing & 0x2L) != 0) {
                chunk.set(RowAccess.INT, row + 16, cell$16);
            }
            storing = 0;
        }
    }

    /**
     * Calls the handlers by number.
     */
    private static final class MeterDispatcher extends BufferedDispatcher {
        private final Row self;

        MeterDispatcher(Meter__ActorType definition, Row self, Tails tails) {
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
            if ((self.saved & 0x1L) != 0) {
                image.set(RowAccess.DOUBLE, 8, self.was8);
            }
            if ((self.saved & 0x2L) != 0) {
                image.set(RowAccess.INT, 16, self.was16);
            }
        }

        @Override
        public void spawn(int handler, Block block, int offset, World world) {
            begin(handler);
            try {
                switch (handler) {
                    case 0 -> {
                        self.load$0(self.chunk, self.row);
                        self.install(Meter__Codecs.Install__Codec.INSTANCE.read(block, offset));
                    }
                    default -> throw unknown(handler);
                }
            } finally {
                flush();
            }
        }

        @Override
        public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store,
                int from, int to, World world) {
            begin(handler);
            try {
                return switch (handler) {
                    case 1 -> receiveMeasure(block, payloads, rows, store, from, to);
                    default -> throw unknown(handler);
                };
            } finally {
                flush();
            }
        }

        @Override
        public int tellBatch(int handler, Object message, long row, int count, World world) {
            return switch (handler) {
                case 1 -> eachMeasure((Meter.Measure) message, row, count);
                default -> throw unknown(handler);
            };
        }

        private int receiveMeasure(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.load$1(self.chunk, self.row);
                self.measure(Meter__Codecs.Measure__Codec.INSTANCE.read(block, payloads[i]));
                self.store$1(self.chunk, self.row);
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int eachMeasure(Meter.Measure message, long row, int count) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$1(chunk, at);
                self.measure(message);
                self.store$1(chunk, at);
            }
            return count;
        }
    }
}
