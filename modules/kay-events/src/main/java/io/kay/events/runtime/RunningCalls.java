package io.kay.events.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

import io.kay.events.stored.StoredEvent;
import io.kay.internal.guard.Durations;

/** The calls of tasks and schedules that are under way, so that a stop can wait for them. Any thread. */
final class RunningCalls implements Observer {

    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration AFTER_INTERRUPT = Duration.ofSeconds(1);

    private final Observer observer;
    private final Decorators decorators;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    RunningCalls(Observer observer, Decorators decorators) {
        this.decorators = decorators;
        this.observer = observer;
    }

    @Override
    public String trace() {
        return observer.trace();
    }

    @Override
    public String traceId() {
        return observer.traceId();
    }

    @Override
    public <T extends @Nullable Object> T observe(Kind kind, String name, List<StoredEvent> events, Callable<T> call)
            throws Exception {
        if (kind == Kind.LISTENER) { // it counts no attempts, and its events just come again
            return observer.observe(kind, name, events, () -> decorators.call(call));
        }
        threads.add(Thread.currentThread());
        try {
            return observer.observe(kind, name, events, () -> decorators.call(call));
        } finally {
            threads.remove(Thread.currentThread());
        }
    }

    /** Waits until all have ended. Those that take longer are interrupted, while kay can still commit that. */
    void end(Duration timeout) {
        threads.remove(Thread.currentThread()); // a job may close the application
        await(timeout);
        threads.forEach(Thread::interrupt);
        await(AFTER_INTERRUPT);
    }

    private void await(Duration timeout) {
        long begun = System.nanoTime();
        while (!threads.isEmpty() && System.nanoTime() - begun < Durations.nanos(timeout)
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
