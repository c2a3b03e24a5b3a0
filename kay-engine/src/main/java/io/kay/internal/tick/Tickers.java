package io.kay.internal.tick;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.UserCode;

/** The tickers of one system. They wait for its start, and its stop first waits for them. Any thread. */
public final class Tickers {

    private static final long LOOK_NANOS = 2_000_000;
    private static final ScopedValue<Consumer<Tickers>> ON_USE = ScopedValue.newInstance();

    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    // All guarded by this.
    private final Set<Ticker> tickers = new LinkedHashSet<>();
    private boolean closed;
    private boolean abandoned;
    private boolean startIsLonger;
    private @Nullable String failedTick;

    /** What each system of kay is too. */
    public interface Provider {

        Tickers tickers();

        /** Whether the caller is a handler, which a tick would wait for. */
        boolean isInHandler();
    }

    /** Those of a system. If that has put off the claim of its state, it claims now. */
    public static Tickers of(ActorSystem system) {
        if (system instanceof Provider provider) {
            return provider.tickers();
        }
        throw new IllegalArgumentException(
                system.getClass().getName() + " cannot run ticks; give a system that kay has built");
    }

    // For tickers

    /** Lets the stop wait for a ticker. Returns false if the stop has begun, and then no tick may begin. */
    public synchronized boolean add(Ticker ticker) {
        if (!closed) {
            tickers.add(ticker);
        }
        return !closed;
    }

    public synchronized void remove(Ticker ticker) {
        tickers.remove(ticker);
    }

    /** Completes with true when the system can take steps, or with false if its stop comes first. */
    public CompletableFuture<Boolean> started() {
        return started.copy();
    }

    /** Lets the stop say that a tick, such as {@code "Tick 3 of a StepTimer"}, has left the state half changed. */
    public synchronized void noteFailure(String tick) {
        failedTick = tick;
    }

    /**
     * Runs ticks for a ticker that was given no system.
     *
     * @param onUse is called on this thread before it begins a step, or waits for a system that has not started
     */
    public static void discover(Consumer<Tickers> onUse, Runnable ticks) {
        ScopedValue.where(ON_USE, onUse).run(ticks);
    }

    // For the system

    /** Shows this system to the calling thread if that {@linkplain #discover looks for one}, and may then wait for the start. */
    public void meetCaller() {
        if (ON_USE.isBound()) {
            ON_USE.get().accept(this);
        }
    }

    /** The workers and timers of the system run. */
    public void systemRuns() {
        synchronized (this) {
            if (startIsLonger) {
                return;
            }
        }
        started.complete(true);
    }

    /** Runs a start that includes that of the system. The tickers wait for all of it, as steps need the whole cluster. */
    public void startWith(Runnable start) {
        synchronized (this) {
            startIsLonger = true;
        }
        start.run();
        started.complete(true);
    }

    /** The stop begins. Returns whether it has to {@link #finish} any ticker. */
    public boolean close() {
        boolean any;
        synchronized (this) {
            closed = true;
            any = !tickers.isEmpty();
        }
        started.complete(false);
        return any;
    }

    /** The stop is to wait for no tick, as the cluster has taken the system's right to run. */
    public synchronized void abandon() {
        abandoned = true;
    }

    private synchronized boolean isAbandoned() {
        return abandoned;
    }

    private record Finishing(Ticker ticker, CompletableFuture<?> end) {}

    /**
     * Asks each ticker to finish, and waits for all of them. Call it after {@link #close}.
     *
     * @param waitsForStop whether a thread cannot go on before the stop has ended
     * @param meanwhile runs again and again during the wait
     * @return the tickers that have not finished in time
     */
    public List<Ticker> finish(Duration patience, Predicate<Thread> waitsForStop, Runnable meanwhile) {
        List<Finishing> open = new ArrayList<>();
        for (Ticker ticker : all()) {
            UserCode.run("Ticker.finish", ticker, () -> open.add(new Finishing(ticker, ticker.finish())));
        }
        long begin = System.nanoTime();
        while (true) {
            open.removeIf(one -> one.end.isDone()
                    || Optional.ofNullable(one.ticker.thread()).filter(waitsForStop).isPresent());
            if (open.isEmpty() || isAbandoned() || System.nanoTime() - begin >= Durations.nanos(patience)) {
                return open.stream().map(Finishing::ticker).toList();
            }
            meanwhile.run();
            LockSupport.parkNanos(this, LOOK_NANOS);
        }
    }

    private synchronized List<Ticker> all() {
        return List.copyOf(tickers);
    }

    /** The last tick that has {@linkplain #noteFailure failed}. */
    public synchronized Optional<String> failedTick() {
        return Optional.ofNullable(failedTick);
    }
}
