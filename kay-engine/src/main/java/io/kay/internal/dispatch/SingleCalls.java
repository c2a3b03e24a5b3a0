package io.kay.internal.dispatch;

import java.lang.foreign.MemorySegment;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.World;
import io.kay.internal.row.AlarmClock;
import io.kay.internal.row.Rows;
import io.kay.message.Block;

/**
 * Has another dispatcher call the handlers of a type one by one, and tells a subclass of each call. The handlers of
 * alarms are numbered after those of messages. Owner only.
 */
public abstract class SingleCalls extends Dispatcher {

    protected final ActorTypeDefinition<?> type;
    protected final Dispatcher handlers;
    private final long step;

    protected SingleCalls(ActorTypeDefinition<?> type, Dispatcher handlers) {
        this.type = type;
        this.handlers = handlers;
        this.step = type.layout().step();
    }

    /** A handler is about to be called on the instance {@link #id}. What this throws takes the place of the call. */
    protected void beforeCall(int handler) {}

    /** Precedes {@link #beforeCall} for a subclass that needs the message, if that is at hand as a record. */
    protected void beforeRecord(int handler, Object message) {}

    /** Precedes {@link #beforeCall} for a subclass that needs the message, if that still lies in a block. */
    protected void beforePayload(int handler, Block block, int offset) {}

    /** The handler has returned. What this throws counts as thrown by it. */
    protected void returned(World world, boolean dies) {}

    /** The handler has returned or thrown. */
    protected void afterCall() {}

    private void begin(int handler, Object message) {
        beforeRecord(handler, message);
        begin(handler);
    }

    private void begin(int handler) {
        handlers.runBy(safepoint);
        beforeCall(handler);
    }

    @Override
    public void spawn(int handler, Block block, int offset, World world) {
        beforePayload(handler, block, offset);
        begin(handler);
        try {
            handlers.spawn(handler, block, offset, world);
            returned(world, false);
        } finally {
            afterCall();
        }
    }

    @Override
    public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store, int from, int to,
            World world) {
        for (int i = from; i < to; i++) {
            reach(i, rows, store);
            beforePayload(handler, block, payloads[i]);
            begin(handler);
            try {
                int end = handlers.receive(handler, block, payloads, rows, store, i, i + 1, world);
                returned(world, end == i);
                if (end <= i) { // its row dies, or the worker is wanted
                    return end;
                }
                if (safepoint.isWanted()) {
                    return ~i;
                }
            } finally {
                afterCall();
            }
        }
        return to;
    }

    @Override
    public @Nullable Object answer(int handler, Object question, World world) {
        begin(handler, question);
        try {
            Object answer = handlers.answer(handler, question, world);
            returned(world, false);
            return answer;
        } finally {
            afterCall();
        }
    }

    @Override
    public Fate answerLater(int handler, Object question, Answer<?> answer, World world) {
        begin(handler, question);
        try {
            Fate fate = handlers.answerLater(handler, question, answer, world);
            returned(world, fate == Fate.DIE);
            return fate;
        } finally {
            afterCall();
        }
    }

    @Override
    public int broadcast(int handler, Object message, MemorySegment chunk, long row, int count, World world) {
        for (int i = 0; i < count; i++) {
            long each = row + i * step;
            at(chunk, each);
            begin(handler, message);
            try {
                boolean dies = handlers.broadcast(handler, message, chunk, each, 1, world) == 0;
                returned(world, dies);
                if (dies) {
                    return i;
                }
            } finally {
                afterCall();
            }
        }
        return count;
    }

    @Override
    public void collect(int handler, Object question, MemorySegment chunk, long row, int count, World world,
            Consumer<@Nullable Object> answers) {
        for (int i = 0; i < count; i++) {
            long each = row + i * step;
            at(chunk, each);
            begin(handler, question);
            try {
                handlers.collect(handler, question, chunk, each, 1, world, answers);
                returned(world, false);
            } finally {
                afterCall();
            }
        }
    }

    @Override
    public Fate alarm(int alarm, World world) {
        begin(type.handled().size() + alarm);
        try {
            Fate fate = handlers.alarm(alarm, world);
            returned(world, fate == Fate.DIE);
            return fate;
        } finally {
            afterCall();
        }
    }

    @Override
    public void alarmClock(AlarmClock alarms) {
        handlers.alarmClock(alarms);
    }

    @Override
    public void setAlarm(int alarm, long due) {
        handlers.setAlarm(alarm, due);
    }

    @Override
    public void at(MemorySegment chunk, long row) {
        handlers.at(chunk, row);
    }

    @Override
    public void leave() {
        handlers.leave();
    }

    @Override
    public void flush() {
        handlers.flush();
    }

    @Override
    public long row() {
        return handlers.row();
    }

    @Override
    public long id() {
        return handlers.id();
    }

    @Override
    public void before(MemorySegment image) {
        handlers.before(image);
    }
}
