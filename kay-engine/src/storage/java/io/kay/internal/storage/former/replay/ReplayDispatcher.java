package io.kay.internal.storage.former.replay;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.World;
import io.kay.internal.dispatch.AlarmRules;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.SingleCalls;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/** Calls handlers one by one during a replay, so that one whose panic was resolved can be left out. */
final class ReplayDispatcher extends SingleCalls {

    private final Interceptor resolutions;
    private final AlarmRules alarms;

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
        super(turn.type().definition(), turn.dispatcher());
        this.resolutions = resolutions;
        this.alarms = new AlarmRules(turn.type().definition(), turn.alarms());
    }

    Dispatcher handlers() {
        return handlers;
    }

    @Override
    protected void beforeRecord(int handler, Object message) {
        resolutions.beforeCall(id(), type.handled().get(handler).name(), message);
    }

    @Override
    protected void beforePayload(int handler, Block block, int offset) {
        beforeRecord(handler, type.handled().get(handler).read(block, offset));
    }

    @Override
    public Fate alarm(int alarm, World world) {
        resolutions.beforeCall(id(), alarms.subject(alarm), null);
        return super.alarm(alarm, world);
    }
}
