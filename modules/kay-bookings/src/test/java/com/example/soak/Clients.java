package com.example.soak;

import static io.kay.fixtures.Pod.EVENTUALLY;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;

/** Threads that send requests all the time, and repeat each through any pod until it is answered. */
final class Clients implements AutoCloseable {

    /** If an attempt has failed, that one may take effect at any later time, as when a frozen pod wakes. */
    record Reply<T>(T value, boolean repeated) {}

    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private final Pods pods;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> running = new ArrayList<>();
    private final AtomicLong repeated = new AtomicLong();
    private volatile boolean finishing;

    Clients(Pods pods) {
        this.pods = pods;
    }

    /** Adds a client. */
    void add(Duration pause, Runnable visit) {
        running.add(threads.submit(() -> {
            while (!finishing) {
                visit.run();
                LockSupport.parkNanos(pause.toNanos());
            }
        }));
    }

    <T> Reply<T> send(Class<T> answer, String path) {
        AtomicInteger attempts = new AtomicInteger();
        T value = EVENTUALLY.alias(path).until(() -> {
            if (attempts.incrementAndGet() == 2) {
                repeated.incrementAndGet();
            }
            return pods.call(answer, path, TIMEOUT);
        }, _ -> true);
        return new Reply<>(value, attempts.get() > 1);
    }

    <T> T get(Class<T> answer, String path) {
        return send(answer, path).value();
    }

    /** The requests whose first attempt has failed. */
    long repeated() {
        return repeated.get();
    }

    /** Fails at once if a client has found a fault. */
    void await(String what, Callable<Boolean> condition) {
        EVENTUALLY.alias(what).until(() -> {
            for (Future<?> client : running) {
                if (client.state() == Future.State.FAILED) {
                    throw new AssertionError("A client has failed", client.exceptionNow());
                }
            }
            return condition.call();
        });
    }

    /** Lets each client end its visit. */
    void finish() {
        finishing = true;
        await("the end of the clients",
                () -> running.stream().allMatch(client -> client.state() == Future.State.SUCCESS));
    }

    @Override
    public void close() {
        finishing = true;
        threads.shutdownNow();
    }
}
