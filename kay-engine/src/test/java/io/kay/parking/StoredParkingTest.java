package io.kay.parking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.Question;
import io.kay.ResumeAction;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator;

/** Parked messages of real systems: in files, over upgrades, and in great numbers. */
@Timeout(300)
@Slow
class StoredParkingTest {

    @TempDir Path directory;

    @ActorType(name = "Till")
    abstract static class First implements Actor<First> {

        abstract @Key String name();

        @Spawn
        void open(Open open) {}

        @Receive
        void ring(Ring ring) {
            throw new IllegalStateException("on purpose");
        }

        @Receive
        void stamp(Stamp stamp) {
            throw new IllegalStateException("on purpose");
        }

        @Receive
        long total(Total total) {
            return 0;
        }

        @Receive
        void hurry(Hurry hurry) {
            throw new IllegalStateException("on purpose");
        }

        record Open(@Key String name) implements KeyedSpawning<First> {}

        record Ring(int cents, String text) implements Message<First> {}

        record Stamp() implements Message<First> {}

        @Essential
        record Hurry(int cents) implements Message<First> {}

        record Total() implements Question<First, Long> {}
    }

    @ActorType(name = "Till")
    abstract static class Second implements Actor<Second> {

        abstract @Key String name();

        abstract long sum();

        abstract void sum(long value);

        @Spawn
        void open(Open open) {}

        @Receive
        void book(Book book) {
            sum(sum() + book.cents());
        }

        @Receive
        long total(Total total) {
            return sum();
        }

        record Open(@Key String name) implements KeyedSpawning<Second> {}

        @Formerly({"io.kay.parking.StoredParkingTest.First.Ring", "io.kay.parking.StoredParkingTest.First.Hurry"})
        record Book(long cents) implements Message<Second> {}

        record Total() implements Question<Second, Long> {}
    }

    @ActorType
    abstract static class Bell implements Actor<Bell> {

        @Spawn
        void cast(Cast cast) {}

        @Receive
        long strike(Strike strike) {
            if (strike.cracks()) {
                throw new IllegalStateException("on purpose");
            }
            return 1;
        }

        record Cast() implements Spawning<Bell> {}

        record Strike(boolean cracks) implements Question<Bell, Long> {}
    }

    private static final KeyAddress<First> TILL = new KeyAddress<>(First.class, "a");

    private ActorSystemBuilder builder(Class<?> type, boolean commits, String... discard) {
        return new ActorSystemBuilder().actorType(type)
                .actorType(Bell.class)
                .workers(2)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(directory).keep(1).discardMessages(Set.of(discard)))
                .commits(commits);
    }

    private void parkRingAndStamp(boolean commits) {
        try (Engine kay = builder(First.class, commits).park(Set.of("Ring", "Stamp")).start()) {
            kay.findOrSpawn(new First.Open("a")).join();
            kay.send(TILL, new First.Ring(5, "my secret"));
            kay.send(TILL, new First.Stamp());
            kay.ask(TILL, new First.Total()).join();
        }
    }

    private static long total(Engine kay) {
        return kay.ask(new KeyAddress<>(Second.class, "a"), new Second.Total()).join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUpgradeConvertsThemAndRefusesOrDiscardsThoseThatNobodyHandles(boolean commits) {
        parkRingAndStamp(commits);

        assertThatThrownBy(() -> builder(Second.class, commits).start()).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("First$Stamp", "the parked messages of Till", "discard-messages");
        builder(Second.class, commits, "Stamp").discardFields(Set.of("Book.text")).start().close();
        try (Engine kay = builder(Second.class, commits).start()) {
            ParkedMessage parked = kay.parked().list(10).join().getFirst();
            assertThat(kay.parked().count().join()).isOne();
            assertThat(parked.message()).contains(new Second.Book(5));
            assertThat(parked.stackTrace()).contains("SetAsideException");
            assertThat(kay.parked().find(parked.id()).join()).isPresent();

            assertThat(kay.parked().retry(parked.id()).join()).isTrue();
            assertThat(kay.parked().retry(parked.id()).join()).isFalse();
            assertThat(total(kay)).isEqualTo(5);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneThatWasStillOnItsWayToBeParkedIsConvertedToo(boolean commits) {
        ActorSystemBuilder panicking = builder(First.class, commits).failurePolicy(FailurePolicy.PANIC);
        try (Engine kay = panicking.park(Set.of("Hurry")).start()) {
            Id<First> till = kay.findOrSpawn(new First.Open("a")).join();
            Id<Bell> bell = kay.trySpawn(new Bell.Cast()).join();
            assertThatThrownBy(kay.ask(bell, new Bell.Strike(true))::join).hasCauseInstanceOf(PanickedException.class);
            kay.send(till, new First.Hurry(7));
            while (kay.parkingLots().getFirst().counts().isEmpty()) {
                Thread.onSpinWait();
            }
            assertThat(kay.parked().count().join()).as("its birth waits behind the panic").isZero();
        }
        try (Engine kay = builder(Second.class, commits).park(Set.of("Strike")).start()) {
            while (kay.parked().retry(message -> message.is(Second.Book.class)).join() == 0) {
                Thread.onSpinWait();
            }
            assertThat(total(kay)).isEqualTo(7);
        }
    }

    @Test
    void aRetryThatASnapshotFindsInItsInboxKeepsItsAttempts() {
        parkRingAndStamp(false);
        try (Engine kay = builder(First.class, false).start()) {
            Id<Bell> bell = kay.trySpawn(new Bell.Cast()).join();
            assertThatThrownBy(kay.ask(bell, new Bell.Strike(true))::join).hasCauseInstanceOf(PanickedException.class);
            assertThat(kay.parked().retry(message -> message.is(First.Ring.class)).join()).isOne();
        }
        try (Engine kay = builder(First.class, false).park(Set.of("Ring", "Strike")).start()) {
            kay.ask(TILL, new First.Total()).join();

            assertThat(kay.parked().list(message -> message.is(First.Ring.class), 5).join())
                    .extracting(ParkedMessage::attempts)
                    .containsExactly(2);
            assertThat(kay.parked().drop(_ -> {
                throw new AssertionError("of the filter");
            })).failsWithin(Duration.ofMinutes(1)).withThrowableThat().withMessageContaining("of the filter");
        }
    }

    @Test
    void thoseOfARemovedTypeRefuseTheStart() {
        parkRingAndStamp(false);
        ActorSystemBuilder without = new ActorSystemBuilder().actorType(Bell.class)
                .snapshots(SnapshotSettings.in(directory).discardTypes(Set.of("Till")));

        assertThatThrownBy(without::start).hasMessageContaining("the parked messages of a removed actor type");
    }

    @Test
    void aDropErasesTheMessage() throws IOException {
        parkRingAndStamp(false);
        assertThat(isInAFile("my secret")).isTrue();
        try (Engine kay = builder(First.class, false).start()) {
            assertThat(kay.parked().drop(message -> message.is(First.Ring.class)).join()).isOne();
            kay.snapshot().join();
            kay.snapshot().join();
        }

        assertThat(isInAFile("my secret")).isFalse();
    }

    private boolean isInAFile(String text) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        }
    }

    @Test
    void commitsTakeOverAJournalAndSetItsMessagesAside() {
        KilledJournals.unpack("failing-ring", directory);

        for (Set<String> entries : List.of(Set.of("Ring"), Set.<String>of())) {
            try (Engine kay = builder(First.class, true).park(entries).start()) {
                kay.ask(TILL, new First.Total()).join();
                assertThat(kay.parked().list(10).join()).singleElement()
                        .matches(parked -> parked.is(First.Ring.class));
            }
        }
    }

    @Test
    void aRetryIsSentInTheTraceOfItsMessage() {
        String id = "0af7651916cd43dd8448eb211c80319c";
        ThreadLocal<@Nullable TraceContext> current = new ThreadLocal<>();
        ContextPropagator propagator = new ContextPropagator() {
            @Override
            public @Nullable TraceContext capture() {
                return current.get();
            }

            @Override
            public Scope handle(TraceContext context, String actorType, Class<?> message) {
                return restore(context);
            }

            @Override
            public Scope restore(TraceContext context) {
                current.set(context);
                return _ -> current.remove();
            }
        };
        try (Engine kay = builder(First.class, false).park(Set.of("Stamp")).contextPropagator(propagator).start()) {
            current.set(new TraceContext("traceparent=00-" + id + "-b7ad6b7169203331-01", null));
            kay.send(new First.Open("a"), new First.Stamp());
            current.remove();
            kay.ask(TILL, new First.Total()).join();
            kay.parked().retry(_ -> true).join();
            kay.ask(TILL, new First.Total()).join();

            ParkedMessage parked = kay.parked().list(1).join().getFirst();
            assertThat(parked.attempts()).isEqualTo(2);
            assertThat(parked.traceId()).contains(id);
        }
    }

    @Test
    void aTypeWithTooManyPanicsAndOthersAreServed() {
        Duration behindAll = Duration.ofMinutes(4); // a busy machine takes over a minute to park them
        try (Engine kay = builder(First.class, false).askTimeout(behindAll).park(Set.of("Stamp")).start()) {
            Id<First> till = kay.findOrSpawn(new First.Open("a")).join();
            for (int i = 0; i < 100_010; i++) {
                kay.send(till, new First.Stamp());
            }
            assertThatThrownBy(kay.ask(till, new First.Total())::join).hasCauseInstanceOf(PanickedException.class);
            assertThat(kay.panics()).extracting(Panic::scope).containsExactly(PanicScope.TYPE);
            assertThat(kay.ask(kay.spawn(new Bell.Cast()), new Bell.Strike(false)).join()).isOne();

            assertThat(kay.parked().drop(_ -> true).join()).isEqualTo(100_000);
            kay.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
            kay.ask(till, new First.Total()).join();
            assertThat(kay.parked().count().join()).isEqualTo(10);
        }
    }
}
