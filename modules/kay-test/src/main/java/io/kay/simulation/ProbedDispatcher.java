package io.kay.simulation;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.World;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.AlarmClock;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateReader;
import io.kay.internal.turn.Suspended;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.UndoableCall;
import io.kay.message.Block;

/** Notifies a probe of each message before its handler is called. The probe throws instead if a fault is planned. */
final class ProbedDispatcher extends Dispatcher {

    private final SimulationProbe probe;
    private final TurnState turn;
    private final Dispatcher generated;
    private final List<MessageCodec<?>> handled;
    private final List<AlarmDefinition> alarms;
    private final RegisteredType<?> type;
    private final int step;
    private final Consumer<Object> published;
    private Id<?> self = Id.none();

    /** @param kept gets the events of each call that has succeeded */
    ProbedDispatcher(SimulationProbe probe, TurnState turn, Dispatcher generated, Consumer<Object> kept) {
        this.published = event -> turn.runner().call().whenKept(() -> kept.accept(event));
        this.probe = probe;
        this.turn = turn;
        this.generated = generated;
        this.type = turn.type();
        this.handled = turn.type().definition().handled();
        this.alarms = turn.type().definition().alarms();
        this.step = turn.store().layout().step();
    }

    @Override
    public void at(MemorySegment chunk, long row) {
        self = new Id<>(StateReader.id(chunk, row));
        generated.at(chunk, row);
    }

    @Override
    public void leave() {
        probe.sender(Id.none());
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

    private <T extends @Nullable Object> T handle(Object message, World world, Function<World, T> handler) {
        Id<?> recipient = self;
        int traced = probe.trace().events().size();
        boolean[] suspended = {false};
        probe.handling(recipient, message);
        if (turn.isEnlisted()) {
            Trace.Event event = probe.trace().events().get(traced);
            turn.runner().call().ifUndone((UndoableCall.Report) () -> {
                if (suspended[0] || turn.isSuspended()) {
                    probe.trace().withdraw(event);
                }
            });
        }
        probe.sender(recipient);
        try {
            return handler.apply(new ProbedWorld(world, recipient, probe, published));
        } catch (Throwable thrown) { // rethrown; under the policy undo nothing else would tell the test
            suspended[0] = thrown instanceof Suspended || turn.isSuspended();
            // In a transaction, these come from calls. The first two refuse, and the last is the business of the asker.
            boolean ofCall = turn.isEnlisted() && (thrown instanceof NoSuchInstanceException
                    || thrown instanceof KeyTakenException || thrown instanceof Throttled);
            if (type.undoes() && !suspended[0] && !ofCall) {
                probe.faults().undone(new UndoneCall(type.name(), message, thrown));
            }
            throw thrown;
        } finally {
            probe.sender(Id.none());
        }
    }

    @Override
    public void spawn(int handler, Block block, int offset, World world) {
        handle(handled.get(handler).read(block, offset), world, probed -> {
            generated.spawn(handler, block, offset, probed);
            return true;
        });
    }

    @Override
    public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store, int from, int to,
            World world) {
        for (int i = from; i < to; i++) {
            int each = i;
            reach(i, rows, store);
            int end = handle(handled.get(handler).read(block, payloads[i]), world,
                    probed -> generated.receive(handler, block, payloads, rows, store, each, each + 1, probed));
            if (end <= i) { // its row dies, or the worker is wanted
                return end;
            }
            if (safepoint.isWanted()) {
                return ~i;
            }
        }
        return to;
    }

    @Override
    public @Nullable Object answer(int handler, Object question, World world) {
        return this.<@Nullable Object>handle(question, world,
                probed -> generated.answer(handler, question, probed));
    }

    @Override
    public Fate answerLater(int handler, Object question, Answer<?> answer, World world) {
        return handle(question, world, probed -> generated.answerLater(handler, question, answer, probed));
    }

    @Override
    public void alarmClock(AlarmClock clock) {
        generated.alarmClock(clock);
    }

    @Override
    public void setAlarm(int alarm, long due) {
        generated.setAlarm(alarm, due);
    }

    @Override
    public Fate alarm(int alarm, World world) {
        return handle("alarm " + alarms.get(alarm).name(), world, probed -> generated.alarm(alarm, probed));
    }

    @Override
    public int broadcast(int handler, Object message, MemorySegment chunk, long row, int count, World world) {
        for (int i = 0; i < count; i++) {
            long each = row + (long) i * step;
            at(chunk, each);
            int lives = handle(message, world, probed -> generated.broadcast(handler, message, chunk, each, 1, probed));
            if (lives == 0) {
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
            handle(question, world, probed -> {
                generated.collect(handler, question, chunk, each, 1, probed, answers);
                return true;
            });
        }
    }
}
