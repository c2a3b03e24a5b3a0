package io.kay.alarms;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.PanicScope;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.TextMap;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/** Instances whose idle time is over while they wait for something, or owe an answer. */
@Slow
class IdleWorkTest {

    /** Each takes five minutes, and the last two never end. */
    enum Work {
        ALARM, TIMER, NAMED_TIMER, TIMER_OF_ALARM, ASK, ASK_THAT_TIMES_OUT, REPEATING_ALARM, REPEATING_TIMER
    }

    /** Where a handle is kept. */
    enum Place {
        FIELD, RECORD, LIST, BOUNDED_LIST, LONG_MAP, TEXT_MAP
    }

    record Waiting(int since, Answer<String> answer) {}

    @ActorType
    @ExpireWhenIdle("64s")
    abstract static class Booking implements Actor<Booking> {
        record Open() implements Spawning<Booking> {}

        record Begin(Work work, Id<Porter> porter) implements Message<Booking> {}

        record Done() implements Message<Booking> {}

        record Call(Id<Porter> porter) implements Message<Booking> {}

        record Fail() implements Message<Booking> {}

        record Await(Place place) implements Question<Booking, String> {}

        record Request(@RequestId(keep = "30s") String id) implements Question<Booking, String> {}

        record Leave(boolean answers) implements Question<Booking, String> {}

        record Finish(boolean answers, Fate fate) implements Message<Booking> {}

        abstract Alarm release();

        abstract Alarm prepare();

        abstract Alarm beat();

        abstract int done();

        abstract void done(int value);

        abstract Answer<String> asker();

        abstract void asker(Answer<String> value);

        abstract Waiting first();

        abstract void first(Waiting value);

        abstract RecordList<Waiting> list();

        abstract @MaxLength(3) RecordList<Waiting> few();

        abstract LongMap<Waiting> byNumber();

        abstract TextMap<Waiting> byName();

        @Spawn
        void open(Open open) {}

        @Receive
        void begin(Begin begin, World world) {
            Duration time = ofMinutes(5);
            switch (begin.work()) {
                case ALARM -> release().after(time);
                case TIMER -> world.sendAfter(time, id(), new Done());
                case NAMED_TIMER -> world.timer("done").sendAfter(time, id(), new Done());
                case TIMER_OF_ALARM -> prepare().after(ofSeconds(64));
                case ASK -> world.ask(begin.porter(), new Porter.Fetch(), ofHours(1)).thenSend(id(), _ -> new Done());
                case ASK_THAT_TIMES_OUT ->
                    world.ask(begin.porter(), new Porter.Ignore(), time).orElseSend(id(), new Done());
                case REPEATING_ALARM -> beat().after(ofSeconds(10));
                case REPEATING_TIMER -> world.sendEvery(time, id(), new Done());
            }
        }

        @Receive
        void call(Call call, World world) {
            world.ask(call.porter(), new Porter.Greet(), ofHours(1)).thenSend(id(), _ -> new Done());
        }

        @OnAlarm("release")
        void released() {
            done(done() + 1);
        }

        @OnAlarm("prepare")
        void prepared(World world) {
            world.sendAfter(ofSeconds(236), id(), new Done());
        }

        @OnAlarm(value = "beat", every = "10s")
        void beats() {}

        @Receive
        void finished(Done done) {
            done(done() + 1);
        }

        @Receive
        void fail(Fail fail) {
            throw new IllegalStateException("planned");
        }

        @Receive
        void await(Await question, Answer<String> answer) {
            Waiting waiting = new Waiting(7, answer);
            switch (question.place()) {
                case FIELD -> asker(answer);
                case RECORD -> first(waiting);
                case LIST -> list().add(waiting);
                case BOUNDED_LIST -> few().add(waiting);
                case LONG_MAP -> byNumber().put(byNumber().size(), waiting);
                case TEXT_MAP -> byName().put("guest " + byName().size(), waiting);
            }
        }

        @Receive
        void request(Request question, Answer<String> answer) {
            asker(answer);
        }

        @Receive
        Fate leave(Leave question, Answer<String> answer, World world) {
            if (question.answers()) {
                world.answer(answer, "bye");
            }
            return Fate.DIE;
        }

        @Receive
        Fate finish(Finish finish, World world) {
            if (finish.answers()) {
                world.answer(asker(), "finished");
            }
            return finish.fate();
        }
    }

    /** Answers at once, five minutes late, or never. */
    @ActorType
    abstract static class Porter implements Actor<Porter> {
        record Hire() implements Spawning<Porter> {}

        record Fetch() implements Question<Porter, String> {}

        record Greet() implements Question<Porter, String> {}

        record Ignore() implements Question<Porter, String> {}

        record Watch(Id<Booking> booking) implements Message<Porter> {}

        record Failed(String reason) implements Message<Porter> {}

        abstract Answer<String> asker();

        abstract void asker(Answer<String> value);

        abstract Alarm back();

        abstract String heard();

        abstract void heard(String value);

        @Spawn
        void hire(Hire hire) {}

        @Receive
        void fetch(Fetch question, Answer<String> answer) {
            asker(answer);
            back().after(ofMinutes(5));
        }

        @Receive
        String greet(Greet question) {
            return "hello";
        }

        @Receive
        void ignore(Ignore question, Answer<String> answer) {}

        @Receive
        void watch(Watch watch, World world) {
            world.ask(watch.booking(), new Booking.Await(Place.FIELD), ofHours(1))
                    .orElseSend(id(), failure -> new Failed(String.valueOf(failure.getMessage())));
        }

        @Receive
        void failed(Failed failed) {
            heard(failed.reason());
        }

        @OnAlarm("back")
        void isBack(World world) {
            world.answer(asker(), "fetched");
        }
    }

    /** Keeps a handle, passes it on and dies. */
    @ActorType
    abstract static class Relay implements Actor<Relay> {
        record Start() implements Spawning<Relay> {}

        record Run() implements Question<Relay, String> {}

        record Baton(List<Waiting> waiting) implements Spawning<Relay> {}

        abstract Answer<String> asker();

        abstract void asker(Answer<String> value);

        @Spawn
        void start(Start start) {}

        @Receive
        Fate run(Run question, Answer<String> answer, World world) {
            asker(answer);
            world.spawn(new Baton(List.of(new Waiting(0, answer))));
            return Fate.DIE;
        }

        @Spawn
        void take(Baton baton, World world) {
            world.answer(baton.waiting().getFirst().answer(), "relayed");
        }
    }

    /** Expires at once, and waits for what a test holds up. */
    @ActorType
    @ExpireWhenIdle("100ms")
    abstract static class Charge implements Actor<Charge> {
        static final Semaphore BANK = new Semaphore(0);
        static final AtomicInteger HANDLED = new AtomicInteger();

        record Make(boolean offloads) implements Spawning<Charge> {}

        record Charged() implements Message<Charge> {}

        @Spawn
        void make(Make make, World world) {
            if (make.offloads()) {
                world.offload(() -> {
                    BANK.acquire();
                    return 1;
                }).thenSend(id(), _ -> new Charged());
            }
        }

        @Receive
        void charged(Charged charged) {
            HANDLED.incrementAndGet();
        }
    }

    @TempDir private Path directory;
    private ActorTestKit kay = start(builder -> builder);
    private Id<Booking> booking = kay.trySpawn(new Booking.Open());

    private static ActorTestKit start(UnaryOperator<ActorSystemBuilder> settings) {
        return ActorTestKit.of(Booking.class, Porter.class)
                .settings(builder -> settings.apply(builder.partitions(1).askTimeout(ofHours(1))))
                .inOrder();
    }

    private void startAnew(UnaryOperator<ActorSystemBuilder> settings) {
        kay.close();
        kay = start(settings);
        booking = kay.trySpawn(new Booking.Open());
    }

    @AfterEach
    void stop() {
        kay.close();
    }

    private void begin(Work work) {
        kay.send(booking, new Booking.Begin(work, kay.trySpawn(new Porter.Hire())));
    }

    private CompletableFuture<String> ask(Question<Booking, String> question) {
        CompletableFuture<String> answer = kay.system().ask(booking, question);
        kay.run();
        return answer;
    }

    private static void assertRefused(CompletableFuture<String> answer, String reason) {
        assertThat(answer).isDone();
        assertThatThrownBy(answer::join).cause().isInstanceOf(RefusedException.class).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "REPEATING.*")
    void anInstanceStaysUntilItsWorkIsDoneAndNoOtherWithIt(Work work) {
        kay.spawn(new Booking.Open());
        begin(work);
        kay.advance(ofSeconds(305));
        assertThat(kay.count(Booking.class)).isOne();
        assertThat(kay.state(booking)).containsEntry("done", 1);

        kay.advance(ofSeconds(70));
        assertThat(kay.count(Booking.class)).isZero();
        assertThat(kay.deadLetters()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"ALARM", "TIMER", "NAMED_TIMER"})
    void storedWorkKeepsAnInstanceAfterARestart(Work work) {
        startAnew(builder -> builder.snapshots(SnapshotSettings.in(directory)));
        begin(work);
        kay.close();
        kay = start(builder -> builder.snapshots(SnapshotSettings.in(directory)));
        kay.advance(ofSeconds(305));

        assertThat(kay.state(booking)).containsEntry("done", 1);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "REPEATING.*")
    void whatRepeatsKeepsNobody(Work work) {
        begin(work);
        kay.advance(ofSeconds(70));
        assertThat(kay.count(Booking.class)).isZero();
    }

    @Test
    void aTickBetweenAReplyAndItsMessageEndsNobody() {
        for (int seed = 0; seed < 160; seed++) {
            kay.close();
            Simulation simulation = Simulation.seeded(seed);
            kay = new ActorTestKit(simulation.drive(new ActorSystemBuilder().actorType(Booking.class)
                    .actorType(Porter.class)
                    .partitions(1)).start(), simulation, "seed " + seed, "");
            booking = kay.trySpawn(new Booking.Open());
            kay.send(booking, new Booking.Call(kay.trySpawn(new Porter.Hire())));
            for (int steps = seed % 8; steps > 0; steps--) {
                kay.step();
            }
            ClockProbe.skip(simulation, ofSeconds(70));
            kay.run();

            assertThat(kay.deadLetters()).isEmpty();
        }
    }

    @Test
    void aCancelledTimerKeepsNobody() {
        begin(Work.NAMED_TIMER);
        kay.advance(ofSeconds(100));
        kay.system().timer("done").cancel();
        kay.advance(ofSeconds(70));
        assertThat(kay.count(Booking.class)).isZero();
    }

    @Test
    void messagesThatWaitedForAPanicAreHandledBeforeTheInstanceExpires() {
        startAnew(builder -> builder.failurePolicy(FailurePolicy.PANIC).panicScope(PanicScope.INSTANCE));
        kay.allowPanics().send(booking, new Booking.Fail());
        kay.send(booking, new Booking.Done());
        kay.advance(ofMinutes(5));
        var _ = kay.system().resume(kay.panics().getFirst().number(), ResumeAction.SKIP_MESSAGE);
        kay.advance(ofSeconds(1));

        assertThat(kay.state(booking)).containsEntry("done", 1);
    }

    @Test
    void offloadedWorkKeepsItsInstance() {
        Charge.BANK.drainPermits();
        Charge.HANDLED.set(0);
        try (Engine system = charges()) {
            system.spawn(new Charge.Make(true));
            system.trySpawn(new Charge.Make(false)).join();
            Awaitility.await().until(() -> system.actors(Charge.class).count() <= 1);
            Charge.BANK.release(2);
            Awaitility.await().until(() -> system.actors(Charge.class).count() == 0);
        }
        assertThat(Charge.HANDLED).hasValue(1);
    }

    @Test
    void soItDoesInTheReplayOfAJournal() {
        KilledJournals.unpack("charges", directory);
        Charge.BANK.drainPermits();
        Charge.BANK.release();
        Charge.HANDLED.set(0);

        try (Engine _ = charges()) { // the work ends at once, and its result is held back until its record
            Awaitility.await().until(() -> Charge.HANDLED.get() == 1);
        }
    }

    private Engine charges() {
        return FastDisk.use(new ActorSystemBuilder().actorType(Charge.class)
                .partitions(1)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))).start();
    }

    @ParameterizedTest
    @EnumSource
    void expiryRefusesTheAsksWhoseHandlesItHolds(Place place) {
        List<CompletableFuture<String>> answers = place == Place.FIELD || place == Place.RECORD
                ? List.of(ask(new Booking.Await(place)))
                : List.of(ask(new Booking.Await(place)), ask(new Booking.Await(place)));
        kay.advance(ofSeconds(63));
        assertThat(answers).noneMatch(CompletableFuture::isDone);

        kay.advance(ofSeconds(6));
        answers.forEach(answer -> assertRefused(answer, "Booking took the question, but expired as idle"));
    }

    @Test
    void anInstanceThatAskedLearnsOfTheExpiryToo() {
        Id<Porter> porter = kay.trySpawn(new Porter.Hire());
        kay.send(porter, new Porter.Watch(booking));
        kay.advance(ofSeconds(70));

        assertThat(kay.state(porter).get("heard")).asString().contains("expired as idle");
    }

    @Test
    void whoWaitsForARequestIsRefusedWhenItIsForgottenAlsoAfterARestart() {
        startAnew(builder -> builder.snapshots(SnapshotSettings.in(directory)));
        var _ = ask(new Booking.Request("a"));
        kay.close();
        kay = start(builder -> builder.snapshots(SnapshotSettings.in(directory)));
        CompletableFuture<String> repeated = ask(new Booking.Request("a"));
        kay.advance(ofSeconds(29));
        assertThat(repeated).isNotDone();

        kay.advance(ofSeconds(2));
        assertRefused(repeated, "has not answered within the keep");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInstanceThatDiesRefusesWhatItOwes(boolean withRequestId) {
        CompletableFuture<String> earlier =
                ask(withRequestId ? new Booking.Request("a") : new Booking.Await(Place.FIELD));
        CompletableFuture<String> last = ask(new Booking.Leave(false));

        assertRefused(earlier, "Booking took the question, but died");
        assertRefused(last, "Booking took the question, but died");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAnswerJustBeforeTheDeathCounts(boolean commits) {
        startAnew(builder -> builder.snapshots(SnapshotSettings.in(directory)).commits(commits));
        for (Question<Booking, String> question : List.<Question<Booking, String>>of(new Booking.Await(Place.FIELD),
                new Booking.Request("a"))) {
            CompletableFuture<String> answer = ask(question);
            kay.send(booking, new Booking.Finish(true, Fate.DIE));
            kay.advance(ofSeconds(1));
            assertThat(answer).isCompletedWithValue("finished");
            booking = kay.trySpawn(new Booking.Open());
        }
        assertThat(kay.ask(booking, new Booking.Leave(true))).isEqualTo("bye");
    }

    @Test
    void aHandleThatWasPassedOnOutlivesItsSender() {
        try (ActorTestKit relays = ActorTestKit.of(Relay.class).inOrder()) {
            assertThat(relays.ask(relays.trySpawn(new Relay.Start()), new Relay.Run())).isEqualTo("relayed");
        }
    }
}
