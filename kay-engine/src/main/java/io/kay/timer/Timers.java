package io.kay.timer;

import io.kay.ActorSystemStoppedException;
import io.kay.Timer;
import io.kay.door.Entry;
import io.kay.door.Ingress;
import io.kay.door.Policy;
import io.kay.guard.Durations;
import io.kay.guard.Text;
import io.kay.guard.UserCode;
import io.kay.lifecycle.Callbacks;
import io.kay.lifecycle.Clock;
import io.kay.lifecycle.LifeCycle;
import io.kay.lifecycle.TimeSource;
import io.kay.message.MessageType;
import io.kay.panic.Panics;
import io.kay.route.EncodedMessage;
import io.kay.route.Routing;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends messages later. Any thread. */
public final class Timers {

    private static final Logger LOG = LoggerFactory.getLogger(Timers.class);

    /** Delay before a retry: after a lack of memory, or for {@link Missed#CAUGHT_UP} after a full inbox. */
    private static final long RETRY_NANOS = 1_000_000;

    private final Routing routing;
    private final Ingress sender;
    private final Panics panics;
    private final LifeCycle lifeCycle;
    private final Callbacks callbacks;
    private final TimeSource time;
    private final Clock clock;
    private final Ticks ticks;
    private final AtomicLong numbers = new AtomicLong();
    private final ConcurrentMap<Long, Armed> armed = new ConcurrentHashMap<>();

    public Timers(Routing routing, Ingress sender, Panics panics, LifeCycle lifeCycle, Callbacks callbacks,
            TimeSource time, Clock clock) {
        this.routing = routing;
        this.sender = sender;
        this.panics = panics;
        this.lifeCycle = lifeCycle;
        this.callbacks = callbacks;
        this.time = time;
        this.clock = clock;
        this.ticks = new Ticks(routing, time, clock);
    }

    public Ticks ticks() {
        return ticks;
    }

    /** What happens to firings at which a repeated timer could not send. */
    public enum Missed {
        /** They are skipped: one message is sent at once, the next at the next firing in the future. */
        LEFT_OUT,
        /** A message is sent for each of them, as soon as possible. */
        CAUGHT_UP
    }

    /** A timer. Its clock may not have started yet, if the turn that created it still runs. */
    public final class Armed implements Timer {

        private final long number = numbers.incrementAndGet();
        private final long to;
        private final EncodedMessage message;
        /** In nanoseconds; 0 if it fires once. */
        private final long period;
        private final Missed missed;
        private final FutureTask<Void> cancellation = new FutureTask<>(() -> null);
        private volatile Future<?> running = cancellation; // written by starter and clock, read by a canceller
        /**
         * When it fires next, by the time source. Set by the starter, then by the clock under the lock of an outbox; read
         * under a cut.
         */
        private final AtomicLong due;

        Armed(long to, EncodedMessage message, long delay, long period, Missed missed) {
            this.to = to;
            this.message = message;
            this.period = period;
            this.missed = missed;
            this.due = new AtomicLong(time.nanoTime() + delay);
        }

        /** The message it sends, the same object each time. */
        public EncodedMessage message() {
            return message;
        }

        void start(long delay) {
            due.set(time.nanoTime() + delay);
            schedule(delay);
        }

        private void schedule(long delay) {
            if (cancellation.isCancelled()) {
                return;
            }
            try {
                running = clock.after(Math.max(0, delay), period == 0 ? this::fire : this::fireAgain);
            } catch (RejectedExecutionException e) {
                LOG.debug("The system is stopping: timers no longer send", e);
            }
            if (cancellation.isCancelled()) {
                running.cancel(false);
            }
        }

        /** Under the outbox's lock, the timer has fired if and only if its message is in the outbox. */
        private void fire() {
            boolean done = send(() -> {
                try (Entry entry = sender.admit(Policy.ENGINE)) {
                    entry.outbox().send(to, message);
                    armed.remove(number);
                }
            });
            if (!done) {
                schedule(RETRY_NANOS);
            }
        }

        /** As {@link #fire}, but sends nothing to a paused recipient or a full inbox. */
        private void fireAgain() {
            long next = next(time.nanoTime());
            boolean done = sender.hasRoom(to, message.type())
                    && (panics.reason(to) != null || send(() -> {
                        try (Entry entry = sender.admit(Policy.ENGINE)) {
                            entry.outbox().sendTimed(to, message, number);
                            due.set(next);
                        }
                    }));
            if (!done && missed == Missed.CAUGHT_UP) {
                schedule(RETRY_NANOS);
                return;
            }
            due.set(next);
            schedule(next - time.nanoTime());
        }

        private long next(long now) {
            long next = due.get() + period;
            long late = now - next;
            return late < 0 || missed == Missed.CAUGHT_UP ? next : next + (late / period + 1) * period;
        }

        TimerImage image(long now) {
            long left = due.get() - now;
            return new TimerImage(missed == Missed.CAUGHT_UP ? left : Math.max(0, left), period, missed, to, message);
        }

        @Override
        public void cancel() {
            armed.remove(number);
            cancellation.cancel(false);
            running.cancel(false);
        }
    }

    /**
     * Sends a message once, encoded as it is now.
     *
     * @param starter starts the delay: at once, or when the turn that sends has ended
     */
    public Timer once(Duration delay, long to, Object message, Executor starter) {
        long nanos = Durations.nanos(Durations.requireNotNegative("delay", delay));
        return arm(to, message, nanos, 0, Missed.LEFT_OUT, starter);
    }

    /**
     * Sends a message repeatedly, encoded as it is now; sends nothing while the recipient is paused.
     *
     * @param starter as for {@link #once}
     */
    public Timer repeated(Duration period, Missed missed, long to, Object message, Executor starter) {
        long nanos = Durations.nanos(Durations.requirePositive("period", period));
        return arm(to, message, nanos, nanos, missed, starter);
    }

    private Timer arm(long to, Object message, long delay, long period, Missed missed, Executor starter) {
        MessageType type = routing.registry().messages().of(message);
        EncodedMessage encoded;
        try {
            encoded = lifeCycle.whileRunning(() -> EncodedMessage.of(routing.blocks(), type, message));
        } catch (ActorSystemStoppedException e) {
            LOG.debug("The system has stopped: timers no longer send", e);
            return () -> {
            };
        }
        if (!routing.registry().reaches(to, type)) {
            routing.unrouted().unrouted(to, type, () -> message);
            return () -> {
            };
        }
        Armed timer = new Armed(to, encoded, delay, period, missed);
        armed.put(timer.number, timer);
        starter.execute(() -> timer.start(delay));
        return timer;
    }

    /** All running timers. Under a cut. */
    public List<TimerImage> all() {
        long now = time.nanoTime();
        return armed.values().stream().map(timer -> timer.image(now)).toList();
    }

    /** Resumes a timer from before a restart. */
    public void resume(TimerImage image) {
        EncodedMessage message = image.message();
        if (!routing.registry().reaches(image.to(), message.type())) { // the actor type has lost its handler
            callbacks.run(() -> routing.unrouted()
                    .unrouted(image.to(), message.type(), () -> message.shown(routing.blocks())));
            return;
        }
        Armed timer = new Armed(image.to(), image.message(), image.left(), image.period(), image.missed());
        armed.put(timer.number, timer);
        timer.start(image.left());
    }

    /** Runs the sending. Returns false if it must be retried. */
    private static boolean send(Runnable sending) {
        try {
            sending.run();
        } catch (OutOfMemoryError e) { // the clock keeps running, and the message is retried
            LOG.warn("The message of a timer is delayed: there is no memory for it", e);
            return false;
        } catch (ActorSystemStoppedException e) {
            LOG.debug("A timer fired while the system was stopping", e);
        } catch (Throwable thrown) { // if the clock got it, it would never fire this timer again
            UserCode.log(() -> LOG.error("A timer could not send its message", Text.loggable(thrown)));
        }
        return true;
    }

    /** Cancels a repeated timer whose recipient is dead. */
    public void cancel(long number) {
        Armed timer = armed.get(number);
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Runs an action once after a delay, on the clock. */
    public void after(Duration delay, Runnable action) {
        try {
            var _ = clock.after(Durations.nanos(delay), action);
        } catch (RejectedExecutionException e) {
            LOG.debug("The clock has stopped", e);
        }
    }

    /** Stops sending. The set of timers stays readable. */
    public void stop() {
        clock.stop();
    }
}
