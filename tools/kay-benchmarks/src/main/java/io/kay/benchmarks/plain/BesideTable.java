package io.kay.benchmarks.plain;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.benchmarks.harness.Case;
import io.kay.benchmarks.harness.Metric;
import io.kay.benchmarks.harness.Outcome;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Side;
import io.kay.benchmarks.harness.Table;
import io.kay.benchmarks.kay.Kay;

/** Calls to one type while the only worker runs a broadcast of several seconds to another. */
public final class BesideTable {

    private static final long PERIOD_NANOS = 500_000;
    private static final int TEXT_CHARS = 2_000;
    private static final Metric P50 = new Metric("p50 ms", false);
    private static final Metric P999 = new Metric("p99.9 ms", false);
    private static final Metric BROADCAST = new Metric("broadcast ms", false);

    /** An instance with a long text. */
    @ActorType
    public static class Document {

        private String text = "";
        private int vowels;

        /** Creates it. */
        @Spawn
        public void write(String first) {
            text = first;
        }

        /** Reads all of the text. */
        public void analyse() {
            vowels = (int) text.chars().filter(letter -> "aeiou".indexOf(letter) >= 0).count();
        }

        /** {@return what the last analysis has counted} */
        public long vowels() {
            return vowels;
        }
    }

    private BesideTable() {}

    public static Table table() {
        return new Table("beside", "Calls to another type beside a long broadcast, on one worker", List.of("-Xmx512m"),
                List.of(P50, P999, BROADCAST), List.of(new Case("1 GB of texts", new Scale(500_000, 1, 1, 1),
                        List.of(new Side("kay", BesideTable::measure)))));
    }

    private static Outcome measure(Scale scale) {
        try (ActorSystem system = Kay.builder(Document.class, Mover.class).workers(1).start()) {
            Actors<Document> documents = system.actors(Document.class);
            Actors<Mover> movers = system.actors(Mover.class);
            String text = "lorem ipsu".repeat(TEXT_CHARS / 10);
            for (int i = 0; i < scale.count(); i++) {
                var _ = documents.spawn(documents.birth(document -> document.write(text)));
            }
            var vowels = documents.question(Document::vowels);
            var _ = system.collect(documents.all(), vowels, Collectors.counting()).join();
            Id<Mover> mover = movers.create(it -> it.born(0));
            for (int i = 0; i < scale.count() / 10; i++) {
                var _ = movers.of(mover).position();
            }

            long begin = System.nanoTime();
            long[] delays = callUntil(documents.step(Document::analyse), () -> {
                var _ = movers.of(mover).position();
            });
            double millis = (System.nanoTime() - begin) / 1e6;
            Arrays.sort(delays);
            return new Outcome(
                    Map.of(P50.name(), delays[delays.length / 2] / 1e6, P999.name(),
                            delays[(int) (delays.length * 0.999)] / 1e6, BROADCAST.name(), millis),
                    system.collect(documents.all(), vowels, Collectors.summingLong(count -> count)).join());
        }
    }

    /** A call is due in each period. One that waits delays those after it, so each that was due meanwhile counts too. */
    private static long[] callUntil(CompletableFuture<Void> broadcast, Runnable call) {
        LongStream.Builder delays = LongStream.builder();
        long due = System.nanoTime();
        do {
            LockSupport.parkNanos(due - System.nanoTime());
            call.run();
            long answered = System.nanoTime();
            do {
                delays.add(Math.max(0, answered - due));
                due += PERIOD_NANOS;
            } while (due - answered < 0);
        } while (!broadcast.isDone());
        broadcast.join();
        return delays.build().toArray();
    }
}
