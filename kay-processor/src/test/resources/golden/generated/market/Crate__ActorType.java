package market;

import io.kay.Id;
import io.kay.World;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.dispatch.Dependencies;
import io.kay.dispatch.Dispatcher;
import io.kay.dispatch.GeneratedVersion;
import io.kay.message.Block;
import io.kay.state.Columns;
import io.kay.state.FieldKind;
import io.kay.state.RowAccess;
import io.kay.state.Rows;
import io.kay.state.StateField;
import io.kay.state.StateLayout;
import io.kay.state.Tails;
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
@SuppressWarnings({"all", "deprecation", "removal"})
@GeneratedVersion(4)
public final class Crate__ActorType extends ActorTypeDefinition<Crate> {
    private static final long STRIDE = 40;

    public Crate__ActorType() {
        super(Crate.class, "Crate", 0, rowLayout(),
                List.of(),
                List.of(Crate__Codecs.Age__Codec.INSTANCE));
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
        return new CrateDispatcher(new Row());
    }

    /**
     * A window onto one row, moved from instance to instance.
     */
    private static final class Row extends Crate {
        MemorySegment chunk;

        Thread owner;

        long row;

        long wrote0;

        double was8;

        int was16;

        int was20;

        final byte[] was24 = new byte[12];

        Row() {
        }

        @Override
        public Id<Crate> id() {
            Dispatcher.requireHere(this.owner, "Crate");
            return new Id<>(chunk.get(RowAccess.LONG, row + StateLayout.ID_OFFSET));
        }

        @Override
        double weight() {
            Dispatcher.requireHere(this.owner, "Crate");
            return chunk.get(RowAccess.DOUBLE, row + 1L * Columns.BYTES);
        }

        @Override
        void weight(double value) {
            Dispatcher.requireHere(this.owner, "Crate");
            if ((this.wrote0 & 0x1L) == 0) {
                this.wrote0 |= 0x1L;
                this.was8 = chunk.get(RowAccess.DOUBLE, row + 1L * Columns.BYTES);
            }
            chunk.set(RowAccess.DOUBLE, row + 1L * Columns.BYTES, value);
        }

        @Override
        int pieces() {
            Dispatcher.requireHere(this.owner, "Crate");
            return chunk.get(RowAccess.INT, row + 2L * Columns.BYTES);
        }

        @Override
        void pieces(int value) {
            Dispatcher.requireHere(this.owner, "Crate");
            if ((this.wrote0 & 0x2L) == 0) {
                this.wrote0 |= 0x2L;
                this.was16 = chunk.get(RowAccess.INT, row + 2L * Columns.BYTES);
            }
            chunk.set(RowAccess.INT, row + 2L * Columns.BYTES, value);
        }

        @Override
        int days() {
            Dispatcher.requireHere(this.owner, "Crate");
            return chunk.get(RowAccess.INT, row + 2L * Columns.BYTES + 4);
        }

        @Override
        void days(int value) {
            Dispatcher.requireHere(this.owner, "Crate");
            if ((this.wrote0 & 0x4L) == 0) {
                this.wrote0 |= 0x4L;
                this.was20 = chunk.get(RowAccess.INT, row + 2L * Columns.BYTES + 4);
            }
            chunk.set(RowAccess.INT, row + 2L * Columns.BYTES + 4, value);
        }

        @Override
        String label() {
            Dispatcher.requireHere(this.owner, "Crate");
            return Columns.getText(chunk, row, 24);
        }

        @Override
        void label(String value) {
            Dispatcher.requireHere(this.owner, "Crate");
            Objects.requireNonNull(value, "Crate.label is null; use \"\" for no text");
            if ((this.wrote0 & 0x8L) == 0) {
                this.wrote0 |= 0x8L;
                Columns.read(chunk, row, 24, this.was24, 0, 12);
            }
            Columns.setText(chunk, row, 24, value, 4, "Crate.label");
        }
    }

    /**
     * Calls the handlers by number.
     */
    private static final class CrateDispatcher extends Dispatcher {
        private final Row self;

        CrateDispatcher(Row self) {
            this.self = self;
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
                image.set(RowAccess.DOUBLE, 8, self.was8);
            }
            if ((self.wrote0 & 0x2L) != 0) {
                image.set(RowAccess.INT, 16, self.was16);
            }
            if ((self.wrote0 & 0x4L) != 0) {
                image.set(RowAccess.INT, 20, self.was20);
            }
            if ((self.wrote0 & 0x8L) != 0) {
                MemorySegment.copy(self.was24, 0, image, RowAccess.BYTE, 24, 12);
            }
        }

        @Override
        public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store,
                int from, int to, World world) {
            return switch (handler) {
                case 0 -> receiveAge(block, payloads, rows, store, from, to);
                default -> throw unknown(handler);
            };
        }

        @Override
        public int broadcast(int handler, Object message, MemorySegment chunk, long row, int count,
                World world) {
            self.chunk = chunk;
            self.owner = Thread.currentThread();
            return switch (handler) {
                case 0 -> eachAge((Crate.Age) message, row, count);
                default -> throw unknown(handler);
            };
        }

        private int receiveAge(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.age(Crate__Codecs.Age__Codec.INSTANCE.read(block, payloads[i]));
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int eachAge(Crate.Age message, long row, int count) {
            Row self = Objects.requireNonNull(this.self);
            for (long at = row, end = row + count * 8L; at < end; at += 8L) {
                self.row = at;
                self.wrote0 = 0;
                self.age(message);
            }
            return count;
        }
    }
}
