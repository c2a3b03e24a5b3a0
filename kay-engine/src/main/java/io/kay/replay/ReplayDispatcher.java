package io.kay.replay;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.World;
import io.kay.dispatch.AlarmRules;
import io.kay.dispatch.Dispatcher;
import io.kay.message.Block;
import io.kay.message.MessageCodec;
import io.kay.state.Rows;
import io.kay.turn.TurnState;

/** Calls handlers one by one during a replay, so that one whose panic was resolved can be left out. */
final class ReplayDispatcher extends Dispatcher {

    private final Dispatcher handlers;
    private final Interceptor resolutions;
    private final List<MessageCodec<?>> handled;
    private final AlarmRules alarms;
    private final int step;

    /** Sees each call first. */
    interface Interceptor {

        /**
         * Throws in the place of the handler that is about to be called, if it threw in the run.
         *
         * @param message null for an alarm
         */
        void beforeCall(long id, String subject, @Nullable Object message);
    }

    ReplayDispatcher(TurnState turn, Interceptor resolutions) {
        this.handlers = turn.dispatcher();
        this.resolutions = resolutions;
        this.handled = turn.type().definition().handled();
        this.alarms = new AlarmRules(turn.type().definition(), turn.alarms());
        this.step = turn.store().layout().step();
    }

    Dispatcher handlers() {
        return handlers;
    }

    private void beforeCall(int handler, Object message) {
        resolutions.beforeCall(id(), handled.get(handler).type().getName(), message);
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

    @Override
    public void spawn(int handler, Block block, int offset, World world) {
        beforeCall(handler, handled.get(handler).read(block, offset));
        handlers.spawn(handler, block, offset, world);
    }

    @Override
    public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store, int from, int to,
            World world) {
        for (int i = from; i < to; i++) {
            reach(i, rows, store);
            beforeCall(handler, handled.get(handler).read(block, payloads[i]));
            if (handlers.receive(handler, block, payloads, rows, store, i, i + 1, world) == i) {
                return i;
            }
        }
        return to;
    }

    @Override
    public @Nullable Object answer(int handler, Object question, World world) {
        beforeCall(handler, question);
        return handlers.answer(handler, question, world);
    }

    @Override
    public Fate answerLater(int handler, Object question, Answer<?> answer, World world) {
        beforeCall(handler, question);
        return handlers.answerLater(handler, question, answer, world);
    }

    @Override
    public int broadcast(int handler, Object message, MemorySegment chunk, long row, int count, World world) {
        for (int i = 0; i < count; i++) {
            long each = row + (long) i * step;
            at(chunk, each);
            beforeCall(handler, message);
            if (handlers.broadcast(handler, message, chunk, each, 1, world) == 0) {
                return i;
            }
        }
        return count;
    }

    @Override
    public void collect(int handler, Object question, MemorySegment chunk, long row, int count, World world,
            Consumer<@Nullable Object> answers) {
        for (int i = 0; i < count; i++) {
            long each = row + (long) i * step;
            at(chunk, each);
            beforeCall(handler, question);
            handlers.collect(handler, question, chunk, each, 1, world, answers);
        }
    }

    @Override
    public void setAlarm(int alarm, long due) {
        handlers.setAlarm(alarm, due);
    }

    @Override
    public Fate alarm(int alarm, World world) {
        resolutions.beforeCall(id(), alarms.subject(alarm), null);
        return handlers.alarm(alarm, world);
    }
}
