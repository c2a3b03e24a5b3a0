package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.transaction.KeyEntry;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;
import io.kay.transaction.Unique;
import io.kay.value.GeneratedKey;

/** kay chooses keys for threads, transactions and handlers. {@code TicketPodsTests} kills processes meanwhile. */
@Promise(page = "docs/keys.md",
        value = "No key is generated twice, also after an import or a death, and a repeated request gets the same"
                + " one")
class GeneratedKeysTest {

    @ActorType
    static class Ticket {
        private World world;
        @Key @GeneratedKey private Long id;
        private String subject;

        @Spawn
        public void open(String subject) {
            if (subject.isEmpty()) {
                throw new RefusedException("No subject");
            }
            this.subject = subject;
        }

        public List<Long> split(@RequestId String request, int count) {
            List<Long> parts = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                parts.add(world.create(Ticket.class, long.class, part -> part.open(request)));
            }
            return parts;
        }

        public UUID note(String text) { return world.create(Note.class, UUID.class, note -> note.write(text)); }

        public String show() { return id + subject; }

        public Fate close() { return Fate.DIE; }
    }

    @ActorType
    static class Note {
        @Key @GeneratedKey private UUID id;
        @Unique private @Nullable String text;

        public void write(String text) { this.text = text; }

        public UUID id() { return id; }
    }

    @ActorType
    static class Seat {
        @Key @GeneratedKey(from = Integer.MAX_VALUE) private int number;

        @Spawn
        public void open() {}
    }

    private final ActorTestKitBuilder types = ActorTestKit.of(Ticket.class, Note.class, Seat.class);
    @AutoClose private final ActorTestKit kay = types.inOrder();
    private final Actors<Ticket> tickets = kay.actors(Ticket.class);

    private static long open(Actors<Ticket> tickets, String subject) {
        return tickets.create(Long.class, ticket -> ticket.open(subject));
    }

    @Test
    void neitherADeathNorARollbackFreesANumber() {
        assertThat(tickets.of(open(tickets, "a")).show()).isEqualTo("1a");
        tickets.of(1).close();
        assertThatThrownBy(() -> kay.transactions().run(() -> {
            assertThat(tickets.of(open(tickets, "b")).show()).isEqualTo("2b");
            open(tickets, "");
        })).hasMessage("No subject");

        assertThat(open(tickets, "c")).isEqualTo(4);
        assertThat(tickets.count()).isOne();
    }

    @Test
    void aHandlerGetsTheSameKeysInEachRunAndSkipsItsOwn() {
        tickets.of(1).open("imported");

        assertThat(tickets.of(1).split("a", 3)).containsExactly(2L, 3L, 4L).isEqualTo(tickets.of(1).split("a", 3));
        assertThat(kay.transactions().get(() -> tickets.of(2).split("b", 1))).containsExactly(5L);
        assertThat(tickets.count()).isEqualTo(5);
    }

    @Test
    void aRequestHasOneKeyForADayEvenIfItsInstanceDies() {
        assertThatThrownBy(() -> tickets.create(Long.class, "r", ticket -> ticket.open(""))).hasMessage("No subject");
        long key = tickets.create(Long.class, "r", ticket -> ticket.open("a"));
        tickets.of(key).close();
        kay.advance(Duration.ofHours(23));

        assertThat(tickets.create(Long.class, "r", ticket -> ticket.open("a"))).isEqualTo(key);
        assertThatThrownBy(() -> tickets.create(Long.class, "r", ticket -> ticket.open("b")))
                .isInstanceOf(RequestConflictException.class);
        assertThat(tickets.count()).isZero();

        kay.advance(Duration.ofHours(2));
        assertThat(kay.count(KeyEntry.class)).as("only the counter is left").isOne();
        assertThat(tickets.create(Long.class, "r", ticket -> ticket.open("b"))).isGreaterThan(key);
    }

    /** A restart turns each question that waits into a message. */
    @Test
    void aReservationThatNobodyWaitsForSpendsNoNumbers() {
        Id<KeyEntry> counter = kay.findOrSpawn(new KeyEntry.Open(KeyEntry.digestOf("Other", "")));
        assertThat(kay.ask(counter, new KeyEntry.Reserve(1, 10))).containsExactly(1);

        kay.send(counter, new KeyEntry.Reserve(1, 10));

        assertThat(kay.ask(counter, new KeyEntry.Reserve(1, 10))).containsExactly(11);
    }

    @Test
    void aClassWithoutASpawnMethodIsCreatedByAnyCallThatSucceeds() {
        Actors<Note> notes = kay.actors(Note.class);
        UUID first = notes.create(UUID.class, 7L, note -> note.write("a"));
        UUID second = tickets.of(open(tickets, "t")).note("b");

        assertThat(notes.create(UUID.class, 7L, note -> note.write("a"))).isEqualTo(first);
        assertThat(notes.existing(second).id()).isEqualTo(second).isNotEqualTo(first);
        assertThatThrownBy(() -> notes.create(UUID.class, note -> note.write("a")))
                .isInstanceOf(RefusedException.class);
        assertThat(notes.count()).isEqualTo(2);
    }

    @Test
    void mistakesNameTheWayOut() {
        assertThatThrownBy(() -> tickets.create(ticket -> ticket.open("a"))).hasMessageContaining("Long.class");
        assertThatThrownBy(() -> tickets.create(UUID.class, ticket -> ticket.open("a")))
                .hasMessageContaining("Long.class");
        assertThatThrownBy(() -> tickets.create(Long.class, Ticket::show)).hasMessageContaining("@Spawn");
        assertThatThrownBy(() -> tickets.create(Long.class, "", ticket -> ticket.open("a")))
                .hasMessageContaining("missing");
        assertThat(kay.actors(Seat.class).create(int.class, Seat::open)).isEqualTo(Integer.MAX_VALUE);
        assertThatThrownBy(() -> kay.actors(Seat.class).create(int.class, Seat::open)).hasMessageContaining("a long");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Slow
    void neitherACrashNorAnotherDomainRepeatsANumber(boolean crashes) {
        (crashes ? types.commits() : types.machines(3)).seeds(20, cluster -> {
            List<Long> keys = new ArrayList<>();
            for (int round = 0; round < 6; round++) {
                Actors<Ticket> here = cluster.machine(crashes ? 0 : round % 3).actors(Ticket.class);
                long key = here.create(Long.class, round, ticket -> ticket.open("a"));
                List<Long> parts = here.of(key).split("s", 2);
                parts.forEach(part -> here.of(part).close());
                here.of(key).close();
                if (crashes) {
                    cluster.crash();
                }

                assertThat(cluster.actors(Ticket.class).create(Long.class, round, ticket -> ticket.open("a")))
                        .isEqualTo(key);
                keys.add(key);
                keys.addAll(parts);
            }
            assertThat(keys).doesNotHaveDuplicates();
        });
    }

    @Test
    @Slow
    void manyHandlersGetPastMoreImportedKeysThanATransactionHasCalls(@TempDir Path data) {
        try (Engine system = durable(data)) {
            Actors<Ticket> all = system.actors(Ticket.class);
            LongStream.rangeClosed(1, 5000)
                    .mapToObj(key -> all.run(key, ticket -> ticket.open("imported")))
                    .toList()
                    .forEach(CompletableFuture::join);

            List<CompletableFuture<List<Long>>> splits =
                    IntStream.rangeClosed(1, 100)
                            .mapToObj(key -> all.ask(key, ticket -> ticket.split("s", 30)))
                            .toList();

            assertThat(splits).flatMap(CompletableFuture::join)
                    .hasSize(3000)
                    .doesNotHaveDuplicates()
                    .allMatch(key -> key > 5000 && key < 1_000_000);
        }
    }

    @Test
    void equalRequestsThatRaceCreateOneInstance(@TempDir Path data) {
        try (Engine system = durable(data); var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Actors<Ticket> all = system.actors(Ticket.class);
            List<CompletableFuture<Long>> keys = IntStream.range(0, 80)
                    .mapToObj(i -> CompletableFuture
                            .supplyAsync(() -> all.create(Long.class, i / 8, ticket -> ticket.open("a")), threads))
                    .toList();

            assertThat(keys.stream().map(CompletableFuture::join).distinct()).hasSize(10);
            assertThat(Query.from(all).count().join()).isEqualTo(10);
        }
    }

    @Test
    void aHandlerThatWaitsForNumbersAtAStopGoesOnAfterIt(@TempDir Path data) {
        try (Engine system = durable(data)) {
            system.actors(Ticket.class).of(-1).open("a");
            system.actors(Ticket.class).send(-1, ticket -> ticket.split("s", 2));
        }
        try (Engine system = durable(data)) {
            await().until(() -> system.actors(Ticket.class).count() == 3);
        }
    }

    private static Engine durable(Path data) {
        return new ActorSystemBuilder().actorType(Ticket.class)
                .snapshots(SnapshotSettings.in(data))
                .commits(true)
                .askTimeout(Duration.ofMinutes(1))
                .start();
    }
}
