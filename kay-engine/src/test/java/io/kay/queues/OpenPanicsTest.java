package io.kay.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Fate;
import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.engine.KeptPanics;
import io.kay.failure.FailurePolicy;
import io.kay.queues.Courier.Carry;
import io.kay.queues.Courier.Hire;
import io.kay.queues.Courier.Rush;

/** A panic that was committed stays open until somebody resumes it. */
class OpenPanicsTest {

    @TempDir private Path directory;
    private Station station;
    private Id<Courier> courier;

    @BeforeEach
    void start() {
        station = new Station(directory.resolve("first"),
                builder -> builder.turnMessages(10).failurePolicy(FailurePolicy.PANIC));
        courier = station.system.spawn(new Hire(0));
        station.settle();
    }

    @AfterEach
    void stop() {
        station.close();
    }

    /** Message 4 panics after it has sent 5, as earlier releases have stored it. The essential 9 is handled afterwards. */
    private Panic panic() {
        KeptPanics.in(station.system);
        Id<Courier> self = courier;
        station.script = (_, number, world) -> {
            if (number == 4) {
                world.send(self, new Carry(5));
                throw new IllegalStateException("planned", new ArithmeticException("deeper"));
            }
            return Fate.LIVE;
        };
        station.system.send(courier, new Rush(8));
        station.system.sendAll(List.of(1, 2, 3, 4), _ -> courier, Carry::new);
        station.settle();
        station.commit();
        station.system.send(courier, new Rush(9));
        station.settle();
        station.script = (_, _, _) -> Fate.LIVE;
        return station.system.panics().getFirst();
    }

    private void assertOpen(Panic before, Object message) {
        station.settle();
        assertThat(station.system.panics()).hasSize(1);
        Panic panic = station.system.panics().getFirst();
        assertThat(panic).usingRecursiveComparison().ignoringFields("cause", "message").isEqualTo(before);
        assertThat(panic.message()).isEqualTo(message);
        assertThat(panic.cause()).hasMessage("java.lang.IllegalStateException: planned")
                .hasRootCauseMessage("java.lang.ArithmeticException: deeper");
        assertThat(panic.cause().getStackTrace()[0].getLineNumber())
                .isEqualTo(before.cause().getStackTrace()[0].getLineNumber());
        assertThat(station.state(courier)).containsEntry("carried", List.of(2, 3, 4)).containsEntry("note", "rush 9");
        assertThat(station.handled).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void stateEvidenceAndPauseSurviveTwoCrashes(PanicScope scope) {
        station.settings = builder -> builder.failurePolicy(FailurePolicy.PANIC).panicScope(scope);
        station.crash();
        Panic panic = panic();
        for (int i = 0; i < 2; i++) {
            station.crash();
            assertOpen(panic, new Carry(4));
        }

        station.system.resume(panic.number(), ResumeAction.SKIP_MESSAGE).join();
        station.crash();
        station.settle();

        assertThat(station.system.panics()).isEmpty();
        assertThat(station.state(courier)).containsEntry("carried", List.of(3, 4, 5));
    }

    @Test
    void aNewVersionRetriesFromTheConvertedEarlierState() {
        Panic panic = panic();
        station.version = Courier.Senior.class;
        for (int i = 0; i < 2; i++) {
            station.crash();
            assertOpen(panic, new Courier.Senior.Haul(4));
        }

        station.system.resume(panic.number(), ResumeAction.RETRY_MESSAGE).join();
        station.settle();

        assertThat(station.state(courier))
                .isEqualTo(Map.of("last", 345L, "carried", List.of(1, 2, 3, 4, 5), "note", "rush 8"));
    }

    @Test
    void itStaysOpenWithoutCommitsAndASnapshotKeepsItsResolution() {
        Panic panic = panic();
        station.settings = builder -> builder.commits(false);
        station.crash();
        assertOpen(panic, new Carry(4));
        station.system.snapshot().join();
        station.crash();
        assertOpen(panic, new Carry(4));

        station.system.resume(panic.number(), ResumeAction.RETRY_MESSAGE).join();
        station.settle();
        assertThat(station.handled).containsExactly(4, 5);
        station.system.snapshot().join();
        station.crash();
        assertThat(station.system.panics()).isEmpty();
    }

    @Test
    void onceItsMessageIsDiscardedItCannotBeRetried() {
        Panic panic = panic();
        station.commit();
        Path files = station.copy();
        station.version = Courier.Senior.class;
        station.settings = builder -> builder.snapshots(SnapshotSettings.in(files).discardMessages(Set.of("Carry")));
        station.restart(files);

        assertOpen(panic, Carry.class.getName());
        assertThatThrownBy(() -> station.system.resume(panic.number(), ResumeAction.RETRY_MESSAGE).join())
                .hasMessageContaining("cannot be repeated");
    }

    @Test
    void anAlarmIsRetriedBeforeTheMessagesBehindIt() {
        station.script = (_, _, _) -> {
            throw new IllegalStateException("planned");
        };
        station.system.send(courier, new Courier.Remind());
        station.settle();
        while (station.system.panics().isEmpty() && station.simulation.moveToTimer(Duration.ofHours(1).toNanos())) {
            station.settle();
        }
        station.system.send(courier, new Carry(1));
        station.system.send(courier, new Rush(2)); // a second panic, which keeps the retry waiting
        station.settle();
        station.script = (_, _, _) -> Fate.LIVE;
        station.crash();

        station.system.resume(1, ResumeAction.RETRY_MESSAGE).join();
        station.crash();
        station.system.resume(2, ResumeAction.SKIP_MESSAGE).join();
        station.settle();

        assertThat(station.handled).containsExactly(0, 1);
    }
}
