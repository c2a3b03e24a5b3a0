package io.kay.internal.turn;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.internal.guard.Invariants;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Routing;
import io.kay.message.Block;

/**
 * Begins and ends each run of a handler on one partition. Its callers find the row, call the dispatcher and deliver the
 * answer. While nobody looks, a run allocates nothing. Owner only.
 *
 * <pre>
 * begin      idle time, savepoint, span
 * returned   guarded deaths, unique values, votes; may throw
 * keep       span, watch, removal, counter, effects
 * threw      in the place of either; then FailedCalls or the transaction undoes the run
 * </pre>
 */
public final class HandlerRun {

    private enum State {
        IDLE, RUNNING, RETURNED
    }

    private final TurnState turn;
    private final InstanceStore store;
    private final CallProbe probe;
    private final Routing routing;
    private final GuardedDeaths deaths;
    private final boolean hasAlarms;

    /** Only assertions change it. */
    private State state = State.IDLE;
    private Way way = Way.MESSAGE;

    /** The message of a run whose instance is watched. It is a copy, as the handler may change its own. */
    private @Nullable Object watched;
    private @Nullable CallReport ofCallee;

    HandlerRun(TurnState turn, Routing routing) {
        this.turn = turn;
        this.store = turn.store();
        this.probe = turn.probe();
        this.routing = routing;
        this.deaths = new GuardedDeaths(turn.type().definition(), store);
        this.hasAlarms = !turn.type().definition().alarms().isEmpty();
    }

    /** Begins the run for the message at an offset. The caller has touched the row, if the handler may write. */
    public void begin(Way how, int row, Block block, int offset) {
        enter(how, row);
        if (probe.isOn()) {
            var _ = observe(row, block, offset);
        }
    }

    /** Begins the run for a message outside the inbox, or the runs of a pass from a row on. */
    public void begin(Way how, int row, EncodedMessage message) {
        enter(how, row);
        if (probe.isOn()) {
            var _ = observe(row, message.type().tag(), isWatched(row) ? message.shown(routing.blocks()) : null);
        }
    }

    public void beginAlarm(int row, int alarm) {
        enter(Way.ALARM, row);
        if (probe.isOn()) {
            var _ = observe(row, alarm, isWatched(row) ? turn.alarms().rules().subject(alarm) : null);
        }
    }

    /** Begins the runs for messages of a batch that have one handler. Returns the index after the last of them. */
    public int beginBatch(MessageBatch batch, Block block, int first, int end) {
        start(Way.MESSAGE);
        int to = end;
        if (probe.isOn()) {
            probe.receives(batch, first);
            to = observe(batch.rows[first], block, batch.offset(first)) ? first + 1 : to;
        }
        if (hasAlarms) {
            turn.alarms().renew(batch.rows, first, to);
        }
        savepoint();
        return to;
    }

    private void enter(Way how, int row) {
        start(how);
        if (how.addressed) {
            if (hasAlarms) {
                turn.alarms().renew(row);
            }
            turn.dispatcher().at(store.chunk(row), store.offset(row));
        }
        savepoint();
    }

    private void start(Way how) {
        assert moves(State.IDLE, State.RUNNING);
        if (way != how) { // storing a reference costs the barriers of the garbage collector
            way = how;
        }
    }

    /** Makes what follows undoable. Others call it if a call may fail before its instance has a row. */
    public void savepoint() {
        if (turn.type().withdraws()) {
            turn.runner().call().begin(turn.dispatcher(), way == Way.BROADCAST || way == Way.COLLECT);
        }
    }

    /** Whether the current run is a birth, other than that of a callee. */
    public boolean isBirth() {
        return way == Way.BIRTH;
    }

    private boolean isWatched(int row) {
        return turn.watches().contains(store.id(row));
    }

    private boolean observe(int row, Block block, int offset) {
        MessageType type = routing.registry().messages().of(Envelope.tag(block, offset));
        int payload = offset + Envelope.size(Envelope.kind(block, offset));
        return observe(row, type.tag(), isWatched(row) ? EncodedMessage.shown(type, block, payload) : null);
    }

    private boolean observe(int row, int subject, @Nullable Object shown) {
        watched = shown;
        return probe.before(way, subject, store.id(row), shown != null);
    }

    /** The handler has returned; in a batch, the last one. What this throws counts as thrown by the handler. */
    public void returned(int row, boolean dies) {
        if (dies) {
            deaths.check(row);
        }
        if (turn.transactions != null && way != Way.CALLEE) {
            turn.transactions.returned(row, dies);
        }
        answers();
    }

    /** Only the answer follows. It replaces {@link #returned} for a repeated request, and for a collect's batch. */
    public void answers() {
        assert moves(State.RUNNING, State.RETURNED);
        probe.stopRecording();
    }

    /** Counts the calls of a batch before the one that is kept or has thrown. */
    public void keepEarlier(int calls) {
        turn.counters().handled += calls;
        probe.earlier(calls);
    }

    /** Nothing can fail the run any longer, so it is reported and its effects happen. */
    public void keep(int row, boolean died) {
        assert moves(State.RETURNED, State.IDLE);
        if (probe.isOn()) {
            report(row, died, null);
        }
        if (died && way.addressed) {
            store.remove(row);
        }
        turn.counters().handled++;
        keepEffects();
    }

    /** Ends the run of a callee that has returned. Its write set has its effects, so the caller undoes it. */
    public void keepTentatively(int row, boolean dies) {
        assert moves(State.RETURNED, State.IDLE);
        report(row, dies, null);
    }

    /** Others call it only after the engine itself has failed. */
    public void keepEffects() {
        assert moves(state, State.IDLE);
        turn.runner().call().end();
    }

    /** What a handler other than a callee counts as having thrown, which may be {@link Suspended}. */
    public Throwable causeOf(Throwable caught) {
        return turn.transactions == null ? caught : turn.transactions.threw(caught);
    }

    /**
     * Ends a run that has thrown, perhaps before it has begun. The caller rolls the instance back afterwards.
     *
     * @param message gives null for an alarm
     */
    public void threw(Throwable cause, long instance, Supplier<@Nullable EncodedMessage> message) {
        assert moves(state, State.IDLE);
        if (cause instanceof Suspended) {
            watched = null;
            probe.after(null, true);
            return;
        }
        // A refusal may be frequent, and only a trace or a watch would show one that its asker gets.
        if (!(cause instanceof RefusedException) || way != Way.QUESTION || probe.isOn()) {
            FailureRedaction.apply(turn, cause, instance, message);
        }
        report(watched == null ? InstanceStore.NONE : store.find(instance), false, cause);
    }

    private void report(int row, boolean died, @Nullable Throwable thrown) {
        Object message = watched;
        watched = null;
        probe.after(thrown, false);
        CallReport report = message == null ? null : turn.watches().describe(row, message, died, thrown);
        if (report != null && way == Way.CALLEE) {
            ofCallee = thrown == null ? report : report.rolledBackTo(report.before());
        } else if (report != null && thrown != null) {
            turn.watches().threw(report);
        } else if (report != null) {
            turn.watches().show(report);
        }
    }

    /** The report of the callee that has just ended, if it is watched. Only its transaction knows whether it counts. */
    public @Nullable CallReport takeReport() {
        CallReport report = ofCallee;
        ofCallee = null;
        return report;
    }

    /**
     * Withdraws the effects of the run, but not the reservation of some ids. {@link TurnState#undo} restores its state.
     *
     * @return false in the replay of a journal, or if the engine has failed outside a call
     */
    public boolean withdraw(List<Long> reserved) {
        assert moves(state, State.IDLE);
        return turn.runner().call().undoKeeping(reserved);
    }

    private boolean moves(State from, State to) {
        assert state == from : Invariants.broken("A run that is " + state + " cannot become " + to);
        state = to;
        return true;
    }
}
