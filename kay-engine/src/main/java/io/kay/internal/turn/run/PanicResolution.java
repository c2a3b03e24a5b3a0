package io.kay.internal.turn.run;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.internal.dispatch.AlarmRules;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.Tails;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.PausedInstances;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/** Carries out the action that resolves a panic. Partition owner only, between two turns. */
final class PanicResolution {

    private final PanicCase resolved;
    private final Panic panic;
    private final TurnState turn;
    private final BirthWaitlist waitlist;
    private final InstanceStore store;

    /** Resolves a panic of the partition whose parts are given. */
    PanicResolution(PanicCase resolved, TurnState turn, BirthWaitlist waitlist) {
        this.resolved = resolved;
        this.panic = resolved.panic();
        this.turn = turn;
        this.waitlist = waitlist;
        this.store = turn.store();
    }

    /**
     * Carries out the action.
     *
     * @param open all unresolved panics: the state an instance is rolled back to also applies to its later panics
     */
    void carryOut(ResumeAction action, List<PanicCase> open) {
        Id<?> id = panic.id();
        PanicEvidence evidence = resolved.evidence();
        int row = store.find(id.bits());
        boolean isThere = row != InstanceStore.NONE || id.isAll() || KeySuffix.isNamedBy(id.bits())
                || (resolved.isBirth() && store.unborn(id.bits()));
        EncodedMessage again = action == ResumeAction.RETRY_MESSAGE && isThere ? evidence.encoded() : null;
        // First: if this runs out of memory, nothing has changed yet and the panic can be resolved later.
        Block first = again == null ? null
                : turn.deferred().block(resolved.isBirth() ? Envelope.SPAWN : Envelope.MESSAGE, id.bits(), again);
        boolean retryAlarm = action == ResumeAction.RETRY_MESSAGE && isThere
                && evidence.kind() == PanicEvidence.Kind.ALARM;
        if (retryAlarm) {
            turn.alarms().retry(id.bits());
        }
        boolean retry = retryAlarm || (again != null && !id.isAll());
        if (row != InstanceStore.NONE && !retry && (resolved.isBirth() || action == ResumeAction.KILL_INSTANCE)) {
            store.remove(row);
        }
        StateBefore before = evidence.state();
        if (retry && before != null && !resolved.isBirth()) { // a birth starts afresh when it is handled
            rollBack(row, before, open, AlarmRules.NONE);
        }
        if (action == ResumeAction.SKIP_MESSAGE && row != InstanceStore.NONE && resolved.isUndone()
                && evidence.kind() == PanicEvidence.Kind.ALARM) {
            skipAlarm(row);
        }
        turn.forget(resolved.evidence());
        store.countWrite(); // unless its call was undone, queries have read the instance as it was before
        resume(id, again, first, retry);
        if (panic.scope() == PanicScope.INSTANCE && !(retryAlarm && turn.alarms().isIdle(panic.subject()))) {
            turn.alarms().renewAfterPanic(id.bits(), turn.cause().moment());
        }
        turn.alarms().include(id.bits());
    }

    /**
     * Rolls the instance back, so that skipping the message leaves nothing of it. A failed birth, and a failure outside a
     * handler, have no state to return to.
     *
     * @param open as for {@link #carryOut}
     */
    void undoHandler(List<PanicCase> open) {
        PanicEvidence evidence = resolved.evidence();
        boolean alarm = evidence.kind() == PanicEvidence.Kind.ALARM;
        int row = store.find(panic.id().bits());
        if (row == InstanceStore.NONE || resolved.isUndone()
                || !(alarm || evidence.kind() == PanicEvidence.Kind.MESSAGE)) {
            return;
        }
        StateBefore before = evidence.state();
        if (before == null) {
            throw new IllegalStateException("Panic " + panic.number() + " cannot be rolled back, as there was no memory"
                    + " to keep the state; resolve it with " + ResumeAction.SKIP_MESSAGE + " or "
                    + ResumeAction.KILL_INSTANCE);
        }
        rollBack(row, before, open, alarm ? turn.alarms().named(panic.subject()) : AlarmRules.NONE);
    }

    /** The rollback has made the alarm due again. It counts as fired, unless an essential message has set it anew. */
    private void skipAlarm(int row) {
        AlarmRules rules = turn.alarms().rules();
        int alarm = turn.alarms().named(panic.subject());
        if (alarm != AlarmRules.NONE
                && rules.firstDue(store.chunk(row), store.offset(row), turn.alarms().now(), ~(1L << alarm)) == alarm) {
            store.settle();
            store.touch(row);
            rules.advance(alarm, store.chunk(row), store.offset(row), turn.dispatcher());
            turn.dispatcher().leave();
        }
    }

    private void resume(Id<?> id, @Nullable EncodedMessage again, @Nullable Block first,
            boolean retry) {
        PausedInstances paused = turn.paused();
        if (panic.scope() == PanicScope.INSTANCE) {
            paused.remove(id.bits(), panic);
            if (paused.reason(id.bits()) == null || store.find(id.bits()) == InstanceStore.NONE) {
                turn.deferred().release(id.bits());
            }
        }
        if (resolved.isBirth() && !retry) {
            waitlist.born(id.bits());
        }
        if (again != null && first != null) {
            turn.deferred().readFirst(id, first, again, paused.reason(id.bits()) != null);
        }
    }

    /** The rollback makes an alarm that threw due again, unless it is named as fired. */
    private void rollBack(int row, StateBefore before, List<PanicCase> open, int fired) {
        Tails tails = store.tails();
        List<PanicCase> later = open.stream()
                .filter(other -> other.mailbox() == resolved.mailbox() && other.panic().id().equals(panic.id())
                        && other.panic().number() > panic.number() && !other.isUndone())
                .toList();
        turn.forget(resolved.evidence());
        later.forEach(other -> turn.forget(other.evidence()));
        store.touchForRollback(row);
        before.image().restore(store.chunk(row), store.offset(row), tails);
        if (fired != AlarmRules.NONE) {
            turn.alarms().rules().advance(fired, store.chunk(row), store.offset(row), turn.dispatcher());
            turn.dispatcher().leave();
        }
        later.forEach(other -> other
                .evidence(other.evidence().setBack(tails.kept().keep(store.chunk(row), store.offset(row)))));
    }
}
