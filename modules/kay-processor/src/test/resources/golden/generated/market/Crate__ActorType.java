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
import io.kay.internal.row.Columns;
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
import java.lang.String;
import java.lang.SuppressWarnings;
import java.lang.Thread;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What the engine knows about {@link Crate}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
@GeneratedVersion(11)
@CompiledAgainst({
        @CompiledAgainst.Type(name = "market.Crate", role = CompiledAgainst.Role.ACTOR, declarations = {
            "@ActorType(layout=COLUMNS) Crate",
            "@MaxLength(value=4) abstract String Crate.label()",
            "@Receive void Crate.age(Crate.Age)",
            "abstract double Crate.weight()",
            "abstract int Crate.days()",
            "abstract int Crate.pieces()",
            "abstract void Crate.days(int)",
            "abstract void Crate.label(String)",
            "abstract void Crate.pieces(int)",
            "abstract void Crate.weight(double)",
            "new Crate()"}),
        @CompiledAgainst.Type(name = "market.Crate$Age", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Crate.Age is Message<Crate>"})})
public final class Crate__ActorType extends ActorTypeDefinition<Crate> {
    private static final long STRIDE = 40;

    public Crate__ActorType() {
        super(Crate.class, "Crate", 0, rowLayout(),
                List.of(),
                List.<MessageCodec<?>>of(Crate__Codecs.Age__Codec.INSTANCE));
    }

    private static StateLayout rowLayout() {
        return new StateLayout(List.of(
                StateField.of("weight", FieldKind.DOUBLE, 8),
                StateField.of("pieces", FieldKind.INT, 16),
                StateField.of("days", FieldKind.INT, 20),
                StateField.text("label", 24, 4)), (int) STRIDE, true);
    }

    @Override
    public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
        return new CrateDispatcher(this, new Row(), tails);
    }

    /**
     * A window onto one row, moved from instance to instance.
     */
    private static final class Row extends Crate {
        MemorySegment chunk;

        Thread owner;

        long row;

        long wrote0;

        final byte[] was24 = new byte[12];

        Stage stage;

        long held;

        long storing;

        long saved;

        int cell$20;

        int was20;

        Row() {
        }

        @Override
        public Id<Crate> id() {
            Dispatcher.requireHere(this.owner, "Crate");
            return new Id<>(cell$0());
        }

        @Override
        double weight() {
            Dispatcher.requireHere(this.owner, "Crate");
            return cell$8();
        }

        @Override
        void weight(double value) {
            Dispatcher.requireHere(this.owner, "Crate");
            cell$8(value);
        }

        @Override
        int pieces() {
            Dispatcher.requireHere(this.owner, "Crate");
            return cell$16();
        }

        @Override
        void pieces(int value) {
            Dispatcher.requireHere(this.owner, "Crate");
            cell$16(value);
        }

        @Override
        int days() {
            Dispatcher.requireHere(this.owner, "Crate");
            return cell$20();
        }

        @Override
        void days(int value) {
            Dispatcher.requireHere(this.owner, "Crate");
            cell$20(value);
        }

        @Override
        String label() {
            Dispatcher.requireHere(this.owner, "Crate");
            return Columns.getText(chunk, row, 24);
        }

        @Override
        void label(String value) {
            Dispatcher.requireHere(this.owner, "Crate");
            Objects.requireNonNull(value, "Crate.label is null; use \"\" for no text, or mark it @Nullable");
            stage.beforeDirectWrite(chunk, row);
            if ((this.wrote0 & 0x1L) == 0) {
                this.wrote0 |= 0x1L;
                Columns.read(chunk, row, 24, this.was24, 0, 12);
            }
            Columns.setText(chunk, row, 24, value, 4, "Crate.label");
        }

        long cell$0() {
            return stage.word(0);
        }

        double cell$8() {
            return Double.longBitsToDouble(stage.word(1));
        }

        void cell$8(double value) {
            stage.word(1, Double.doubleToRawLongBits(value));
        }

        int cell$16() {
            return (int) stage.bits(16, 4);
        }

        void cell$16(int value) {
            stage.bits(16, 4, value);
        }

        int cell$20() {
            return (held & 0x1L) != 0 ? cell$20 : (int) stage.bits(20, 4);
        }

        void cell$20(int value) {
            cell$20 = value;
            if ((storing & 0x1L) == 0) {
                stage.bits(20, 4, value);
            }
        }

        void load$0(MemorySegment chunk, long row) {
            was20 = cell$20 = chunk.get(RowAccess.INT, row + 2L * Columns.BYTES + 4);
            held = 0x1L;
            saved = storing = 0x1L;
        }

        void store$0(MemorySegment chunk, long row) {
            storing = 0;
            chunk.set(RowAccess.INT, row + 2L * Columns.BYTES + 4, cell$20);
        }

        void store$(MemorySegment chunk, long row) {
            if ((storing & 0x1L) != 0) {
                chunk.set(RowAccess.INT, row + 2L * Columns.BYTES + 4, cell$20);
            }
            storing = 0;
        }
    }

    /**
     * Calls the handlers by number.
     */
    private static final class CrateDispatcher extends BufferedDispatcher {
        private final Row self;

        CrateDispatcher(Crate__ActorType definition, Row self, Tails tails) {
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
            self.wrote0 = 0;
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
            if ((self.wrote0 & 0x1L) != 0) {
                MemorySegment.copy(self.was24, 0, image, RowAccess.BYTE, 24, 12);
            }
            stage.before(image);
            if ((self.saved & 0x1L) != 0) {
                image.set(RowAccess.INT, 20, self.was20);
            }
        }

        @Override
        public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store,
                int from, int to, World world) {
            begin(handler);
            try {
                return switch (handler) {
                    case 0 -> receiveAge(block, payloads, rows, store, from, to);
                    default -> throw unknown(handler);
                };
            } finally {
                flush();
            }
        }

        @Override
        public int tellBatch(int handler, Object message, long row, int count, World world) {
            return switch (handler) {
                case 0 -> eachAge((Crate.Age) message, row, count);
                default -> throw unknown(handler);
            };
        }

        private int receiveAge(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.load$0(self.chunk, self.row);
                self.age(Crate__Codecs.Age__Codec.INSTANCE.read(block, payloads[i]));
                self.store$0(self.chunk, self.row);
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int eachAge(Crate.Age message, long row, int count) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * 8L; at < end; at += 8L) {
                self.row = at;
                self.load$0(chunk, at);
                self.wrote0 = 0;
                self.age(message);
                self.store$0(chunk, at);
            }
            return count;
        }
    }
}
