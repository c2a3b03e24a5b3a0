package io.kay.benchmarks.viewers;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.benchmarks.harness.CpuTime;
import io.kay.benchmarks.harness.ResidentJvm;
import io.kay.benchmarks.kay.Kay;
import io.kay.query.Query;
import io.kay.reactive.ReactiveActorSystem;

/** A process in which trips keep changing, while viewers watch the newest 20 of them. */
public final class Viewers {

    static final Duration PERIOD = Duration.ofMillis(100);
    /** A change follows each pause, so each look finds one. */
    static final Duration PAUSE = Duration.ofMillis(10);

    enum Command {
        /** Takes the number of trips. */
        START,
        /** Takes the number of viewers and the milliseconds, and answers the CPU nanoseconds for each second. */
        RUN,
        /** Answers how many results the last run has delivered in each second. */
        RESULTS
    }

    private static @Nullable Viewers started;

    private final Actors<Trip> trips;
    private final ReactiveActorSystem reactive;
    private final int count;
    private final LongAdder results = new LongAdder();
    private long updates;
    private long resultsPerSecond;

    private Viewers(int count) {
        ActorSystem system = Kay.builder(Trip.class).start();
        this.trips = system.actors(Trip.class);
        this.reactive = new ReactiveActorSystem(system);
        this.count = count;
        while (updates < count) {
            change();
        }
    }

    public static void main(String[] arguments) {
        ResidentJvm.serve(words -> switch (Command.valueOf(words[0])) {
            case START -> {
                started = new Viewers(Integer.parseInt(words[1]));
                yield 0;
            }
            case RUN -> Objects.requireNonNull(started).run(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
            case RESULTS -> Objects.requireNonNull(started).resultsPerSecond;
        });
    }

    private void change() {
        long update = ++updates;
        String place = "Stop " + update % 100;
        trips.send((int) (update % count), trip -> trip.update(update, place));
    }

    /** The coming and going of the viewers is not measured. */
    private long run(int viewers, int millis) throws InterruptedException {
        AtomicLongArray newest = new AtomicLongArray(viewers);
        Disposable.Composite subscriptions = Disposables.composite();
        for (int viewer = 0; viewer < viewers; viewer++) {
            subscriptions.add(watch(newest, viewer));
        }
        awaitLastChange(newest);
        results.reset();
        long cpu = cpuNanos();
        long start = System.nanoTime();
        while (System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(millis)) {
            change();
            Thread.sleep(PAUSE);
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        long used = cpuNanos() - cpu;
        resultsPerSecond = Math.round(results.sum() / seconds);
        awaitLastChange(newest);
        subscriptions.dispose();
        return Math.round(used / seconds);
    }

    /** Each viewer builds its own query, as each request would. */
    private Disposable watch(AtomicLongArray newest, int viewer) {
        Query<Trip> query = Query.from(trips).orderBy(Trip__Fields.UPDATED.descending()).limit(20);
        return reactive.watchQuery(query, PERIOD).list(Trip.Line.class).subscribe((List<Trip.Line> lines) -> {
            newest.lazySet(viewer, lines.getFirst().updated());
            results.increment();
        }, failure -> failure.printStackTrace(System.err));
    }

    private void awaitLastChange(AtomicLongArray newest) throws InterruptedException {
        long start = System.nanoTime();
        while (IntStream.range(0, newest.length()).anyMatch(viewer -> newest.get(viewer) != updates)) {
            if (System.nanoTime() - start > Kay.PATIENCE.toNanos()) {
                throw new IllegalStateException("A viewer has missed the last change");
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Without the JIT compilers. */
    private static long cpuNanos() {
        return CpuTime.nanos() - CpuTime.ofCompilers(ProcessHandle.current().pid());
    }
}
