package io.kay.internal.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

class ReadOnlyHandlersTest {

    @TempDir private Path directory;

    private Engine start(boolean commits) {
        return new ActorSystemBuilder().actorType(Exhibit.class)
                .actorType(Visitor.class)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(directory).onShutdown(!commits))
                .chunkBytes(16 << 10) // a snapshot reuses only chunks of the full size
                .commits(commits)
                .start();
    }

    private static List<String> described(Engine system) {
        return system.collect(system.all(Exhibit.class), new Exhibit.Describe(), Collectors.toList()).join();
    }

    @Test
    void aSnapshotAfterReadsWritesNoRows() {
        try (Engine system = start(false)) {
            List<Id<Exhibit>> ids = IntStream.range(0, 5_000).mapToObj(_ -> system.spawn(new Exhibit.Put())).toList();
            long rows = (long) described(system).size() * ActorTypeDefinitions.of(Exhibit.class).layout().stride();
            assertThat(system.snapshot().join().written()).isGreaterThan(rows);

            system.send(system.all(Exhibit.class), new Exhibit.Glance());
            system.sendAll(ids, id -> id, _ -> new Exhibit.Glance());
            system.ask(ids.getFirst(), new Exhibit.Describe()).join();
            system.send(ids.getLast(), new Exhibit.Glance());
            system.askNext(system.all(Exhibit.class), new Exhibit.Describe(), AnswerPage.START, 100).join();
            described(system);

            assertThat(system.snapshot().join().written()).isLessThan(rows / 10);
        }
    }

    @Slow
    @ParameterizedTest(name = "commits: {0}")
    @ValueSource(booleans = {false, true})
    void aWriteThatTheProcessorDidNotSeeIsStored(boolean commits) {
        List<String> expected;
        try (Engine system = start(commits)) {
            IntStream.range(0, 100).forEach(_ -> system.spawn(new Exhibit.Put()));
            expected = described(system);
        }
        for (int write = 0; write < 2 * Exhibit.KINDS_OF_WRITES; write++) {
            try (Engine system = start(commits)) {
                assertThat(described(system)).as("before write %d", write).isEqualTo(expected);
                system.snapshot().join();
                Question<Exhibit, Integer> tamper =
                        write % 2 == 0 ? new Exhibit.Tamper(write / 2) : new Exhibit.TamperStaged(write / 2);
                system.collect(system.all(Exhibit.class), tamper, Collectors.counting()).join();
                assertThat(described(system)).doesNotContainAnyElementsOf(expected);
                expected = described(system);
            }
        }
        try (Engine system = start(commits)) {
            assertThat(described(system)).isEqualTo(expected);
        }
    }

    @Test
    void theIdleTimeThatAReadRenewsIsStored() {
        try (Engine system = start(false)) {
            List<Id<Visitor>> ids = IntStream.range(0, 5_000).mapToObj(_ -> system.spawn(new Visitor.Come())).toList();
            system.ask(ids.getLast(), new Visitor.Look()).join();
            system.snapshot().join();

            system.sendAll(ids, id -> id, _ -> new Visitor.Stay());
            system.ask(ids.getLast(), new Visitor.Look()).join();

            assertThat(system.snapshot().join().written()).isGreaterThan(2L * Long.BYTES * ids.size());
        }
    }

    @ActorType(partitions = 1)
    @ExpireWhenIdle("90d")
    abstract static class Visitor implements Actor<Visitor> {

        record Come() implements Spawning<Visitor> {}

        record Stay() implements Message<Visitor> {}

        record Look() implements Question<Visitor, Boolean> {}

        @Spawn
        void come(Come come) {}

        @Receive
        void stay(Stay stay) {}

        @Receive
        boolean look(Look look) {
            return true;
        }
    }
}
