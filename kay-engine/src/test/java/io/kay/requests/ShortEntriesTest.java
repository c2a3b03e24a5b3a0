package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RequestConflictException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** Requests of one kind share a form in their instance's table. */
class ShortEntriesTest {

    private static final Path STORED = Path.of("src/test/resources/stored/requests/format-6");
    private static final int REQUESTS = 10;

    @TempDir private Path directory;

    @ActorType(name = "Purse", partitions = 1)
    abstract static class Purse implements Actor<Purse> {

        record Open(@Key int number) implements KeyedSpawning<Purse> {}

        record Add(@RequestId UUID id, int cents) implements Question<Purse, Integer> {}

        record Pay(@RequestId UUID id) implements Question<Purse, Long> {}

        record Close() implements Message<Purse> {}

        @Key
        abstract int number();

        abstract int cents();

        abstract void cents(int value);

        @Spawn
        void open(Open open) {}

        @Receive
        int add(Add add) {
            cents(cents() + add.cents());
            return cents();
        }

        @Receive
        long pay(Pay pay) {
            return cents();
        }

        @Receive
        Fate close(Close close) {
            return Fate.DIE;
        }
    }

    @ActorType(name = "Purse", partitions = 1)
    abstract static class WidePurse implements Actor<WidePurse> {

        record Open(@Key int number) implements KeyedSpawning<WidePurse> {}

        @Formerly("io.kay.requests.ShortEntriesTest.Purse.Add")
        record Add(@RequestId UUID id, int cents) implements Question<WidePurse, Long> {}

        @Key
        abstract int number();

        abstract int cents();

        abstract void cents(int value);

        @Spawn
        void open(Open open) {}

        @Receive
        long add(Add add) {
            return -1;
        }
    }

    private ActorTestKit start(Class<?> version) {
        return ActorTestKit.of(version)
                .settings(builder -> builder.snapshots(SnapshotSettings.in(directory)))
                .inOrder();
    }

    private static void addAll(ActorTestKit kay) {
        for (int i = 0; i < 2 * REQUESTS; i++) {
            assertThat(kay.ask(new Purse.Open(i % 2), new Purse.Add(new UUID(1, i), 1))).isEqualTo(i / 2 + 1);
        }
    }

    /** This is how the stored snapshot was made. */
    @Test
    void theyAreRecognizedAlsoAfterADeathUntilTheLastHasExpired() {
        try (ActorTestKit kay = start(Purse.class)) {
            addAll(kay);
            kay.send(new KeyAddress<>(Purse.class, 1), new Purse.Close());
            addAll(kay);
        }
        try (ActorTestKit kay = start(Purse.class)) {
            kay.advance(Duration.ofHours(20));
            Purse.Add late = new Purse.Add(new UUID(2, 0), 1);
            assertThat(kay.ask(new Purse.Open(0), late)).isEqualTo(REQUESTS + 1);
            kay.advance(Duration.ofHours(20));
            assertThat(kay.ask(new Purse.Open(0), late)).isEqualTo(REQUESTS + 1);
            assertThatThrownBy(() -> kay.ask(new Purse.Open(0), new Purse.Add(late.id(), 2)))
                    .isInstanceOf(RequestConflictException.class);
            kay.advance(Duration.ofHours(5));
            assertThat(kay.ask(new Purse.Open(0), late)).isEqualTo(REQUESTS + 2);
        }
    }

    @Test
    void aStoredSnapshotOpensAndItsAnswersAreConverted() throws IOException {
        copy(STORED, directory);
        try (ActorTestKit kay = start(Purse.class)) {
            addAll(kay);
        }
        try (ActorTestKit kay = start(WidePurse.class)) {
            for (int i = 0; i < 2 * REQUESTS; i++) {
                assertThat(kay.ask(new WidePurse.Open(i % 2), new WidePurse.Add(new UUID(1, i), 1)))
                        .isEqualTo(i / 2 + 1);
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    /** The figure in the guide. It includes the unused room in tails and chunks. */
    @Test
    @Slow
    void aUuidWithALongAsItsAnswerTakesAbout64Bytes() {
        int requests = 1_000_000;
        try (Engine system = new ActorSystemBuilder().actorType(Purse.class)
                .workers(1)
                .chunkBytes(64 << 10)
                .askTimeout(Duration.ofMinutes(5))
                .start()) {
            SplittableRandom random = new SplittableRandom(1);
            for (int i = 0; i < requests; i++) {
                system.send(new Purse.Open(random.nextInt(10_000)), new Purse.Pay(new UUID(random.nextLong(), i)));
            }
            system.ask(new Purse.Open(0), new Purse.Pay(new UUID(0, -1))).join();
            assertThat(system.inspector().type("Purse").orElseThrow().counters().storeBytes() / requests).isBetween(44L,
                    66L);
        }
    }
}
