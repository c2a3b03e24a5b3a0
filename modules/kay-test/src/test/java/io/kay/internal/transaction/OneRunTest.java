package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Message;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.fixtures.Promise;
import io.kay.plain.Calls;
import io.kay.query.Query;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.LossyCalls;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;
import io.kay.transaction.Unique;
import io.kay.value.GeneratedKey;

/** A handler that only sets unique values runs once, and all that it has done counts or is dropped together. */
@Promise(page = "docs/unique-values.md", value = "A handler that only sets unique values runs once")
class OneRunTest {

    @SuppressWarnings("kay") // it counts runs
    private static final AtomicInteger RUNS = new AtomicInteger();

    @ActorType
    public static class Client {

        private World world;
        @Key private int number;
        @Unique private @Nullable String token;
        @Unique private @Nullable Long serial;
        private List<String> tokens = new ArrayList<>();
        private Alarm rotation;

        public List<String> renew() {
            serial = (long) RUNS.incrementAndGet();
            token = "t" + serial;
            tokens.add(token);
            return tokens;
        }

        public List<String> renewOnce(@RequestId String request) {
            return renew();
        }

        public void open() {}

        public void wind() {
            rotation.after(Duration.ofMinutes(1));
        }

        @OnAlarm("rotation")
        void rotate() {
            var _ = renew();
        }

        public List<String> tokens() {
            return tokens;
        }

        public Fate leave() {
            RUNS.incrementAndGet();
            return Fate.DIE;
        }

        public void choose(String wanted, Id<Diary> diary) {
            RUNS.incrementAndGet();
            token = wanted;
            tokens.add(wanted);
            world.send(Diary.class, diary, each -> each.note("send"));
            world.send(Diary.class, world.create(Diary.class, Diary::open), each -> each.note("child"));
            var _ = world.sendAfter(Duration.ofSeconds(1), diary, note("timer"));
            world.sendAfter(Duration.ofSeconds(1), diary, note("cancelled")).cancel();
            world.ask(Diary.class, diary, Diary::read)
                    .thenSend(diary, _ -> note("ask"))
                    .orElseSend(diary, note("no answer"));
            world.offload(() -> "offload").thenSend(diary, OneRunTest::note).orElseSend(diary, note("no work"));
        }
    }

    private static Message<Diary> note(String text) {
        return Calls.message(Diary.class, diary -> diary.note(text));
    }

    @ActorType
    public static class Diary {

        private List<String> notes = new ArrayList<>();

        @Spawn
        public void open() {}

        public void note(String text) {
            notes.add(text);
        }

        public List<String> read() {
            return notes;
        }
    }

    @ActorType
    public static class Badge {

        @Key @GeneratedKey private long number;
        @Unique private String code;

        @Spawn
        public void issue() {
            code = "c" + RUNS.incrementAndGet();
        }
    }

    @ActorType
    public static class Hall {
        private static final String ROW = "A row of seats with a long name, as an initial value must be a constant. ";
        private static final String BLOCK = ROW + ROW + ROW + ROW + ROW + ROW + ROW + ROW + ROW + ROW + ROW + ROW;

        @Key private int number;
        @Unique private @Nullable String name;
        private List<String> seats = new ArrayList<>(List.of("box", BLOCK, BLOCK, BLOCK, BLOCK, BLOCK, BLOCK));

        public void open(String wanted) {
            name = wanted;
            seats.removeFirst();
        }

        public List<String> seats() {
            return seats;
        }
    }

    private static void everywhere(ActorTestKitBuilder.Scenario scenario) {
        ActorTestKit.of(Client.class, Diary.class, Badge.class).seeds(1, scenario);
        ActorTestKit.of(Client.class, Diary.class, Badge.class).machines(3).seeds(2, scenario);
    }

    private static void assertRuns(int expected, ActorTestKit kay, Runnable way) {
        int before = RUNS.get();
        way.run();
        kay.run();
        assertThat(RUNS.get() - before).isEqualTo(expected);
    }

    @Test
    void eachWayRunsItsHandlerOnce() {
        everywhere(kay -> {
            Actors<Client> clients = kay.actors(Client.class);
            Client ann = clients.of(1);

            assertRuns(1, kay, () -> assertThat(ann.renew()).containsExactly("t" + RUNS.get()));
            assertRuns(1, kay, () -> clients.send(1, Client::renew));
            assertRuns(1, kay, () -> assertThat(ann.renewOnce("r")).isEqualTo(ann.renewOnce("r")));
            assertRuns(1, kay, () -> clients.send(clients.all(), Client::renew));
            assertRuns(1, kay, () -> kay.transactions().run(ann::renew));
            assertRuns(1, kay, () -> kay.transactions().run(() -> ann.renewOnce("s")));
            ann.wind();
            assertRuns(1, kay, () -> kay.advance(Duration.ofMinutes(2)));
            assertThat(ann.tokens()).hasSize(7).doesNotHaveDuplicates();
            assertThat(Query.from(kay.actors(Claim.class)).count().join()).isEqualTo(2);
            assertRuns(1, kay, ann::leave);
            assertThat(Query.from(kay.actors(Claim.class)).count().join()).isZero();
        });
    }

    @Test
    void aBirthRunsOnceWithAGivenKeyAndWithAGeneratedOne() {
        everywhere(kay -> {
            for (long number = -6; number < 0; number++) {
                assertRuns(1, kay, () -> kay.actors(Badge.class).create(Long.class, Badge::issue));
                assertRuns(1, kay, kay.actors(Badge.class).of(number)::issue);
            }
        });
    }

    @Test
    void theFirstBirthsOfAClusterRunOnceWhileItsDomainsAgreeOnTheRule() throws IOException {
        Simulation simulation = Simulation.seeded(1);
        try (CrashingDomains domains = new CrashingDomains(simulation, 2, builder -> builder.actorType(Badge.class))) {
            LossyCalls calls = new LossyCalls(simulation);
            domains.all().forEach(domain -> calls.connect(domain.engine()));
            Actors<Badge> badges = domains.all().getFirst().engine().actors(Badge.class);
            int before = RUNS.get();

            IntStream.range(0, 6).forEach(_ -> badges.create(Long.class, Badge::issue));

            assertThat(RUNS.get() - before).isEqualTo(6);
        }
    }

    @Test
    void ofRivalsForOneValueEachRunsOnceAndOnlyTheWinnerHasEffects() {
        everywhere(kay -> {
            Actors<Diary> diaries = kay.actors(Diary.class);
            Actors<Client> clients = kay.actors(Client.class);
            Id<Diary> diary = diaries.create(Diary::open);
            IntStream.range(0, 6).forEach(number -> clients.of(number).open());

            assertRuns(6, kay, () -> IntStream.range(0, 6)
                    .forEach(number -> clients.run(number, client -> client.choose("same", diary)).isDone()));
            kay.advance(Duration.ofMinutes(1));

            assertThat(diaries.of(diary).read()).containsExactlyInAnyOrder("send", "timer", "ask", "offload");
            assertThat(Query.from(diaries).count().join()).isEqualTo(2);
            assertThat(IntStream.range(0, 6).map(number -> clients.of(number).tokens().size()).sum()).isOne();
            assertThat(kay.deadLetters()).isEmpty();
        });
    }

    @Test
    void aFirstUseKeepsItsChangeOfALargeInitialCollection() {
        ActorTestKit.of(Hall.class).seeds(1, kay -> {
            Hall hall = kay.actors(Hall.class).of(1);
            hall.open("Odeon");

            assertThat(hall.seats()).hasSize(6).containsOnly(Hall.BLOCK);
        });
    }
}
