package io.kay.internal.timer;

import java.time.Duration;

import io.kay.Timer;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Policy;
import io.kay.internal.route.EncodedMessage;

/**
 * A timer of a system without actor types, which sends only to pages and other domains. No partition can hold it, so it
 * is an action of the clock, and is neither listed nor saved.
 */
final class ClockTimer implements Timer {

    private final TimerHost system;
    private final TimerSpec spec;
    /** Volatile: set by any thread, read by the clock. */
    private volatile boolean cancelled;

    private ClockTimer(TimerHost system, TimerSpec spec) {
        this.system = system;
        this.spec = spec;
    }

    static Timer start(TimerHost system, TimerSpec spec) {
        ClockTimer timer = new ClockTimer(system, spec);
        timer.schedule(timer.now() + spec.interval(), 0);
        return timer;
    }

    private long now() {
        return system.ticks().time().source().nanoTime();
    }

    private void schedule(long due, long minDelay) {
        system.after(Duration.ofNanos(Math.max(minDelay, due - now())), () -> fire(due));
    }

    private void fire(long due) {
        if (cancelled) {
            return;
        }
        EncodedMessage message = system.message(spec);
        boolean sent = (spec.repeat() == Repeat.ONCE || system.ingress.hasRoom(spec.to(), message.type()))
                && send(message);
        if (spec.repeat() == Repeat.SKIPPING) {
            schedule(due + ((now() - due) / spec.interval() + 1) * spec.interval(), 0);
        } else if (!sent) {
            schedule(due, SystemTime.MILLISECOND);
        } else if (spec.repeat() == Repeat.CATCHING_UP) {
            schedule(due + spec.interval(), 0);
        }
    }

    private boolean send(EncodedMessage message) {
        try (Entry entry = system.ingress.admit(Policy.ENGINE)) {
            entry.outbox().send(spec.to(), message);
            return true;
        } catch (OutOfMemoryError _) { // as if the inbox were full
            return false;
        }
    }

    @Override
    public void cancel() {
        cancelled = true;
    }
}
