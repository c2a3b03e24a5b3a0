package market;

import io.kay.External;
import io.kay.Id;
import io.kay.RecordList;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.BufferedDispatcher;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.GeneratedVersion;
import io.kay.internal.dispatch.Stage;
import io.kay.internal.dispatch.TextLimit;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.ElementCodec;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RecordCursor;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowExternal;
import io.kay.internal.row.RowRecordList;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;
import io.kay.message.Block;
import java.lang.AutoCloseable;
import java.lang.Object;
import java.lang.Override;
import java.lang.String;
import java.lang.SuppressWarnings;
import java.lang.Thread;
import java.lang.foreign.MemorySegment;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What the engine knows about {@link Basket}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
@GeneratedVersion(11)
@CompiledAgainst({
        @CompiledAgainst.Type(name = "market.Basket", role = CompiledAgainst.Role.ACTOR, declarations = {
            "@ActorType Basket",
            "@Receive void Basket.put(Basket.Put)",
            "abstract External<AutoCloseable> Basket.reservation()",
            "abstract RecordList<Basket.Item> Basket.items()",
            "new Basket()"}),
        @CompiledAgainst.Type(name = "market.Basket$Item", role = CompiledAgainst.Role.VALUE, parts = {
            "String name",
            "int pieces"}, declarations = {
            "@MaxLength(value=8) String Basket.Item.name"}),
        @CompiledAgainst.Type(name = "market.Basket$Put", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Basket.Put is Message<Basket>"})})
public final class Basket__ActorType extends ActorTypeDefinition<Basket> {
    private static final long STRIDE = 24;

    public Basket__ActorType() {
        super(Basket.class, "Basket", 0, rowLayout(),
                List.of(),
                List.<MessageCodec<?>>of(Basket__Codecs.Put__Codec.INSTANCE));
    }

    private static StateLayout rowLayout() {
        return new StateLayout(List.of(
                StateField.records("items", FieldKind.RECORD_LIST, 8, ItemElement.INSTANCE.bytes(), ItemElement.INSTANCE.fields()),
                StateField.of("reservation", FieldKind.EXTERNAL, 16)), (int) STRIDE);
    }

    @Override
    public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
        return new BasketDispatcher(this, new Row(), tails);
    }

    @Override
    public List<TextLimit<?>> textLimits() {
        return List.<TextLimit<?>>of(new TextLimit<Basket.Put>(Basket.Put.class, "Put.item.name", 8,
                message -> message.item() == null ? null : message.item().name()));
    }

    /**
     * A window onto one row, moved from instance to instance.
     */
    private static final class Row extends Basket {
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
        public Id<Basket> id() {
            Dispatcher.requireHere(this.owner, "Basket");
            return new Id<>(cell$0());
        }

        @Override
        RecordList<Basket.Item> items() {
            Dispatcher.requireHere(this.owner, "Basket");
            return new RowRecordList<>(tails, chunk, row, 8, ItemElement.INSTANCE) {
                    @Override protected ItemElement codec() { return ItemElement.INSTANCE; }
                    @Override public Iterator<Basket.Item> iterator() {
                        return new RecordCursor<>(this) {
                            @Override protected ItemElement codec() { return ItemElement.INSTANCE; }
                        };
                    }
                    };
        }

        @Override
        External<AutoCloseable> reservation() {
            Dispatcher.requireHere(this.owner, "Basket");
            return new RowExternal<>(tails, chunk, row, 16);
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
    private static final class BasketDispatcher extends BufferedDispatcher {
        private final Row self;

        BasketDispatcher(Basket__ActorType definition, Row self, Tails tails) {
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
                    case 0 -> receivePut(block, payloads, rows, store, from, to);
                    default -> throw unknown(handler);
                };
            } finally {
                flush();
            }
        }

        @Override
        public int tellBatch(int handler, Object message, long row, int count, World world) {
            return switch (handler) {
                case 0 -> eachPut((Basket.Put) message, row, count);
                default -> throw unknown(handler);
            };
        }

        private int receivePut(Block block, int[] payloads, int[] rows, Rows store, int from,
                int to) {
            for (int i = from; i < to; i++) {
                reach(i, rows, store);
                self.load$0(self.chunk, self.row);
                self.put(Basket__Codecs.Put__Codec.INSTANCE.read(block, payloads[i]));
                if (safepoint.isWanted()) {
                    return ~i;
                }
            }
            return to;
        }

        private int eachPut(Basket.Put message, long row, int count) {
            Row self = Objects.<Row>requireNonNull(this.self);
            MemorySegment chunk = self.chunk;
            for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
                self.row = at;
                self.load$0(chunk, at);
                tails.enter();
                self.put(message);
            }
            return count;
        }
    }

    /**
     * Reads and writes a {@link Basket.Item} as an element.
     */
    private static final class ItemElement extends ElementCodec<Basket.Item> {
        static final ItemElement INSTANCE = new ItemElement();

        ItemElement() {
            super(24, List.of(
                    StateField.text("name", 4, 8),
                    StateField.of("pieces", FieldKind.INT, 0)));
        }

        @Override
        public Basket.Item read(MemorySegment chunk, long row) {
            return new Basket.Item(RowAccess.getText(chunk, row + 4),
                    chunk.get(RowAccess.INT, row + 0));
        }

        @Override
        public void write(Basket.Item value, MemorySegment chunk, long row) {
            Objects.requireNonNull(value, "Item is null; state carries no nulls without @Nullable");
            String name = value.name();
            Objects.requireNonNull(name, "Item.name is null; use \"\" for no text, or mark it @Nullable");
            RowAccess.requireFit(name, 8, "Item.name");
            int pieces = value.pieces();
            RowAccess.setText(chunk, row + 4, name, 8, "Item.name");
            chunk.set(RowAccess.INT, row + 0, pieces);
        }
    }
}
