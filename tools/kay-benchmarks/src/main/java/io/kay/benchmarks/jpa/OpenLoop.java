package io.kay.benchmarks.jpa;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Measures latency at a fixed rate. A delay counts from when its request was due, so it includes the wait for a free
 * connection, and a stall of the service shows in all requests that it holds up.
 */
final class OpenLoop {

    private static final long SECOND = 1_000_000_000;
    private static final int MOST_SECONDS = 7_200;

    /** In nanoseconds, with those of failed requests. */
    final Histogram delays = new ConcurrentHistogram(3);

    final long rate;
    private final AtomicLongArray worstOfSecond = new AtomicLongArray(MOST_SECONDS);
    private final AtomicLong tickets = new AtomicLong();
    private final int port;
    private final Requests requests;
    /** Volatile: lowered by the thread that watches, read by the clients. */
    private volatile int seconds = MOST_SECONDS;

    /** Is asked at the beginning of each second. */
    @FunctionalInterface
    interface Watcher {
        boolean continues(int second) throws IOException;
    }

    OpenLoop(int port, Requests requests, long rate) {
        this.port = port;
        this.requests = requests;
        this.rate = rate;
    }

    /** Returns the number of errors. Each connection has a thread, because a selector cannot wait for less than a millisecond. */
    long run(Mix mix, int connections, Watcher watcher) throws IOException, InterruptedException, ExecutionException {
        long start = System.nanoTime() + SECOND / 2; // the threads start and connect until then
        try (ExecutorService threads = Executors.newFixedThreadPool(connections)) {
            List<Future<Long>> clients = new ArrayList<>();
            for (int i = 0; i < connections; i++) {
                clients.add(threads.submit(() -> call(mix, start)));
            }
            int second = 0;
            try {
                while (second < MOST_SECONDS && watcher.continues(second)) {
                    awaitTime(start + ++second * SECOND);
                }
            } finally {
                seconds = second;
            }
            long errors = 0;
            for (Future<Long> client : clients) {
                errors += client.get();
            }
            return errors;
        }
    }

    private static void awaitTime(long due) {
        while (due - System.nanoTime() > 0) {
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    int seconds() {
        return seconds;
    }

    /** The longest delay of the requests that were due in a second, in nanoseconds. */
    long worstOf(int second) {
        return worstOfSecond.get(second);
    }

    /** Returns the number of failed requests. */
    private long call(Mix mix, long start) throws IOException {
        long failed = 0;
        Connection connection = new Connection(port);
        try {
            for (long ticket = tickets.getAndIncrement(); ticket < rate * seconds; ticket = tickets.getAndIncrement()) {
                long due = start + ticket * SECOND / rate;
                awaitTime(due);
                try {
                    connection.send(requests.next(mix));
                    while (!connection.receive()) {
                        // The next read waits for the rest.
                    }
                } catch (IOException e) {
                    if (failed++ == 0) {
                        System.err.println(e.getMessage());
                    }
                    connection.close();
                    connection = new Connection(port);
                }
                long delay = System.nanoTime() - due;
                delays.recordValue(delay);
                worstOfSecond.accumulateAndGet((int) (ticket / rate), delay, Math::max);
            }
        } finally {
            connection.close();
        }
        return failed;
    }

    /** Names the seconds in which the slowest requests were due. A stall of several seconds is named once. */
    String worstSeconds() {
        List<Integer> peaks = new ArrayList<>();
        IntStream.range(0, seconds)
                .boxed()
                .sorted(Comparator.<Integer>comparingLong(worstOfSecond::get).reversed())
                .forEachOrdered(second -> {
                    if (peaks.size() < 8 && peaks.stream().allMatch(peak -> Math.abs(peak - second) > 10)) {
                        peaks.add(second);
                    }
                });
        return peaks.stream()
                .map(second -> String.format(Locale.ROOT, "%d (%,.0f ms)", second, worstOfSecond.get(second) / 1e6))
                .collect(Collectors.joining(", "));
    }
}
