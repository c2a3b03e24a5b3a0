package io.kay.internal.dispatch.plain;

import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.test.ActorTestKit;

/** Handlers that return a fate, read an array, or have a neighbour that calls, run in one loop and still fail one by one. */
@SuppressWarnings("kay") // a handler changes its argument on purpose
@Promise(page = "docs/performance.md#stay-in-the-fast-loop", value = "A broadcast undoes each failed handler alone")
class BroadcastLoopTest {

    private static final int COUNT = 600;
    private static final AtomicInteger DECODED = new AtomicInteger();
    /** The numbers of the instances whose handler has run outside the loop of a broadcast. */
    private static final Set<Integer> ALONE = ConcurrentHashMap.newKeySet();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Terrain(int[] heights) {
        public Terrain {
            DECODED.incrementAndGet();
        }
    }

    /** The scan follows this class, and so misses the call in its subclass. */
    static class Habit {
        int follow(World world, int number) {
            return 0;
        }
    }

    private static final Habit VISITING = new Habit() {
        @Override
        int follow(World world, int number) {
            return number % 7 == 6 ? world.of(Nest.class, number).lay(1) : 0;
        }
    };

    @ActorType(partitions = 1)
    public static class Nest {
        @Key private int number;
        private int eggs;

        public int lay(int more) {
            eggs += more;
            return eggs;
        }
    }

    @ActorType(partitions = 1)
    public static class Chick {
        private int mother;

        @Spawn
        public void hatch(int mother) {
            this.mother = mother;
        }

        public int mother() {
            return mother;
        }
    }

    @ActorType(partitions = 1)
    public static class Hen {
        private World world;
        private int number;
        private int height;
        private List<Integer> path = new ArrayList<>();

        @Spawn
        public void born(int number) {
            this.number = number;
        }

        public Fate live(Terrain terrain) {
            noteWay(number);
            height += terrain.heights()[number % 2];
            path.add(number);
            int mother = number;
            world.send(Nest.class, -1, nest -> nest.lay(1));
            world.create(Chick.class, chick -> chick.hatch(mother));
            if (fails(number)) {
                throw new IllegalStateException("planted");
            }
            return dies(number) ? Fate.DIE : Fate.LIVE;
        }

        public void dig(Terrain terrain) {
            height = terrain.heights()[0]--;
        }

        public void climb(int more) {
            noteWay(number);
            height = height * 10 + more;
        }

        public void visit() {
            height += world.of(Nest.class, number).lay(1);
        }

        public void roam() {
            int mother = number;
            world.create(Chick.class, chick -> chick.hatch(mother));
            height += 10 + VISITING.follow(world, number);
        }

        public List<Integer> state() {
            return List.of(number, height, path.size());
        }

        public List<Integer> path() {
            return path;
        }
    }

    @ActorType(partitions = 1)
    public static class Perch {
        @Key private int number;
        private int height;

        public void build() {}

        public void climb(int more) {
            noteWay(number);
            height = height * 10 + more;
        }

        public int height() {
            return height;
        }
    }

    private static boolean fails(int number) {
        return number % 50 == 7 || number % 50 == 8;
    }

    private static boolean dies(int number) {
        return number % 10 == 9;
    }

    private static void noteWay(int number) {
        List<String> frames = StackWalker.getInstance()
                .walk(all -> all.map(frame -> frame.getClassName() + "." + frame.getMethodName()).toList());
        if (!frames.contains("io.kay.internal.turn.run.BroadcastPass.loop")
                || frames.stream().anyMatch(frame -> frame.startsWith("io.kay.internal.turn.request."))) {
            ALONE.add(number);
        }
    }

    @BeforeEach
    void forget() {
        ALONE.clear();
        DECODED.set(0);
    }

    private static ActorTestKit start() {
        ActorTestKit kay = ActorTestKit.of(Hen.class, Nest.class, Chick.class)
                .failurePolicy(FailurePolicy.UNDO)
                .inOrder()
                .allowFailures();
        Actors<Hen> hens = kay.actors(Hen.class);
        IntStream.range(0, COUNT).forEach(number -> hens.spawn(hens.birth(hen -> hen.born(number))));
        return kay;
    }

    private static List<List<Integer>> states(ActorTestKit kay) {
        Actors<Hen> hens = kay.actors(Hen.class);
        return kay.collect(hens.all(), hens.question(Hen::state), toList());
    }

    private static List<Integer> mothers(ActorTestKit kay) {
        Actors<Chick> chicks = kay.actors(Chick.class);
        return kay.collect(chicks.all(), chicks.question(Chick::mother), toList());
    }

    @Test
    void onlyTheInstancesThatThrowLoseTheirWritesSendsAndBirths() {
        try (ActorTestKit kay = start()) {
            Actors<Hen> hens = kay.actors(Hen.class);

            hens.send(hens.all(), hen -> hen.live(new Terrain(new int[] {3, 4})));
            kay.run();

            List<Integer> succeeded = IntStream.range(0, COUNT).filter(number -> !fails(number)).boxed().toList();
            assertThat(states(kay)).containsExactlyInAnyOrderElementsOf(IntStream.range(0, COUNT)
                    .filter(number -> !dies(number))
                    .mapToObj(number -> fails(number) ? List.of(number, 0, 0) : List.of(number, 3 + number % 2, 1))
                    .toList());
            assertThat(mothers(kay)).containsExactlyInAnyOrderElementsOf(succeeded);
            assertThat(kay.actors(Nest.class).of(-1).lay(0)).isEqualTo(succeeded.size());
            assertThat(kay.parked()).hasSize(COUNT - succeeded.size());
            assertThat(ALONE).isEmpty();
            assertThat(DECODED).as("a failure reads the message again, but a success does not")
                    .hasValueLessThan(COUNT / 4);
        }
    }

    @Test
    void aHandlerThatChangesAnArrayGetsItsOwn() {
        try (ActorTestKit kay = start()) {
            Actors<Hen> hens = kay.actors(Hen.class);

            hens.send(hens.all(), hen -> hen.dig(new Terrain(new int[] {5})));

            assertThat(states(kay)).hasSize(COUNT).allMatch(state -> state.get(1) == 5);
        }
    }

    @Test
    void aHandlerThatCallsTakesEffectOnceInEachInstance() {
        try (ActorTestKit kay = start()) {
            Actors<Hen> hens = kay.actors(Hen.class);

            hens.send(hens.all(), Hen::visit);
            kay.advance(Duration.ofSeconds(1));

            assertThat(states(kay)).hasSize(COUNT).allMatch(state -> state.get(1) == 1);
        }
    }

    @Test
    void soDoesOneWhoseCallWasNotExpected() {
        try (ActorTestKit kay = start()) {
            Actors<Hen> hens = kay.actors(Hen.class);

            hens.send(hens.all(), Hen::roam);
            kay.advance(Duration.ofSeconds(1));

            assertThat(states(kay)).hasSize(COUNT).allMatch(state -> state.get(1) == (state.get(0) % 7 == 6 ? 11 : 10));
            assertThat(mothers(kay)).hasSize(COUNT).doesNotHaveDuplicates();
        }
    }

    @Test
    void aViewIsCopiedForAnAskerAfterABroadcastHasDroppedIt() {
        try (ActorTestKit kay = start()) {
            Actors<Hen> hens = kay.actors(Hen.class);

            hens.send(hens.all(), Hen::path);

            assertThat(kay.collect(hens.all(), hens.question(Hen::path), toList())).hasSize(COUNT)
                    .allMatch(List::isEmpty);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheInstancesOfAnOpenTransactionWaitForIt(boolean keyed) {
        Set<Integer> locked = Set.of(0, 300, 301, 450, COUNT - 1);
        try (Engine kay = new ActorSystemBuilder().workers(1)
                .failurePolicy(FailurePolicy.UNDO)
                .askTimeout(Duration.ofMinutes(1))
                .actorType(Hen.class)
                .actorType(Perch.class)
                .actorType(Nest.class)
                .actorType(Chick.class)
                .start()) {
            Actors<Hen> hens = kay.actors(Hen.class);
            Actors<Perch> perches = kay.actors(Perch.class);
            List<Id<Hen>> ids = IntStream.range(0, COUNT).mapToObj(n -> hens.create(hen -> hen.born(n))).toList();
            IntStream.range(0, COUNT).forEach(number -> perches.of(number).build());

            kay.transactions().run(() -> {
                for (int number : locked) {
                    if (keyed) {
                        perches.of(number).climb(1);
                    } else {
                        hens.of(ids.get(number)).climb(1);
                    }
                }
                int meanwhile = CompletableFuture.supplyAsync(() -> {
                    if (keyed) {
                        perches.send(perches.all(), perch -> perch.climb(2));
                        return perches.of(COUNT - 2).height();
                    }
                    hens.send(hens.all(), hen -> hen.climb(2));
                    return hens.of(ids.get(COUNT - 2)).state().get(1);
                }, task -> Thread.ofPlatform().start(task)).join();
                assertThat(meanwhile).isEqualTo(2);
            });

            for (int number = 0; number < COUNT; number++) {
                assertThat(keyed ? perches.of(number).height() : hens.of(ids.get(number)).state().get(1))
                        .isEqualTo(locked.contains(number) ? 12 : 2);
            }
            assertThat(ALONE).isEqualTo(locked);
        }
    }
}
