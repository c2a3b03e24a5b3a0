package io.kay.internal.dispatch;

import java.lang.foreign.MemorySegment;
import java.util.Objects;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.World;
import io.kay.internal.row.Tails;

/**
 * A generated dispatcher whose handlers work on copies of their numbers: in fields of the flyweight if they reach few,
 * else in a {@link Stage}. The rows are up to date whenever a call of the dispatcher returns or throws.
 *
 * <p>The handlers of alarms are numbered after those of messages.
 */
public abstract class BufferedDispatcher extends Dispatcher implements Stage.Position {

    /** The stage of the flyweight. */
    protected final Stage stage;
    /** The growing values of the rows. */
    protected final Tails tails;

    private final long step;
    private final boolean[] readsOnly;
    /** Null for a handler that works on fields. */
    private final Stage.@Nullable Plan[] plans;

    /** For generated code. */
    @SuppressWarnings("this-escape") // the stage only keeps it
    protected BufferedDispatcher(ActorTypeDefinition<?> definition, Tails tails) {
        this.tails = tails;
        this.step = definition.layout().step();
        this.readsOnly = new boolean[definition.handled().size() + definition.alarms().size()];
        for (int handler = 0; handler < readsOnly.length; handler++) {
            readsOnly[handler] = definition.readsOnly(handler);
        }
        this.plans = new Stage.Plan[readsOnly.length];
        this.stage = new Stage(this, definition.layout(), tails);
    }

    /** Has a handler staged, by the masks of the words that it is expected to read and to write. */
    protected final void staged(int handler, long reads, long writes) {
        plans[handler] = stage.new Plan(reads, writes);
    }

    /** Calls of a handler follow. */
    protected final void begin(int handler) {
        if (handler < 0 || handler >= readsOnly.length) {
            throw unknown(handler);
        }
        tails.rowsUntouched(readsOnly[handler]);
    }

    /** Stages one row for a handler. */
    protected final void open(int handler, MemorySegment chunk, long row) {
        stage.open(Objects.requireNonNull(plans[handler]), chunk, row, 1);
    }

    /** Moves to a row and prepares it and those behind it. Returns how many. */
    private int batch(int handler, MemorySegment chunk, long row, int atMost) {
        at(chunk, row);
        Stage.Plan plan = plans[handler];
        return plan == null ? atMost : stage.open(plan, chunk, row, atMost);
    }

    @Override
    public final int broadcast(int handler, Object message, MemorySegment chunk, long row, int count, World world) {
        begin(handler);
        int done = 0;
        while (done < count) {
            long first = row + done * step;
            int rows = batch(handler, chunk, first, count - done);
            try {
                int living = tellBatch(handler, message, first, rows, world);
                if (living < rows) {
                    return done + living;
                }
            } finally {
                flush();
            }
            done += rows;
        }
        return count;
    }

    @Override
    public final void collect(int handler, Object question, MemorySegment chunk, long row, int count, World world,
            Consumer<@Nullable Object> answers) {
        begin(handler);
        int done = 0;
        while (done < count) {
            long first = row + done * step;
            int rows = batch(handler, chunk, first, count - done);
            try {
                askBatch(handler, question, first, rows, world, answers);
            } finally {
                flush();
            }
            done += rows;
        }
    }

    /** As {@link #broadcast}, on rows that are staged if the handler is. */
    protected abstract int tellBatch(int handler, Object message, long row, int count, World world);

    /** As {@link #collect}, on rows that are staged if the handler is. */
    protected void askBatch(int handler, Object question, long row, int count, World world,
            Consumer<@Nullable Object> answers) {
        throw unknown(handler);
    }
}
