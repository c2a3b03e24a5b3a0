package io.kay.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Flood;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.heap.Flooded.Door;
import io.kay.heap.Flooded.Drain;
import io.kay.heap.Flooded.Front;
import io.kay.heap.Flooded.Note;
import io.kay.heap.Flooded.Sink;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;

/**
 * Each place where work waits is offered ten times what it takes, in a process with little memory. Callers of another
 * type are answered throughout, all that was acknowledged takes effect, and afterwards as much state fits as before.
 */
@Slow
class OverloadTest {

    private static final int HEAP_MEGABYTES = 48;
    private static final long LIMIT = 32 << 20;
    private static final String PAGE = "x".repeat(4_000);

    @TempDir private Path directory;

    enum Place {
        SENDS, ASKS_WITH_COMMITS, HANDLERS, LATE_ANSWERS, LOCKS, LARGE_OFFLOADS, // of the first test
        LARGE_SENDS, ASKS, BROADCASTS, BATCHES, COLLECTS, MULTIPLYING_HANDLERS, MULTIPLYING_BROADCAST, ASKING_HANDLERS,
        MANY_THREADS, STALLED_COMMIT, PARKED, OFFLOADS
    }

    @Test
    @Promise(page = "docs/on-call.md#an-overload",
            value = "An overload costs only its callers, what was accepted is finished, and the memory comes back")
    void anOverloadCostsOnlyItself() throws Exception {
        flood(List.of(Place.values()).subList(0, Place.LARGE_SENDS.ordinal()));
    }

    @Test
    void soItDoesInAllOtherPlaces() throws Exception {
        flood(List.of(Place.values()).subList(Place.LARGE_SENDS.ordinal(), Place.values().length));
    }

    @Test
    void aMessageLargerThanTheFreeMemoryIsRefusedAsAtAFullInbox() throws IOException {
        try (Run run = new Run(directory, false)) {
            String text = "x".repeat((int) LIMIT);

            assertThatThrownBy(() -> run.sinks.send(0, sink -> sink.take(text))).isInstanceOf(InboxFullException.class);
            assertThatThrownBy(() -> run.sinks.of(0).take(text)).isInstanceOf(InboxFullException.class);
            assertThat(run.sinks.of(0).getCount()).isOne();
        }
    }

    private void flood(List<Place> places) throws Exception {
        Flood.inSmallProcess(directory, HEAP_MEGABYTES, OverloadTest.class, directory.toString(),
                places.stream().map(Place::name).collect(Collectors.joining(",")));
    }

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        long fresh;
        try (Run run = new Run(folder, false)) {
            fresh = run.capacity();
        }
        for (String name : arguments[1].split(",", -1)) {
            Place place = Place.valueOf(name);
            System.out.println(place);
            try (Run run = new Run(folder, place == Place.ASKS_WITH_COMMITS || place == Place.STALLED_COMMIT)) {
                run.flood(place);

                assertThat(run.system.panics()).isEmpty();
                assertThat(run.system.parked().count().join()).isZero();
                assertThat(run.capacity()).isGreaterThan(fresh * 96 / 100);
            }
        }
    }

    /** Does not return from a force while a test wants that. */
    private static final class SlowDisk extends Disk {

        volatile CompletableFuture<@Nullable Void> ready = CompletableFuture.completedFuture(null);

        @Override
        public void before(Call call) {
            if (call == Call.FORCE) {
                ready.join();
            }
        }
    }

    private static final class Run implements AutoCloseable {

        final Engine system;
        private final SlowDisk disk = new SlowDisk();
        private final Actors<Sink> sinks;
        private final Actors<Front> fronts;
        private final Actors<Note> notes;
        private final AtomicLong answered = new AtomicLong();

        Run(Path folder, boolean commits) throws IOException {
            ActorSystemBuilder builder = new ActorSystemBuilder().actorType(Sink.class)
                    .actorType(Drain.class)
                    .actorType(Front.class)
                    .actorType(Door.class)
                    .actorType(Note.class)
                    .workers(2)
                    .partitions(1)
                    .memoryLimit(LIMIT)
                    .inboxWait(Duration.ZERO)
                    .askTimeout(Pod.PATIENCE);
            if (commits) {
                builder.commits(true)
                        .commitTimeout(Pod.PATIENCE)
                        .snapshots(SnapshotSettings.in(Files.createTempDirectory(folder, "state")).onShutdown(false));
                DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, disk));
            }
            system = builder.start();
            sinks = system.actors(Sink.class);
            fronts = system.actors(Front.class);
            notes = system.actors(Note.class);
            assertThat(sinks.of(0).add()).isOne();
            assertThat(notes.of(0).write("before")).isPositive();
        }

        /** Notes are written in groups, which share their commit. */
        long capacity() {
            return Flood.capacity(group -> LongStream.range(8 * group, 8 * group + 8)
                    .mapToObj(number -> notes.ask(number, note -> note.write(PAGE)))
                    .toList()
                    .forEach(CompletableFuture::join), HandlerFailedException.class);
        }

        void flood(Place place) {
            switch (place) {
                case SENDS -> sendToSink(1, _ -> sinks.send(0, sink -> sink.take(Flooded.TEXT)));
                case LARGE_SENDS -> {
                    String text = "x".repeat(20_000);
                    sendToSink(1, _ -> sinks.send(0, sink -> sink.take(text)));
                }
                case BROADCASTS -> sendToSink(1, _ -> sinks.send(sinks.all(), sink -> sink.take(Flooded.TEXT)));
                case HANDLERS -> pass();
                case MULTIPLYING_HANDLERS -> multiply();
                case MULTIPLYING_BROADCAST -> multiplyByBroadcast();
                case MANY_THREADS -> sendFromManyThreads();
                case ASKS, ASKS_WITH_COMMITS -> askSink(() -> sinks.ask(0, Sink::add));
                case COLLECTS -> askSink(
                        () -> system.collect(sinks.all(), sinks.question(Sink::add), Collectors.counting()));
                case BATCHES -> batches();
                case ASKING_HANDLERS -> inquire();
                case LATE_ANSWERS -> knock();
                case LOCKS -> waitAtLock();
                case STALLED_COMMIT -> waitForCommit();
                case PARKED -> park();
                case OFFLOADS -> offload(_ -> fronts.of(0).upload(Flooded.TEXT));
                case LARGE_OFFLOADS -> offload(_ -> fronts.of(0).upload(PAGE.repeat(10)));
            }
        }

        private void useOtherType() {
            assertThat(notes.of(0).write(PAGE)).isEqualTo(PAGE.length());
            assertThat(system.inspector().system().allocatedBytes()).isLessThan(LIMIT / 4 * 3);
        }

        private long offerWhileSlow(LongConsumer offer, Runnable bystander) {
            Flooded.slow = true;
            long accepted = Flood.offer(offer, InboxFullException.class, bystander);
            Flooded.slow = false;
            return accepted;
        }

        private void await(LongSupplier count, long expected) {
            Pod.EVENTUALLY.ignoreException(InboxFullException.class)
                    .untilAsserted(() -> assertThat(count.getAsLong()).isEqualTo(expected));
        }

        private void awaitSink(long added) {
            await(() -> sinks.of(0).getCount(), 1 + added);
        }

        private void sendToSink(int each, LongConsumer send) {
            awaitSink(each * offerWhileSlow(send, this::useOtherType));
        }

        private LongConsumer counted(Supplier<CompletableFuture<?>> ask) {
            return _ -> {
                var _ = ask.get().thenRun(answered::incrementAndGet);
            };
        }

        private void askSink(Supplier<CompletableFuture<?>> ask) {
            long accepted = offerWhileSlow(counted(ask), this::useOtherType);
            await(answered::get, accepted);
            awaitSink(accepted);
        }

        /** Only the method that adds to the full inbox is refused. The others of its type are not. */
        private void pass() {
            awaitSink(offerWhileSlow(_ -> fronts.of(0).pass(1), () -> {
                useOtherType();
                assertThat(fronts.of(0).getAnswered()).isZero();
            }));
        }

        /** What was accepted at first would take several times the memory if its handlers did not yield. */
        private void multiply() {
            sendToSink(10, _ -> fronts.send(0, front -> front.pass(10)));
        }

        /** One message makes more than the whole memory. */
        private void multiplyByBroadcast() {
            int instances = 2_000;
            for (int number = 0; number < instances; number++) {
                fronts.of(number).join();
            }
            Flooded.slow = true;
            fronts.send(fronts.all(), front -> front.pass(100));
            while (sunk() < 200) {
                useOtherType();
            }
            Flooded.slow = false;
            awaitSink(100L * instances);
        }

        private long sunk() {
            return system.inspector().type("Sink").orElseThrow().counters().handled();
        }

        /** All find room at the same moment. Together they offer more than the whole memory each time. */
        private void sendFromManyThreads() {
            String text = "x".repeat(200_000);
            AtomicLong accepted = new AtomicLong();
            for (int round = 0; round < 3; round++) {
                Flooded.stuck = true;
                CompletableFuture<Boolean> go = new CompletableFuture<>();
                List<CompletableFuture<Void>> senders =
                        LongStream.range(0, 200).mapToObj(_ -> CompletableFuture.runAsync(() -> {
                            go.join();
                            accepted.addAndGet(Flood.capacity(_ -> sinks.send(0, sink -> sink.take(text)),
                                    InboxFullException.class));
                        }, Thread.ofPlatform()::start)).toList();
                go.complete(true);
                useOtherType();
                senders.forEach(CompletableFuture::join);
                useOtherType();
                Flooded.stuck = false;
                awaitSink(accepted.get());
            }
        }

        private void batches() {
            Id<Drain> drain = system.spawn(new Drain.Open());
            AtomicLong taken = new AtomicLong();
            List<Drain.Pour> batch = LongStream.range(0, 50).mapToObj(_ -> new Drain.Pour(Flooded.TEXT)).toList();
            var _ = offerWhileSlow(_ -> {
                try {
                    system.sendAll(batch, _ -> drain, pour -> {
                        taken.incrementAndGet();
                        return pour;
                    });
                } catch (InboxFullException e) {
                    taken.decrementAndGet(); // a batch ends at the message that is refused
                    throw e;
                }
            }, this::useOtherType);
            await(() -> system.ask(drain, new Drain.Level()).join(), taken.get());
        }

        private void inquire() {
            long accepted = offerWhileSlow(_ -> fronts.of(0).inquire(), this::useOtherType);
            awaitSink(accepted);
            await(() -> fronts.of(0).getAnswered(), accepted);
        }

        private void offload(LongConsumer upload) {
            Flooded.remote = new CompletableFuture<>();
            long accepted = Flood.offer(upload, InboxFullException.class, this::useOtherType);
            Flooded.remote.complete(0);
            await(() -> fronts.of(0).getAnswered(), accepted);
        }

        private void knock() {
            Actors<Door> doors = system.actors(Door.class);
            long accepted = offerWhileSlow(counted(() -> doors.ask(0, Door::knock)), this::useOtherType);
            assertThatThrownBy(() -> doors.of(0).knock()).hasMessageContaining("awaited answers of Door");

            Pod.EVENTUALLY.ignoreException(InboxFullException.class).until(() -> {
                doors.send(0, Door::open);
                return true;
            });
            await(answered::get, accepted);
        }

        private void waitAtLock() {
            CompletableFuture<Boolean> locked = new CompletableFuture<>();
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            Thread.ofPlatform().daemon().start(() -> system.transactions().run(() -> {
                locked.complete(sinks.of(0).add() > 0);
                done.join();
            }));
            locked.join();

            long accepted = offerWhileSlow(_ -> sinks.send(0, sink -> sink.take(Flooded.TEXT)), this::useOtherType);
            done.complete(true);
            awaitSink(1 + accepted);
        }

        /** The answers are large, and reads of what is committed need no commit. */
        private void waitForCommit() {
            disk.ready = new CompletableFuture<>();
            LongConsumer ask = counted(() -> sinks.ask(0, Sink::report));
            ask.accept(0);
            Pod.EVENTUALLY.pollDelay(Duration.ofMillis(200)).until(() -> answered.get() == 0);

            long accepted = 1 + Flood.offer(number -> {
                ask.accept(number);
                while (system.inspector().type("Sink").orElseThrow().counters().inboxMessages() > 0) {
                    Thread.yield(); // an answer is charged once it exists
                }
            }, InboxFullException.class, () -> assertThat(notes.existing(0).getText()).isEqualTo("before"));
            disk.ready.complete(null);
            await(answered::get, accepted);
            awaitSink(accepted);
        }

        /** The type is paused when no more can be parked, and then its inbox fills. */
        private void park() {
            Flooded.broken = true;
            AtomicLong accepted = new AtomicLong();
            LongConsumer send = _ -> sinks.send(0, sink -> sink.take(PAGE));
            while (!system.isPanicked()) {
                accepted.addAndGet(Flood.capacity(send, InboxFullException.class));
                useOtherType();
            }
            accepted.addAndGet(Flood.offer(send, InboxFullException.class, this::useOtherType));

            Flooded.broken = false;
            system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
            Pod.EVENTUALLY.until(() -> system.parked().retry(_ -> true).join() == 0);
            awaitSink(accepted.get());
        }

        @Override
        public void close() {
            var _ = system.stop(Duration.ZERO);
        }
    }
}
