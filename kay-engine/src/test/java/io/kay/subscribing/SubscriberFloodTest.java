package io.kay.subscribing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Flood;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.guard.Heap;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.SubscriptionLostException.Reason;
import io.kay.subscription.Subscriptions;

/** Offers subscribers ten times their budget, which is more than the heap of the process that runs this. */
@Slow
@Promise(page = "docs/reference/limits.md#where-work-waits",
        value = "A flood ends only those subscribers who do not read")
class SubscriberFloodTest {

    private static final long OFFERED = 10 * (Heap.MAX_BYTES / 8);
    private static final int AGENTS = 40;
    private static final int CHARS = 20_000;
    private static final int OPEN = 2_000;
    private static final int BUFFER = 1_000;

    public record Part(String text) {}

    @ActorType
    public static class Agent {

        private World world;
        @Key private int number;
        private int reports;

        /** Its texts take two bytes for each character. */
        public void report(int parts, int chars) {
            reports++;
            for (int i = 0; i < parts; i++) {
                world.emit(new Part("ф".repeat(chars)));
            }
        }

        public List<Part> history(int parts) {
            return IntStream.range(0, parts).mapToObj(_ -> new Part("ф".repeat(CHARS))).toList();
        }

        public List<Part> greeting() {
            return List.of(new Part("hello"));
        }

        public void touch() {}

        public int reports() { return reports; }
    }

    @ActorType
    public static class Ticker {

        private World world;
        @Key private int number;
        private int ticks;
        private List<String> load = new ArrayList<>();

        public int tick() {
            world.emit(new Part("tick"));
            return ++ticks;
        }

        public void touch() {}

        public void load(int texts) { load.addAll(Collections.nCopies(texts, "x".repeat(CHARS))); }
    }

    /** Counts its values, and keeps none. */
    private static final class Client implements Flow.Subscriber<Part> {

        final AtomicInteger values = new AtomicInteger();
        volatile @Nullable Throwable failure;
        private final boolean reads;
        private final @Nullable Semaphore blocker;
        private Flow.@Nullable Subscription subscription;

        Client(Flow.Publisher<Part> parts, boolean reads, @Nullable Semaphore blocker) {
            this.reads = reads;
            this.blocker = blocker;
            parts.subscribe(this);
        }

        boolean wasTooSlow() {
            return wasLost(Reason.TOO_SLOW);
        }

        boolean wasLost(Reason reason) {
            return failure instanceof SubscriptionLostException lost && lost.reason() == reason;
        }

        void cancel() {
            if (subscription != null) {
                subscription.cancel();
            }
        }

        private void takeOne() {
            if (reads && subscription != null) {
                subscription.request(1);
            }
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            takeOne();
        }

        @Override
        public void onNext(Part part) {
            values.incrementAndGet();
            if (blocker != null) {
                blocker.acquireUninterruptibly();
            }
            takeOne();
        }

        @Override
        public void onError(Throwable thrown) {
            failure = thrown;
        }

        @Override
        public void onComplete() {
            failure = new AssertionError("No instance dies");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"here", "elsewhere", "limits"})
    void onlyThoseWhoDoNotReadPay(String where, @TempDir Path directory) throws IOException, InterruptedException {
        Flood.inSmallProcess(directory, 96, SubscriberFloodTest.class, where, directory.toString());
    }

    public static void main(String[] arguments) throws IOException {
        Thread.currentThread().setUncaughtExceptionHandler((_, thrown) -> {
            thrown.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        switch (arguments[0]) {
            case "here" -> floodHere(Path.of(arguments[1]));
            case "elsewhere" -> floodElsewhere();
            default -> floodLimits(Path.of(arguments[1]));
        }
        Runtime.getRuntime().halt(0);
    }

    private static Engine start(Path directory) {
        return builder(directory).start();
    }

    private static ActorSystemBuilder builder(Path directory) {
        return new ActorSystemBuilder().workers(2)
                .actorType(Agent.class)
                .actorType(Ticker.class)
                .memoryLimit(32 << 20)
                .snapshots(SnapshotSettings.in(directory))
                .commits(true)
                .askTimeout(Duration.ofMinutes(1));
    }

    /** Offers ten times the subscriptions that may be open, and then ten times the buffer of one subscriber. */
    private static void floodLimits(Path directory) {
        Engine system = builder(directory.resolve("flooded")).subscriptionLimits(OPEN, BUFFER).start();
        Actors<Agent> agents = system.actors(Agent.class);
        Actors<Ticker> tickers = system.actors(Ticker.class);
        Subscriptions subscriptions = Subscriptions.of(system);
        Client calm = new Client(subscriptions.subscribe(tickers.key(0), Part.class), true, null);
        AtomicInteger ticks = new AtomicInteger();
        Runnable bystander = () -> assertThat(tickers.of(0).tick()).isEqualTo(ticks.incrementAndGet());
        bystander.run();
        long heap = usedHeap();

        Supplier<Client> greeted =
                () -> new Client(subscriptions.subscribe(agents.key(0), Part.class, Agent::greeting), true, null);
        List<Client> open = new ArrayList<>();
        while (open.size() < OPEN - 1) {
            open.add(greeted.get());
        }
        assertGet(open, 1);
        for (int round = 1; round < 10; round++) {
            List<Client> refused = Stream.generate(greeted).limit(OPEN).toList();
            bystander.run();
            eventually(() -> assertThat(refused).allMatch(client -> client.wasLost(Reason.TOO_MANY)));
        }
        agents.of(0).report(1, 10);
        assertGet(open, 2);
        open.forEach(Client::cancel);
        open.clear();

        Client stalled = new Client(subscriptions.subscribe(agents.key(1), Part.class), false, null);
        Client reader = new Client(subscriptions.subscribe(agents.key(1), Part.class, Agent::greeting), true, null);
        assertGet(List.of(reader), 1);
        for (int round = 1; round <= 10; round++) {
            agents.of(1).report(BUFFER, 10);
            bystander.run();
            assertGet(List.of(reader), 1 + round * BUFFER);
        }
        eventually(() -> assertThat(stalled.wasTooSlow()).isTrue());
        assertThat(stalled.failure).hasMessageContaining("kay.subscriptions.buffer");
        assertThat(agents.of(1).reports()).isEqualTo(10);

        assertGet(List.of(calm), ticks.get());
        assertThat(usedHeap()).isLessThan(heap + Heap.MAX_BYTES / 16);
        assertThat(fill(system)).isGreaterThanOrEqualTo(fill(start(directory.resolve("fresh"))) * 9 / 10);
    }

    private static void floodHere(Path directory) {
        Engine system = start(directory.resolve("flooded"));
        Actors<Agent> agents = system.actors(Agent.class);
        Actors<Ticker> tickers = system.actors(Ticker.class);
        Subscriptions subscriptions = Subscriptions.of(system);
        Client calm = new Client(subscriptions.subscribe(tickers.key(0), Part.class), true, null);
        int ticks = tickers.of(0).tick();
        long heap = usedHeap();

        // Values for those that do not read or that block, each beside one that reads
        Semaphore blocker = new Semaphore(0);
        List<Client> stalled = forKeys(
                key -> new Client(subscriptions.subscribe(agents.key(key), Part.class), key % 2 == 0, blocker));
        List<Client> readers =
                forKeys(key -> new Client(subscriptions.subscribe(agents.key(key), Part.class), true, null));
        int rounds = (int) (OFFERED / AGENTS / (2 * CHARS));
        for (int round = 1; round <= rounds; round++) {
            forKeys(key -> agents.run(key, agent -> agent.report(1, CHARS))).forEach(CompletableFuture::join);
            assertThat(tickers.of(0).tick()).isEqualTo(++ticks);
            assertGet(readers, round);
        }
        assertThat(forKeys(key -> agents.of(key).reports())).containsOnly(rounds);

        // First lists, and then a burst of half the budget for one that keeps up
        List<Client> listed = new ArrayList<>();
        for (long bytes = 0; bytes < OFFERED; bytes += 25 * 2 * CHARS) {
            listed.add(new Client(subscriptions.subscribe(agents.key(0), Part.class, agent -> agent.history(25)), false,
                    null));
            assertThat(tickers.of(0).tick()).isEqualTo(++ticks);
        }
        eventually(() -> assertThat(listed.stream().filter(Client::wasTooSlow)).hasSizeGreaterThan(listed.size() / 2));
        int burst = (int) (OFFERED / 20 / 250);
        agents.of(1).report(burst, 10);
        assertGet(readers.subList(1, 2), rounds + burst);

        // Those that have taken a large value do not keep it
        List<Client> sated = new ArrayList<>();
        for (int key = AGENTS; sated.size() * 50L * CHARS < OFFERED; key++) {
            sated.add(new Client(subscriptions.subscribe(agents.key(key), Part.class), true, null));
            agents.of(key).report(1, 25 * CHARS);
            assertGet(List.of(sated.getLast()), 1);
        }

        assertGet(List.of(calm), ticks);
        blocker.release(Integer.MAX_VALUE);
        eventually(() -> assertThat(stalled.stream().filter(Client::wasTooSlow)).hasSizeGreaterThan(AGENTS * 3 / 4));
        stalled.forEach(Client::cancel);
        listed.forEach(Client::cancel);
        assertThat(usedHeap()).isLessThan(heap + Heap.MAX_BYTES / 16);
        assertThat(fill(system)).isGreaterThanOrEqualTo(fill(start(directory.resolve("fresh"))) * 9 / 10);
    }

    /** Two machines with commits in the simulator, which share this heap. */
    private static void floodElsewhere() throws IOException {
        Simulation simulation = Simulation.seeded(1);
        try (CrashingDomains cluster =
                new CrashingDomains(simulation, 2, builder -> builder.actorType(Agent.class).actorType(Ticker.class))) {
            Engine home = cluster.all().getFirst().engine();
            Actors<Agent> agents = home.actors(Agent.class);
            Actors<Ticker> tickers = home.actors(Ticker.class);
            Id<Agent> agent = atHome(agents, Agent::touch);
            Id<Ticker> ticker = atHome(tickers, Ticker::touch);
            Subscriptions away = Subscriptions.of(cluster.all().getLast().engine());
            Client calm = new Client(away.subscribe(ticker, Part.class), true, null);
            long heap = usedHeap();

            // Values pile up at the subscriber. Then bursts beyond the budget wait at the instance for their commit.
            int reports = 0;
            for (int parts : new int[] {10, (int) (OFFERED / 8 / (2 * CHARS))}) {
                for (long bytes = 0; bytes < OFFERED;) {
                    Client stalled = new Client(away.subscribe(agent, Part.class), false, null);
                    toRest(simulation);
                    for (; stalled.failure == null; bytes += parts * 2L * CHARS) {
                        agents.of(agent).report(parts, CHARS);
                        assertThat(tickers.of(ticker).tick()).isEqualTo(++reports);
                        toRest(simulation);
                    }
                    assertThat(stalled.wasTooSlow()).isTrue();
                    assertThat(stalled.failure).hasMessageContaining(parts == 10 ? "furthest behind" : "at domain 0");
                }
            }

            assertThat(calm.failure).isNull();
            assertThat(calm.values).hasValue(reports);
            assertThat(agents.of(agent).reports()).isEqualTo(reports);
            assertThat(usedHeap()).isLessThan(heap + Heap.MAX_BYTES / 16);
        }
    }

    /** A new instance in the first domain. */
    private static <A> Id<A> atHome(Actors<A> actors, Consumer<A> birth) {
        return IntStream.range(0, 100).mapToObj(key -> {
            birth.accept(actors.of(key));
            return actors.find(key).join().orElseThrow();
        }).filter(id -> Id.domain(id.bits()) == 0).findFirst().orElseThrow();
    }

    private static void toRest(Simulation simulation) {
        while (simulation.step()) {
            // the step has run
        }
    }

    private static <T> List<T> forKeys(IntFunction<T> ofKey) {
        return IntStream.range(0, AGENTS).mapToObj(ofKey).toList();
    }

    private static void assertGet(List<Client> clients, int values) {
        eventually(() -> assertThat(clients).allMatch(each -> each.values.get() == values || each.failure != null));
        assertThat(clients).map(each -> each.failure).containsOnlyNulls();
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(assertion);
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Adds state until the memory is full, and returns how much it has taken. */
    private static long fill(ActorSystem system) {
        Actors<Ticker> tickers = system.actors(Ticker.class);
        return Flood.capacity(number -> tickers.of(1 + (int) number).load(5), HandlerFailedException.class);
    }
}
