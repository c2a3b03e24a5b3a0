package io.kay.parking.run;

import java.lang.foreign.MemorySegment;
import java.util.Objects;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.World;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.dispatch.Dispatcher;
import io.kay.message.Block;
import io.kay.state.AlarmClock;
import io.kay.state.Rows;
import io.kay.turn.SetAsideException;

/**
 * Calls the handlers of a type one by one, and throws a {@link SetAsideException} in the place of some. An alarm has no
 * message to park, so it stays set and is postponed. Owner only.
 */
final class SetAsideCalls extends Dispatcher {

    private static final long POSTPONED_MICROS = 60_000_000;

    /** Tells which calls are set aside. */
    interface Entries {

        /** The entry of the setting that applies to a handler and an instance; null if none does. */
        @Nullable
        String find(int handler, long id);
    }

    private final ActorTypeDefinition<?> type;
    private final Dispatcher generated;
    private final Entries entries;
    private @Nullable AlarmClock clock;

    SetAsideCalls(ActorTypeDefinition<?> type, Dispatcher generated, Entries entries) {
        this.type = type;
        this.generated = generated;
        this.entries = entries;
    }

    private void check(int handler) {
        String entry = entries.find(handler, generated.id());
        if (entry != null) {
            throw new SetAsideException(entry);
        }
        generated.runBy(safepoint);
    }

    @Override
    public void spawn(int handler, Block block, int offset, World world) {
        check(handler);
        generated.spawn(handler, block, offset, world);
    }

    @Override
    public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store, int from, int to,
            World world) {
        for (int i = from; i < to; i++) {
            reach(i, rows, store);
            check(handler);
            int end = generated.receive(handler, block, payloads, rows, store, i, i + 1, world);
            if (end <= i) { // its row dies, or the worker is wanted
                return end;
            }
        }
        return to;
    }

    @Override
    public @Nullable Object answer(int handler, Object question, World world) {
        check(handler);
        return generated.answer(handler, question, world);
    }

    @Override
    public Fate answerLater(int handler, Object question, Answer<?> answer, World world) {
        check(handler);
        return generated.answerLater(handler, question, answer, world);
    }

    @Override
    public int broadcast(int handler, Object message, MemorySegment chunk, long row, int count, World world) {
        for (int i = 0; i < count; i++) {
            long each = row + (long) i * type.layout().step();
            at(chunk, each);
            check(handler);
            if (generated.broadcast(handler, message, chunk, each, 1, world) == 0) {
                return i;
            }
        }
        return count;
    }

    @Override
    public void collect(int handler, Object question, MemorySegment chunk, long row, int count, World world,
            Consumer<@Nullable Object> answers) {
        for (int i = 0; i < count; i++) {
            long each = row + (long) i * type.layout().step();
            at(chunk, each);
            check(handler);
            generated.collect(handler, question, chunk, each, 1, world, answers);
        }
    }

    @Override
    public Fate alarm(int alarm, World world) {
        if (entries.find(type.handled().size() + alarm, id()) == null) {
            return generated.alarm(alarm, world);
        }
        AlarmClock alarms = Objects.requireNonNull(clock);
        long due = alarms.now() - (type.alarms().get(alarm).idle() ? alarms.expiryLag() : 0) + POSTPONED_MICROS;
        alarms.dueEarlier(id(), due);
        generated.setAlarm(alarm, due);
        return Fate.LIVE;
    }

    @Override
    public void alarmClock(AlarmClock alarms) {
        clock = alarms;
        generated.alarmClock(alarms);
    }

    @Override
    public void setAlarm(int alarm, long due) {
        generated.setAlarm(alarm, due);
    }

    @Override
    public void at(MemorySegment chunk, long row) {
        generated.at(chunk, row);
    }

    @Override
    public void leave() {
        generated.leave();
    }

    @Override
    public void flush() {
        generated.flush();
    }

    @Override
    public long row() {
        return generated.row();
    }

    @Override
    public long id() {
        return generated.id();
    }

    @Override
    public void before(MemorySegment image) {
        generated.before(image);
    }
}
