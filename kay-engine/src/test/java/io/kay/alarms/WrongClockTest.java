package io.kay.alarms;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.MachineClock;
import io.kay.simulation.Simulation;

/** What a wall clock that is wrong for a while leaves behind. */
@Slow
class WrongClockTest {

    private static final Duration YEAR = ofDays(365);

    /** What the next start finds. */
    enum Stored {
        SNAPSHOT, COMMITS
    }

    @ActorType
    abstract static class Till implements Actor<Till> {
        record Open() implements Spawning<Till> {}

        record Beat(int timer) implements Message<Till> {}

        record Plan(Instant audit, Instant closing) implements Message<Till> {}

        record Pay(@RequestId(keep = "5m") String request) implements Question<Till, Long> {}

        record Now() implements Question<Till, Instant> {}

        abstract Alarm report();

        abstract Alarm audit();

        abstract Alarm closing();

        abstract String beats();

        abstract void beats(String value);

        abstract long paid();

        abstract void paid(long value);

        @Spawn
        void open(Open open) {
            report().after(ofSeconds(10));
        }

        @Receive
        void beat(Beat beat) {
            beats(beats() + beat.timer());
        }

        @Receive
        void plan(Plan plan) {
            audit().at(plan.audit());
            closing().at(plan.closing());
        }

        @Receive
        long pay(Pay pay) {
            paid(paid() + 1);
            return paid();
        }

        @Receive
        Instant now(Now question, World world) {
            return world.now();
        }

        @OnAlarm(value = "report", every = "10s")
        void onReport() {
            beats(beats() + 0);
        }

        @OnAlarm(value = "audit", every = "1d")
        void onAudit() {}

        @OnAlarm("closing")
        void onClosing() {}
    }

    @ActorType(name = "Basket")
    @ExpireWhenIdle("320s")
    abstract static class Basket implements Actor<Basket> {
        record Take() implements Spawning<Basket> {}

        @Spawn
        void take(Take take) {}
    }

    @ActorType(name = "Basket")
    abstract static class LastingBasket implements Actor<LastingBasket> {
        record Take() implements Spawning<LastingBasket> {}

        @Spawn
        void take(Take take) {}
    }

    private final Simulation simulation = Simulation.inOrder();
    private final MachineClock clock = new MachineClock(simulation);
    @TempDir private Path directory;
    private Class<?> baskets = Basket.class;
    private Stored stored = Stored.SNAPSHOT;
    private Engine system;
    private Id<Till> till;

    private void start() {
        ActorSystemBuilder builder = clock.drive(new ActorSystemBuilder().actorType(Till.class).actorType(baskets))
                .partitions(1)
                .turnMessages(1)
                .snapshots(SnapshotSettings.in(directory).onShutdown(stored == Stored.SNAPSHOT))
                .commits(stored == Stored.COMMITS);
        system = FastDisk.use(builder).start();
    }

    private void begin(Stored kind) {
        stored = kind;
        start();
        till = system.spawn(new Till.Open());
        system.timer("every").sendEvery(ofSeconds(10), till, new Till.Beat(1));
        system.timer("rate").sendAtFixedRate(ofSeconds(10), till, new Till.Beat(2));
        system.sendEvery(ofSeconds(10), till, new Till.Beat(3));
        system.sendAtFixedRate(ofSeconds(10), till, new Till.Beat(4));
        pass(ofSeconds(1));
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private void restart(Duration down, Duration wrongBy) {
        system.close();
        ClockProbe.skip(simulation, down);
        clock.wrongBy(wrongBy);
        start();
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            for (int steps = 0; simulation.step(); steps++) {
                assertThat(steps).as("steps without rest").isLessThan(10_000);
            }
        } while (simulation.moveToTimer(end));
    }

    private <R> R result(CompletableFuture<R> future) {
        pass(Duration.ofMillis(100));
        assertThat(future).isDone();
        return future.join();
    }

    private long pay(String request) {
        return result(system.ask(till, new Till.Pay(request)));
    }

    private Instant now() {
        return result(system.ask(till, new Till.Now()));
    }

    private Map<String, Object> state() {
        return simulation.instance(till).orElseThrow().state();
    }

    /** A digit for each firing: 0 for the alarm, else the number of the timer. */
    private String beats() {
        return (String) state().get("beats");
    }

    private long baskets() {
        return system.actors(baskets).count();
    }

    private void wrongForSeconds(Duration by) {
        clock.wrongBy(by);
        pass(ofSeconds(4));
    }

    /** In one period, the alarm and each of the four timers fire exactly once. */
    private void assertRepeatingWorkRuns() {
        pass(ofSeconds(2));
        int before = beats().length();
        pass(ofSeconds(10));
        assertThat(beats().substring(before).toCharArray()).containsExactlyInAnyOrder("01234".toCharArray());
    }

    /** Two baskets and two requests, of the last half minute, last for their five minutes and no longer. */
    private void assertBothExpireOnTime() {
        pass(ofMinutes(4));
        assertThat(baskets()).isEqualTo(2);
        assertThat(List.of(pay("first"), pay("second"))).containsExactly(1L, 2L);
        pass(ofMinutes(2));
        assertThat(baskets()).isZero();
        assertThat(List.of(pay("first"), pay("second"))).containsExactly(3L, 4L);
    }

    private void use(String request) {
        system.spawn(new Basket.Take());
        pay(request);
    }

    @ParameterizedTest
    @EnumSource
    void aJumpAheadAndBackLeavesNothingBehind(Stored kind) {
        begin(kind);
        use("first");
        wrongForSeconds(YEAR);
        use("second");
        clock.wrongBy(ZERO);

        assertRepeatingWorkRuns();
        assertThat(now()).isBetween(clock.trueTime().minusSeconds(1), clock.trueTime());
        assertBothExpireOnTime();
    }

    @ParameterizedTest
    @EnumSource
    void whatWasStoredDuringAJumpRecoversUnderTheRightClock(Stored kind) {
        begin(kind);
        use("first");
        wrongForSeconds(YEAR);
        use("second");
        restart(ofSeconds(1), ZERO);

        assertRepeatingWorkRuns();
        assertBothExpireOnTime();
    }

    @ParameterizedTest
    @EnumSource
    void aStopRightAfterTheCorrectionLeavesThePullingBackToTheNextStart(Stored kind) {
        begin(kind);
        wrongForSeconds(YEAR);
        clock.wrongBy(ZERO);
        var _ = system.timer("every").pending(); // reads the clock, but no tick follows
        restart(ofSeconds(1), ZERO);

        assertRepeatingWorkRuns();
    }

    @ParameterizedTest
    @EnumSource
    void aJumpThatStaysDoesNotCountAfterARestartEither(Stored kind) {
        begin(kind);
        use("first");
        wrongForSeconds(ofHours(2));
        result(system.snapshot());
        use("second");
        restart(ofSeconds(1), ofHours(2));

        assertRepeatingWorkRuns();
        assertBothExpireOnTime();
    }

    @ParameterizedTest
    @EnumSource
    void aJumpIntoThePastAndBackIsNotFollowed(Stored kind) {
        begin(kind);
        use("first");
        wrongForSeconds(YEAR.negated());
        use("second");
        assertRepeatingWorkRuns();
        assertThat(now()).isBetween(clock.trueTime().minusSeconds(1), clock.trueTime());
        clock.wrongBy(ZERO);

        assertRepeatingWorkRuns();
        assertBothExpireOnTime();
    }

    @Test
    void aClockThatStaysBackIsFollowedAfterTenMinutes() {
        clock.wrongBy(YEAR);
        begin(Stored.SNAPSHOT);
        clock.wrongBy(ZERO);
        pass(ofMinutes(10).minusSeconds(5));
        use("first");
        pass(ofSeconds(10));
        use("second");

        assertThat(now()).isBetween(clock.trueTime().minusSeconds(1), clock.trueTime());
        assertRepeatingWorkRuns();
        assertBothExpireOnTime();
    }

    @ParameterizedTest
    @EnumSource
    void aFirstStartWithAWrongClockRecovers(Stored kind) {
        clock.wrongBy(YEAR);
        begin(kind);
        use("first");
        restart(ofSeconds(1), ZERO);
        use("second");

        assertRepeatingWorkRuns();
        assertBothExpireOnTime();
    }

    @ParameterizedTest
    @EnumSource
    void aStartOnAMachineWithAWrongClockAndOneBackLoseNothing(Stored kind) {
        begin(kind);
        use("first");
        for (Duration wrongBy : List.of(YEAR, ofDays(-2))) {
            restart(ofSeconds(1), wrongBy);
            pass(ofSeconds(2));
            if (wrongBy.isNegative()) {
                use("second");
            }
            restart(ofSeconds(1), ZERO);
            assertRepeatingWorkRuns();
        }

        assertBothExpireOnTime();
    }

    @ParameterizedTest
    @EnumSource
    void downtimeEndsRequestsAndDelaysExpiryAlsoInTheReplayOfTwoRuns(Stored kind) {
        begin(kind);
        use("first");
        restart(ofDays(30), ZERO);
        pass(ofSeconds(1));
        assertThat(baskets()).isOne();
        assertThat(pay("first")).isEqualTo(2);
        pass(ofMinutes(6));
        assertThat(baskets()).isZero();

        restart(ofSeconds(1), ZERO);
        pass(ofSeconds(1));
        assertThat(baskets()).isZero();
        assertThat(state()).containsEntry("paid", 2L);
    }

    /** Its run made three payments for two baskets, and its clock was a year ahead for six minutes. */
    @Test
    void aStoredJournalDecidesAsItsRunDid() {
        List<String> noted = KilledJournals.unpack("wrong-clock", directory);
        ClockProbe.skip(simulation, Duration.ofNanos(Long.parseLong(noted.get(0)) - simulation.time()));
        till = Id.parse(noted.get(1));

        start();
        pass(ZERO);

        assertThat(state()).containsEntry("paid", 3L).hasToString(noted.get(2));
        assertThat(baskets()).isOne();
    }

    @Test
    void aStoredTickOfTheWrongTimeFiresNothing() {
        begin(Stored.SNAPSHOT);
        Instant tomorrow = clock.trueTime().plus(ofDays(1));
        system.send(till, new Till.Plan(tomorrow, tomorrow));
        pass(ofSeconds(1));
        clock.wrongBy(YEAR);
        simulation.moveToTimer(simulation.time() + ofSeconds(1).toNanos());
        while (beats().isEmpty()) { // a tick fires timers first, and alarms in a later turn
            assertThat(simulation.step()).isTrue();
        }
        system.stop(ZERO);
        restart(ZERO, ZERO);
        pass(ofSeconds(1));

        assertThat(state()).containsEntry("closing", tomorrow).containsEntry("audit", tomorrow);
    }

    @Test
    void timesThatWereSetFarAheadOnPurposeStay() {
        begin(Stored.SNAPSHOT);
        Instant far = clock.trueTime().plus(ofDays(400));
        system.send(till, new Till.Plan(far, far));
        system.timer("far").sendAfter(ofDays(400), till, new Till.Beat(5));
        wrongForSeconds(YEAR);
        system.timer("soon").sendAfter(ofMinutes(1), till, new Till.Beat(6));
        wrongForSeconds(ZERO);
        assertThat(state()).containsEntry("closing", far).containsEntry("audit", far);
        Instant near = clock.trueTime().plus(ofDays(30));
        system.send(till, new Till.Plan(near, far));
        restart(ZERO, ZERO);
        pass(ofMinutes(1));

        assertThat(state()).containsEntry("audit", near);
        assertThat(system.timer("far").pending().orElseThrow().due()).isEqualTo(far);
        assertThat(beats()).containsOnlyOnce("6");
    }

    @Test
    void aDailyAlarmDoesNotFireTwiceForACorrectionOfMinutes() {
        begin(Stored.SNAPSHOT);
        Instant noon = clock.trueTime().plus(ofMinutes(2));
        system.send(till, new Till.Plan(noon, noon));
        wrongForSeconds(ofMinutes(5));
        wrongForSeconds(ZERO);

        assertThat(state()).containsEntry("audit", noon.plus(ofDays(1)));
    }

    @ParameterizedTest
    @EnumSource(names = {"SNAPSHOT", "COMMITS"})
    void aTypeThatGainsExpiryAfterAJumpCountsFromTheUpgrade(Stored kind) {
        baskets = LastingBasket.class;
        begin(kind);
        system.spawn(new LastingBasket.Take());
        wrongForSeconds(YEAR);
        pay("first");
        baskets = Basket.class;
        restart(ZERO, YEAR.multipliedBy(2));

        pass(ofMinutes(5));
        assertThat(baskets()).isOne();
        pass(ofMinutes(1));
        assertThat(baskets()).isZero();
    }
}
