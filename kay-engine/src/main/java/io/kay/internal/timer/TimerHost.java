package io.kay.internal.timer;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.door.Ingress;
import io.kay.internal.door.Policy;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.panic.Panics;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;

/** The running system as timers see it: its clock, and the way to their recipients. Any thread. */
final class TimerHost {

    /** Changes count until the end, as the last snapshot keeps them. */
    static final Policy CHANGE = new Policy(true, true, true, LifeCycle.Phase.STOPPED);

    private static final Logger LOG = LoggerFactory.getLogger(TimerHost.class);

    final Ingress ingress;
    final Registry registry;
    final Panics panics;
    final LifeCycle lifeCycle;
    /** Set before the system is built. */
    @Nullable TimerProbe probe;
    private final Clock clock;
    private final Ticks ticks;

    TimerHost(Ingress ingress, Panics panics, LifeCycle lifeCycle, Clock clock) {
        this.ingress = ingress;
        this.registry = ingress.routing().registry();
        this.panics = panics;
        this.lifeCycle = lifeCycle;
        this.clock = clock;
        this.ticks = new Ticks(ingress, clock, lifeCycle.commits());
        panics.aroundPauses(ticks.outages()::check);
    }

    Ticks ticks() {
        return ticks;
    }

    EncodedMessage message(TimerSpec spec) {
        return EncodedMessage.checked(registry.messages().of(spec.tag()), spec.payload());
    }

    /** A key may belong to another domain than when the timer was set. */
    long recipientNow(TimerSpec spec) {
        RegisteredType<?> type = registry.typeAnywhere(spec.to());
        if (type == null || !KeySuffix.isNamedBy(spec.to()) || !registry.homes().isShared()
                || !KeySuffix.isAt(MemorySegment.ofArray(spec.payload()), 0, spec.payload().length)) {
            return spec.to();
        }
        return type.keyed(spec.payload());
    }

    /** Runs an action once after a delay, on the clock. */
    void after(Duration delay, Runnable action) {
        try {
            var _ = clock.after(Durations.nanos(delay), action);
        } catch (RejectedExecutionException e) {
            LOG.debug("The clock has stopped", e);
        }
    }
}
