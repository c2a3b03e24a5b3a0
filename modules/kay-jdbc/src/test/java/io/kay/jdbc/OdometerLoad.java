package io.kay.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.KayException;
import io.kay.NoSuchInstanceException;
import io.kay.internal.guard.Interrupts;
import io.kay.jdbc.Logbook.Call;
import io.kay.query.Query;
import io.kay.transaction.Transactions;

/**
 * The readers and writers of one system. Each looks into the {@link Logbook} before its call, and must get at least what it
 * has found there. Most have only one odometer, so that a domain which does not answer leaves the others under load.
 */
final class OdometerLoad implements AutoCloseable {

    /** The odometers with lower numbers are advanced one by one. */
    static final int SINGLES = 8;

    /** These are advanced only all together, by a transaction. */
    private static final List<Integer> CONVOY = IntStream.range(SINGLES, Logbook.REGULARS).boxed().toList();
    // The longest pauses between two calls of a thread. They leave a small machine time for its takeovers.
    private static final Duration SHORT_PAUSE = Duration.ofMillis(40);
    private static final Duration LONG_PAUSE = Duration.ofMillis(200);

    private final String process;
    private final Logbook logbook;
    private final Actors<Odometer> odometers;
    private final Transactions transactions;
    private final List<Thread> threads = new ArrayList<>();
    /** Each open write holds the read lock, so the write lock waits for all of them. */
    private final ReadWriteLock writes = new ReentrantReadWriteLock();

    // Volatile: written by the threads of commands, read by those of the load.
    private volatile boolean writing = true;
    private volatile boolean closed;

    record Reading(long miles) {}

    OdometerLoad(String process, ActorSystem system, Logbook logbook) {
        this.process = process;
        this.logbook = logbook;
        this.odometers = system.actors(Odometer.class);
        this.transactions = Transactions.of(system);
    }

    void start() {
        for (int number : IntStream.range(0, SINGLES).toArray()) {
            repeat(LONG_PAUSE, () -> write(() -> advance(number)));
            repeat(SHORT_PAUSE, () -> read(number));
        }
        repeat(LONG_PAUSE, () -> write(this::advanceConvoy));
        repeat(LONG_PAUSE, () -> write(this::advanceNewOne));
        repeat(SHORT_PAUSE, this::readConvoy);
        repeat(SHORT_PAUSE, this::readNewest);
        repeat(SHORT_PAUSE, this::countAll);
    }

    void readWithoutPause() {
        repeat(Duration.ZERO, () -> read(ThreadLocalRandom.current().nextInt(SINGLES)));
    }

    /** Returns when no write of this load is open. */
    void restWriters() {
        writes.writeLock().lock();
        try {
            writing = false;
        } finally {
            writes.writeLock().unlock();
        }
    }

    void resumeWriters() {
        writing = true;
    }

    private void write(Runnable call) {
        writes.readLock().lock();
        try {
            if (writing) {
                call.run();
            }
        } finally {
            writes.readLock().unlock();
        }
    }

    private void advance(int number) {
        check(Call.WRITE, number, 1, () -> odometers.of(number).advance());
    }

    private void read(int number) {
        switch (ThreadLocalRandom.current().nextInt(4)) {
            case 0 -> check(Call.READ, number, 0, () -> odometers.of(number).miles());
            case 1 -> check(Call.READ, number, 0, () -> milesIfExisting(number));
            case 2 -> check(Call.QUERY, number, 0, () -> query(number));
            default -> check(Call.READING_TRANSACTION, number, 0,
                    () -> transactions.read(() -> milesIfExisting(number)));
        }
    }

    private long milesIfExisting(int number) {
        try {
            return odometers.existing(number).miles();
        } catch (NoSuchInstanceException _) {
            return 0;
        }
    }

    private long query(int number) {
        List<Reading> found = Query.from(odometers).withKeys(List.of(number)).list(Reading.class).join();
        return found.isEmpty() ? 0 : found.getFirst().miles();
    }

    private void advanceConvoy() {
        checkConvoy(Call.WRITING_TRANSACTION, 1,
                () -> transactions.get(() -> CONVOY.stream().map(number -> odometers.of(number).advance()).toList()));
    }

    private void readConvoy() {
        checkConvoy(Call.READING_TRANSACTION, 0,
                () -> transactions.read(() -> CONVOY.stream().map(this::milesIfExisting).toList()));
    }

    private void advanceNewOne() {
        int number = logbook.drawNumber();
        long miles = odometers.of(number).advance();
        if (miles != 1) {
            logbook.noteViolation(process + ": the first use of odometer " + number + " gave " + miles);
        }
        logbook.noteNewest(number);
        logbook.count(Call.FIRST_USE);
    }

    private void readNewest() {
        int number = logbook.newest();
        if (number != 0) {
            require(Call.READ, "the new odometer " + number, 1, milesIfExisting(number));
        }
    }

    private void countAll() {
        long least = logbook.answered(Call.FIRST_USE);
        long count = Query.from(odometers).count().join();
        require(Call.QUERY, "the count of odometers", least, count);
    }

    private void checkConvoy(Call call, int step, Supplier<List<Long>> transaction) {
        check(call, CONVOY.getFirst(), step, () -> {
            List<Long> miles = transaction.get();
            if (miles.stream().distinct().count() != 1) {
                logbook.noteViolation(process + ": a " + call + " saw a part of another in " + miles);
            }
            return miles.getFirst();
        });
    }

    /** @param step how far the call itself advances the odometer */
    private void check(Call call, int number, int step, LongSupplier answer) {
        long least = logbook.miles(number) + step;
        long miles = answer.getAsLong();
        logbook.noteMiles(number, miles);
        require(call, "odometer " + number, least, miles);
    }

    private void require(Call call, String subject, long least, long answer) {
        if (answer < least) {
            logbook.noteViolation("%s: a %s of %s gave %d, but earlier answers call for at least %d".formatted(process,
                    call, subject, answer, least));
        }
        logbook.count(call);
    }

    private void repeat(Duration longestPause, Runnable call) {
        threads.add(Thread.ofPlatform().daemon().start(() -> {
            while (!closed) {
                attempt(call);
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(longestPause.toNanos() + 1));
            }
        }));
    }

    private void attempt(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | AssertionError e) {
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            if (cause instanceof KayException || cause instanceof TimeoutException) {
                logbook.noteFailure(process + ": " + cause);
            } else {
                logbook.noteViolation(process + ": " + cause);
            }
            LockSupport.parkNanos(SHORT_PAUSE.toNanos());
        }
    }

    /** Waits for the open calls. */
    @Override
    public void close() {
        closed = true;
        threads.forEach(Interrupts::join);
    }
}
