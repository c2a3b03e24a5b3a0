package market;

import io.kay.Id;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.BufferedDispatcher;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.GeneratedVersion;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.dispatch.Stage;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.EnumOrder;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;
import io.kay.message.Block;
import java.lang.IllegalArgumentException;
import java.lang.Object;
import java.lang.Override;
import java.lang.SuppressWarnings;
import java.lang.Thread;
import java.lang.foreign.MemorySegment;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What the engine knows about {@link Pitch}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
@GeneratedVersion(11)
@CompiledAgainst({
        @CompiledAgainst.Type(name = "market.Pitch", role = CompiledAgainst.Role.ACTOR, declarations = {
            "@ActorType Pitch",
            "@Key abstract Pitch.Place Pitch.place()",
            "@Spawn void Pitch.rent(Pitch.Rent)",
            "abstract long Pitch.rent()",
            "new Pitch()"}),
        @CompiledAgainst.Type(name = "market.Pitch$Place", role = CompiledAgainst.Role.VALUE, parts = {
            "Pitch.Row row",
            "int number"}),
        @CompiledAgainst.Type(name = "market.Pitch$Row", role = CompiledAgainst.Role.VALUE, parts = {
            "SUNNY",
            "SHADY"}),
        @CompiledAgainst.Type(name = "market.Pitch$Rent", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "@Key Pitch.Place Pitch.Rent.place",
            "Pitch.Rent is KeyedSpawning<Pitch>"})})
public final class Pitch__ActorType extends ActorTypeDefinition<Pitch> {
    private static final long STRIDE = 24;

    public Pitch__ActorType() {
        super(Pitch.class, "Pitch", 0, rowLayout(),
                List.of(),
                List.<MessageCodec<?>>of(Pitch__Codecs.Rent__Codec.INSTANCE));
    }

    private static StateLayout rowLayout() {
        return new StateLayout(List.of(
                StateField.enumeration("place.row", 20, List.of("SUNNY", "SHADY")),
                StateField.of("place.number", FieldKind.INT, 16),
                StateField.of("rent", FieldKind.LONG, 8)), (int) STRIDE);
    }

    @Override
    public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
        return new PitchDispatcher(this, new Row(), tails);
    }

    @Override
    public KeyDefinition key() {
        return new PitchKey();
    }

    /**
     * A window onto one row, moved from instance to instance.
     */
    private static final class Row extends Pitch {
        private static final Pitch.Row[] ROW_VALUES = EnumOrder.byNumber(Pitch.Row.values(), "SUNNY", "SHADY");

        private static final short[] ROW_VALUES_NUMBERS = EnumOrder.numbers(ROW_VALUES);

        MemorySegment chunk;

        Thread owner;

        long row;

        Stage stage;

        long held;

        long storing;

        long saved;

        long cell$8;

        long was8;

        Row() {
        }

        @Override
        public Id<Pitch> id() {
            Dispatcher.requireHere(this.owner, "Pitch");
            return new Id<>(cell$0());
        }

        @Override
        Pitch.Place place() {
            Dispatcher.requireHere(this.owner, "Pitch");
            return new Pitch.Place(ROW_VALUES[cell$20() & 0xFFFF], cell$16());
        }

        @Override
        long rent() {
            Dispatcher.requireHere(this.owner, "Pitch");
            return cell$8();
        }

        @Override
        void rent(long value) {
            Dispatcher.requireHere(this.owner, "Pitch");
            cell$8(value);
        }

        long cell$0() {
            return stage.word(0);
        }

        short cell$20() {
            return (short) stage.bits(20, 2);
        }

        void cell$20(short value) {
            stage.bits(20, 2, value);
        }

        int cell$16() {
            return (int) stage.bits(16, 4);
        }

        void cell$16(int value) {
            stage.bits(16, 4, value);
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

        void load$0(MemorySegment chunk, long row) {
            was8 = cell$8 = chunk.get(RowAccess.LONG, row + 8);
            held = 0x1L;
            saved = storing = 0x1L;
        }

        void store$0(MemorySegment chunk, long row) {
            storing = 0;
            chunk.set(RowAccess.LONG, row + 8, cell$8);
        }

        void store$(MemorySegment chunk, long row) {
            if ((storing & 0x1L) != 0) {
                chunk.set(RowAccess.LONG, row + 8, cell$8);
            }
            storing = 0;
        }
    }

    /**
     * Calls the handlers by number.
     */
    private static final class PitchDispatcher extends BufferedDispatcher {
        private final Row self;

        PitchDispatcher(Pitch__ActorType definition, Row self, Tails tails) {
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
                image.set(RowAccess.LONG, 8, self.was8);
            }
        }

        @Override
        public void spawn(int handler, Block block, int offset, World world) {
            begin(handler);
            try {
                switch (handler) {
                    case 0 -> {
                        self.load$0(self.chunk, self.row);
                        self.rent(Pitch__Codecs.Rent__Codec.INSTANCE.read(block, offset));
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
                throw unknown(handler);
            } finally {
                flush();
            }
        }

        @Override
        public int tellBatch(int handler, Object message, long row, int count, World world) {
            throw unknown(handler);
        }
    }

    /**
     * The key of {@link Pitch}.
     */
    private static final class PitchKey extends KeyDefinition {
        PitchKey() {
            super("place", Pitch.Place.class);
        }

        @Override
        public Object of(Object spawning) {
            if (spawning instanceof Pitch.Rent birth) {
                return birth.place();
            }
            throw new IllegalArgumentException("Pitch is not born from " + spawning.getClass().getName());
        }

        @Override
        public Object[] parts(Object key) {
            Pitch.Place record = (Pitch.Place) key;
            return new Object[] {record.row(), record.number()};
        }
    }
}
