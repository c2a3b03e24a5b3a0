package io.kay.internal.turn.run;

import java.time.Duration;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.Panic;
import io.kay.ResumeAction;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.failure.HeldInstances;

/** Retries the messages of {@link HeldInstances} as an operator would. Any thread. */
public final class PanicRetries implements HeldInstances.Resumer {

    private static final Logger LOG = LoggerFactory.getLogger(Panic.class);

    private final PanicResolver resolver;
    private final Timers timers;
    private final Callbacks callbacks;

    private PanicRetries(PanicResolver resolver, Timers timers, Callbacks callbacks) {
        this.resolver = resolver;
        this.timers = timers;
        this.callbacks = callbacks;
    }

    /**
     * Serves all partitions of a system.
     *
     * @param callbacks runs the retries, as they call the listeners of panics
     */
    public static void serve(Partitions partitions, PanicResolver resolver, Callbacks callbacks) {
        PanicRetries retries = new PanicRetries(resolver, partitions.timers(), callbacks);
        partitions.all().forEach(partition -> partition.failures().held().retryBy(retries));
    }

    @Override
    public void retryAfter(Duration delay, long panic) {
        timers.after(delay, () -> callbacks.run(() -> retry(panic)));
    }

    private void retry(long panic) {
        try {
            var _ = resolver.resume(panic, ResumeAction.RETRY_MESSAGE);
        } catch (IllegalArgumentException | ActorSystemStoppedException e) {
            LOG.debug("Panic {} is not retried: it is resolved, or the system has stopped", panic, e);
        }
    }
}
