package io.kay.internal.timer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.Timer;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.door.Entry;

/**
 * Names a timer. The engine keeps no handle beyond the turn that has set the timer.
 *
 * @param row where the timer was; it may have moved
 */
record TimerHandle(PartitionTimers home, long number, int row) implements Timer {

    private static final Logger LOG = LoggerFactory.getLogger(TimerHandle.class);

    @Override
    public void cancel() {
        OpenTransaction open = OpenTransaction.current();
        if (open == null || !open.cancelTimer(home.system.registry, home.name(number))) {
            home.system.registry.calls().whenKept(this::cancelNow);
        }
    }

    private void cancelNow() {
        try (Entry _ = home.system.ingress.admit(TimerHost.CHANGE)) {
            home.cancel(this, false);
        } catch (ActorSystemStoppedException e) {
            home.system.ingress.durability().timerAfterStop(e);
            LOG.debug("The system has stopped: timers no longer send", e);
        }
    }

    @Override
    public String toString() {
        return home.name(number);
    }
}
