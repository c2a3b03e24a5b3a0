package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.ActorSystemStoppedException;
import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.Message;
import io.kay.MessageTooLargeException;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.fixtures.Slow;

/** Many messages that are sent by one call of {@code sendAll}. */
class SendBatchTest {

    private static final int MANY = 20_000;
    private static final int PRIME = 31;

    /** Its digest depends on the order of what it got. */
    @ActorType
    abstract static class Scribe implements Actor<Scribe> {

        protected abstract long digest();

        protected abstract void digest(long value);

        @Spawn
        void begin(Begin begin) {}

        @Receive
        void write(Write write) {
            digest(digest() * PRIME + write.number());
        }

        @Receive
        long digest(Digest question) {
            return digest();
        }

        record Begin() implements Spawning<Scribe> {}

        record Write(long number) implements Message<Scribe> {}

        record Digest() implements Question<Scribe, Long> {}
    }

    private final Queue<DeadLetter> dead = new ConcurrentLinkedQueue<>();

    private ActorSystemBuilder builder() {
        return new ActorSystemBuilder().workers(2)
                .partitions(4)
                .askTimeout(Duration.ofMinutes(1))
                .deadLetters(dead::add)
                .actorType(Scribe.class)
                .actorType(Counter.class)
                .actorType(Parcel.class);
    }

    private static List<Integer> numbers(int count) {
        return IntStream.rangeClosed(1, count).boxed().toList();
    }

    private static long total(Engine system) {
        return system.collect(system.all(Counter.class), new Counter.Total(), Collectors.summingLong(total -> total))
                .join();
    }

    @Test
    @Slow
    void threadsKeepTheOrderOfSingleMessagesAndBatches() {
        try (Engine system = builder().start()) {
            IntStream.range(0, 12) // more threads than outboxes on a small machine
                    .mapToObj(seed -> CompletableFuture.runAsync(() -> writeAndCheck(system, seed),
                            Thread.ofPlatform()::start))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static void writeAndCheck(Engine system, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Id<Scribe>> scribes = Stream.generate(() -> system.spawn(new Scribe.Begin())).limit(200).toList();
        long[] digests = new long[scribes.size()];
        for (int round = 0; round < 30; round++) {
            List<Integer> batch = random.ints(random.nextInt(1 << random.nextInt(15)), 0, MANY).boxed().toList();
            int single = random.nextInt(MANY);
            system.send(scribes.get(single % digests.length), new Scribe.Write(single));
            system.sendAll(batch, number -> scribes.get(number % digests.length), number -> new Scribe.Write(number));
            Stream.concat(Stream.of(single), batch.stream())
                    .forEach(n -> digests[n % digests.length] = digests[n % digests.length] * PRIME + n);
        }

        assertThat(scribes.stream().mapToLong(scribe -> system.ask(scribe, new Scribe.Digest()).join()).toArray())
                .as("seed %d", seed)
                .isEqualTo(digests);
    }

    @Test
    void aBroadcastKeepsItsPlaceAndAMessageToNobodyIsADeadLetter() {
        try (Engine system = builder().start()) {
            Id<Scribe> scribe = system.spawn(new Scribe.Begin());
            List<Id<Scribe>> addresses = List.of(scribe, system.all(Scribe.class), scribe, Id.none());

            system.sendAll(numbers(4), number -> addresses.get(number - 1), number -> new Scribe.Write(number));

            assertThat(system.ask(scribe, new Scribe.Digest()).join()).isEqualTo((PRIME + 2) * PRIME + 3);
            assertThat(dead).hasSize(1);
        }
    }

    @Test
    void messagesMayBeLargerThanABlock() {
        try (Engine system = builder().start()) {
            Id<Parcel> parcel = system.spawn(new Parcel.Pack());

            system.sendAll(List.of(1, 1_000_000, 20, 300_000), _ -> parcel, size -> new Parcel.Bytes(new byte[size]));

            assertThat(system.ask(parcel, new Parcel.Received()).join()).isEqualTo(1_300_021);
        }
    }

    @Test
    void theMessagesBeforeAFunctionThatThrowsAreSent() {
        try (Engine system = builder().start()) {
            Id<Counter> counter = system.spawn(new Counter.Start(0));

            assertThatThrownBy(() -> system.sendAll(List.of("1", "20", "three", "4000"), _ -> counter,
                    text -> new Counter.Add(Long.parseLong(text)))).isInstanceOf(NumberFormatException.class);

            assertThat(total(system)).isEqualTo(21);
        }
    }

    @Test
    void theMessagesBeforeOneThatCannotBeWrittenAreSent() {
        try (Engine system = builder().start()) {
            Id<Parcel> parcel = system.spawn(new Parcel.Pack());

            assertThatThrownBy(() -> system.sendAll(List.of(7, 70 << 20, 100), _ -> parcel,
                    size -> new Parcel.Bytes(new byte[size]))).isInstanceOf(MessageTooLargeException.class);

            assertThat(system.ask(parcel, new Parcel.Received()).join()).isEqualTo(7);
        }
    }

    @Test
    void aFullInboxRefusesOnlyTheLastMessageThatWasMade() {
        try (Engine system = builder().inboxLimit(1 << 17).inboxWait(Duration.ZERO).build()) {
            List<Id<Counter>> counters = Stream.generate(() -> system.spawn(new Counter.Start(0))).limit(600).toList();
            AtomicLong made = new AtomicLong();

            assertThatThrownBy(() -> system.sendAll(numbers(50 * MANY), n -> counters.get(n % counters.size()), _ -> {
                made.incrementAndGet();
                return new Counter.Add(1);
            })).isInstanceOf(InboxFullException.class);

            system.start();
            await().ignoreException(InboxFullException.class)
                    .untilAsserted(() -> assertThat(total(system)).isEqualTo(made.get() - 1));
        }
    }

    @Test
    void aSystemThatStopsMeanwhileSaysSo() {
        try (Engine system = builder().start()) {
            Id<Counter> counter = system.spawn(new Counter.Start(0));

            assertThatThrownBy(() -> system.sendAll(numbers(3), _ -> counter, number -> {
                if (number == 2) {
                    var _ = system.stop(Duration.ZERO);
                }
                return new Counter.Add(1);
            })).isInstanceOf(ActorSystemStoppedException.class);
        }
    }

    @Test
    void commitsKeepAllWithoutOneForEach(@TempDir Path directory) {
        try (Engine system = kept(directory).start()) {
            Id<Counter> counter = system.spawn(new Counter.Start(0));
            long before = commits(system);

            system.sendAll(numbers(100), _ -> counter, number -> new Counter.Add(number));

            assertThat(commits(system) - before).isBetween(1L, 10L);
        }
        try (Engine next = kept(directory).start()) {
            assertThat(total(next)).isEqualTo(5050);
        }
    }

    private static long commits(Engine system) {
        return system.snapshots().orElseThrow().commits().orElseThrow().commits();
    }

    private ActorSystemBuilder kept(Path directory) {
        return builder().snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(true);
    }
}
