package io.kay.stored;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.KeyAddress;
import io.kay.Panic;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.storage.file.Copies;
import io.kay.parking.ParkedMessage;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.MachineClock;
import io.kay.simulation.Simulation;
import io.kay.stored.Failing.Diary;
import io.kay.stored.Failing.Till;
import io.kay.stored.Failing.Visitor;

/**
 * What failed handlers and outages leave in snapshot format 5, in its commits and in journal format 5. The instances named
 * {@code early} are in the snapshot, those named {@code late} only in commits.
 */
class StoredFailuresTest {

    private static final List<String> NAMES = List.of("early", "late");

    @TempDir private Path directory;

    /** Writes {@code failures} into a directory. No system takes a last snapshot. */
    public static void main(String[] args) {
        writeFailures(Path.of(args[0], "failures"));
    }

    /** A system that takes its simulated clock for a real one, so a skip of that clock is an outage. */
    private static final class Run implements AutoCloseable {

        final Simulation simulation = Simulation.inOrder();
        final Engine system;

        Run(ActorSystemBuilder builder, Path directory, int second) {
            Failing.FIXED.set(false);
            MachineClock clock = new MachineClock(simulation);
            freeze(second);
            system = clock.drive(builder.name("stored").actorType(Visitor.class))
                    .partitions(1)
                    .chunkBytes(4096)
                    .snapshots(SnapshotSettings.in(directory).keep(1).onShutdown(false))
                    .start();
            pass(ZERO);
        }

        void freeze(int seconds) {
            ClockProbe.skip(simulation, ofSeconds(seconds));
        }

        void pass(Duration time) {
            long end = simulation.time() + time.toNanos();
            do {
                for (int steps = 0; simulation.step(); steps++) {
                    assertThat(steps).as("steps without rest").isLessThan(10_000);
                }
            } while (simulation.moveToTimer(end));
        }

        <T> CompletableFuture<T> done(CompletableFuture<T> future) {
            pass(ZERO);
            assertThat(future).isDone();
            return future;
        }

        /** Leaves a visitor whose idle time is over, and a grace period of 100 seconds. Takes 400 seconds. */
        void outliveIdleTime() {
            system.spawn(new Visitor.Enter());
            pass(ofSeconds(300));
            freeze(100);
            pass(ZERO);
        }

        void assertVisitorsAfter(int seconds, long visitors) {
            pass(ofSeconds(seconds));
            assertThat(system.actors(Visitor.class).count()).isEqualTo(visitors);
        }

        @Override
        public void close() {
            system.close();
        }
    }

    private static ActorSystemBuilder withCommits() {
        return new ActorSystemBuilder().actorType(Till.class).actorType(Diary.class).commits(true);
    }

    private static KeyAddress<Till> till(String name) {
        return new KeyAddress<>(Till.class, name);
    }

    private static KeyAddress<Diary> diary(String name) {
        return new KeyAddress<>(Diary.class, name);
    }

    private static void writeFailures(Path to) {
        try (Run run = new Run(withCommits(), to, 0)) {
            run.outliveIdleTime();
            fail(run, "early");
            run.pass(ofSeconds(12));
            run.done(run.system.snapshot()).join();
            run.freeze(30);
            fail(run, "late");
            run.pass(ofSeconds(2));
        }
    }

    private static void fail(Run run, String name) {
        run.system.send(new Till.Open(name), new Till.Credit(name.length()));
        var _ = run.done(run.system.ask(till(name), new Till.Pay("pay", 3)));
        var _ = run.done(run.system.ask(till(name), new Till.Order("order")));
        run.done(run.system.findOrSpawn(new Diary.Begin(name))).join();
        run.system.send(diary(name), new Diary.Write("first", true));
        run.system.send(diary(name), new Diary.Write("second", false));
    }

    @Test
    void theStoredSnapshotAndItsCommitsOpen() {
        Copies.copy(Stored.ROOT.resolve("failures/format-5"), directory);

        checkFailures();
    }

    @Test
    void thoseOfThisBuildOpen() {
        writeFailures(directory);

        checkFailures();
    }

    private void checkFailures() {
        try (Run run = new Run(withCommits(), directory, 444)) {
            Engine system = run.system;
            assertThat(system.restoreReport()).anyMatch(line -> line.contains("commits after the snapshot"));
            List<ParkedMessage> parked = run.done(system.parked().list(10)).join();
            assertThat(parked).allMatch(message -> message.causeMessage().equals("on purpose"))
                    .extracting(message -> message.is(Till.Credit.class) ? message.message().orElseThrow()
                            : message.message().orElseThrow().getClass(), ParkedMessage::attempts)
                    .containsExactly(tuple(new Till.Credit(5), 3), tuple(Till.Deliver.class, 3),
                            tuple(new Till.Credit(4), 2), tuple(Till.Deliver.class, 2));
            assertThat(system.panics()).extracting(Panic::type).containsExactly("Diary", "Diary");
            for (String name : NAMES) {
                assertThat(run.done(system.ask(till(name), new Till.Order("order"))).exceptionNow())
                        .isInstanceOfSatisfying(HandlerFailedException.class,
                                failure -> assertThat(failure.mayTakeEffect()).isTrue());
                assertThat(run.done(system.ask(diary(name), new Diary.Read())).exceptionNow())
                        .isInstanceOf(PanickedException.class);
            }

            Failing.FIXED.set(true);
            assertThat(run.done(system.parked().retry(_ -> true))).isCompletedWithValue(4L);
            assertThat(run.done(system.resume(_ -> true, ResumeAction.RETRY_MESSAGE))).isCompletedWithValue(2L);

            for (String name : NAMES) {
                assertThat(run.done(system.ask(till(name), new Till.Pay("pay", 3))).exceptionNow())
                        .isInstanceOfSatisfying(RefusedException.class,
                                refused -> assertThat(refused.reason()).isEqualTo(new Till.TooLittle(3)));
                assertThat(run.done(system.ask(till(name), new Till.Pay("anew", 3))))
                        .isCompletedWithValue(name.length() - 3L);
                assertThat(run.done(system.ask(till(name), new Till.Order("order"))))
                        .isCompletedWithValue("delivered to " + name);
                assertThat(run.done(system.ask(diary(name), new Diary.Read())))
                        .isCompletedWithValue(name + " first second");
            }
            run.assertVisitorsAfter(113, 1); // the snapshot alone has a grace period of 88 seconds
            run.assertVisitorsAfter(8, 0);
        }
    }

    @Test
    void theStoredJournalKeepsAnInstanceForTheGracePeriodOfItsTick() {
        Copies.copy(Stored.ROOT.resolve("outage/journal-format-5"), directory);

        try (Run run = new Run(new ActorSystemBuilder().failurePolicy(FailurePolicy.PANIC), directory, 400)) {
            run.assertVisitorsAfter(98, 1);
            run.assertVisitorsAfter(4, 0);
        }
    }
}
