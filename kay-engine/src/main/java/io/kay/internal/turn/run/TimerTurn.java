package io.kay.internal.turn.run;

import io.kay.Id;
import io.kay.internal.route.Outbox;
import io.kay.internal.timer.HandlerTimers;
import io.kay.internal.turn.TurnState;

/** The turns of a partition, for the timers that its handlers set. */
final class TimerTurn implements HandlerTimers.Turn {

    private final TurnState turn;

    TimerTurn(TurnState turn) {
        this.turn = turn;
    }

    @Override
    public boolean isInHandler() {
        return turn.runner().isCurrentThread() && turn.dispatcher().id() != Id.none().bits();
    }

    @Override
    public Outbox outbox() {
        return turn.runner().outbox();
    }

    @Override
    public void publish() {
        turn.runner().publishSent();
    }

    @Override
    public long now() {
        return turn.now();
    }

    @Override
    public void changesTimers() {
        turn.watermark().raise();
    }

    @Override
    public boolean isUndoable() {
        return turn.runner().call().isOpen();
    }

    @Override
    public void whenKept(Runnable action) {
        turn.runner().call().whenKept(action);
    }

    @Override
    public void ifUndone(Runnable action) {
        turn.runner().call().ifUndone(action);
    }

    @Override
    public boolean mayBeHeld() {
        return turn.isEnlisted() && isUndoable();
    }

    @Override
    public void whileHeld(Runnable hide, Runnable show) {
        turn.runner().call().whileHeld(hide, show);
    }
}
