package io.kay.alarms;

import static io.kay.alarms.AlarmRun.START;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.AnswerPage;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.World;
import io.kay.alarms.Sleeper.Call;
import io.kay.alarms.Sleeper.InRows;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Formerly;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/** Alarms and idle expiry, in virtual time. */
class AlarmTest {

    @ActorType(name = "Sleeper")
    abstract static class Immortal implements Actor<Immortal> {
        record Born() implements Spawning<Immortal> {}

        @Formerly("once")
        abstract Alarm end();

        @Spawn
        void born(Born born) {}

        @OnAlarm("end")
        void ring() {}
    }

    @ActorType(name = "Sleeper")
    @ExpireWhenIdle("16s")
    abstract static class Mortal implements Actor<Mortal> {
        record Born() implements Spawning<Mortal> {}

        @Spawn
        void born(Born born) {}
    }

    private Simulation simulation = Simulation.inOrder();
    private final Map<Call, Consumer<Sleeper>> deeds = new EnumMap<>(Call.class);
    private final Set<Call> fatal = EnumSet.of(Call.IDLE);
    /** All calls but births, each with its second. */
    private final List<String> calls = new ArrayList<>();
    @TempDir private Path directory;
    private ActorTestKit kay;

    @BeforeEach
    void start() {
        start(sleepers());
    }

    private void start(ActorSystemBuilder builder) {
        simulation.drive(builder).partitions(1).turnMessages(64).snapshots(SnapshotSettings.in(directory));
        kay = new ActorTestKit(FastDisk.use(builder).start(), simulation, "in order", "inOrder()");
    }

    @AfterEach
    void stop() {
        kay.close();
    }

    private ActorSystemBuilder sleepers() {
        return Sleeper.builder(InRows.class, this::handle)
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(PanicScope.INSTANCE);
    }

    private Fate handle(Call call, Sleeper self, World world) {
        if (call != Call.BIRTH) {
            calls.add(call + " " + Duration.between(START, world.now()).toSeconds());
        }
        if (deeds.containsKey(call)) {
            deeds.get(call).accept(self);
        }
        return fatal.contains(call) ? Fate.DIE : Fate.LIVE;
    }

    private Id<InRows> spawn(Consumer<Sleeper> atBirth) {
        deeds.put(Call.BIRTH, atBirth);
        return kay.trySpawn(new InRows.Born());
    }

    private Id<InRows> spawnDueIn(int seconds) {
        return spawn(self -> self.once().after(ofSeconds(seconds)));
    }

    private void poke(Id<InRows> id, Consumer<Sleeper> deed) {
        deeds.put(Call.MESSAGE, deed);
        kay.send(id, new Sleeper.Poke());
        kay.run();
    }

    private void restart(int downSeconds, ActorSystemBuilder builder) {
        kay.close();
        ClockProbe.skip(simulation, ofSeconds(downSeconds));
        start(builder);
    }

    private void failOnce() {
        kay.allowPanics();
        deeds.put(Call.ONCE, _ -> {
            deeds.remove(Call.ONCE);
            throw new IllegalStateException("planned");
        });
    }

    @Test
    void onlyTheLastSettingFires() {
        poke(spawnDueIn(5), self -> self.once().at(START.plusSeconds(9)));
        poke(spawnDueIn(5), self -> self.once().after(ofSeconds(2)));
        poke(spawnDueIn(5), self -> self.once().cancel());
        calls.clear();
        kay.advance(ofSeconds(100));
        assertThat(calls).containsExactly("ONCE 2", "ONCE 9");
    }

    @Test
    void inspectionShowsAlarmsButNotTheIdleDeadline() {
        assertThat(kay.state(spawnDueIn(5)))
                .isEqualTo(Map.of("once", START.plusSeconds(5), "beat", "not set", "calls", 1L));
    }

    @Test
    void aRefusalUndoesTheCancellation() {
        Id<InRows> id = spawnDueIn(5);
        assertThatThrownBy(() -> kay.ask(id, new Sleeper.Regret())).isInstanceOf(RefusedException.class);
        kay.advance(ofSeconds(5));
        assertThat(calls).containsExactly("ONCE 5");
    }

    @Test
    void thePastIsDueAtOnceAndTheFarFutureNever() {
        Duration forever = ChronoUnit.FOREVER.getDuration();
        Instant far = Instant.parse("2999-01-01T00:00:00Z");
        Id<InRows> patient = spawn(self -> self.once().at(far));
        spawn(self -> self.once().at(Instant.MAX));
        spawn(self -> self.once().after(forever));
        kay.advance(ofSeconds(1));
        spawn(self -> self.once().at(Instant.MIN));
        spawn(self -> self.once().at(Instant.EPOCH));
        spawn(self -> self.once().after(forever.negated()));
        kay.advance(ofSeconds(100));
        assertThat(calls).containsExactly("ONCE 1", "ONCE 1", "ONCE 1");
        assertThat(kay.state(patient)).containsEntry("once", far);
    }

    @Test
    void anAlarmThatIsAlwaysOverdueLetsMessagesIn() {
        deeds.put(Call.ONCE, self -> self.once().at(START));
        Id<InRows> id = spawnDueIn(0);
        kay.run(20);
        poke(id, self -> self.once().cancel());
        assertThat(calls).startsWith("ONCE 0", "ONCE 0").endsWith("MESSAGE 0");
    }

    @Test
    void anAlarmCannotBeUsedOutsideAHandler() {
        List<Alarm> kept = new ArrayList<>();
        spawn(self -> kept.add(self.once()));
        assertThatThrownBy(() -> kept.getFirst().after(Duration.ZERO)).hasMessageContaining("cannot be kept");
    }

    @Test
    void anAlarmDoesNotOvertakeAMessageThatWasSentInTime() {
        deeds.put(Call.MESSAGE, self -> self.once().cancel());
        for (int seed = 0; seed < 20; seed++) {
            kay.close();
            simulation = Simulation.seeded(seed);
            start();
            Id<InRows> id = spawnDueIn(5);
            kay.send(id, new Sleeper.Poke());
            ClockProbe.skip(simulation, ofSeconds(5));
            kay.run();
        }
        assertThat(calls).containsOnly("MESSAGE 5");
    }

    @Test
    void afterDowntimeEachOverdueAlarmFiresOnceAndBeforeNewMessages() {
        Id<InRows> id = spawn(self -> {
            self.once().after(ofSeconds(7));
            self.beat().after(ofSeconds(3));
        });
        restart(50, Sleeper.builder(Sleeper.InColumns.class, this::handle));
        kay.send(id, new Sleeper.Poke());
        kay.advance(ofSeconds(15));
        assertThat(calls).containsExactly("BEAT 50", "ONCE 50", "MESSAGE 50", "BEAT 53", "BEAT 63");
    }

    @Test
    @Slow
    void aLargeStoreAnswersBeforeItsAlarmsAreIndexedAndACutWithinTheTickLosesNone() {
        Id<InRows> id = spawnDueIn(5);
        Stream.generate(InRows.Born::new).limit(39_999).forEach(kay::spawn);
        kay.run();
        fatal.add(Call.ONCE);
        restart(10, sleepers());
        assertThat(kay.ask(id, new Sleeper.Calls())).isEqualTo(1);
        while (calls.isEmpty()) {
            assertThat(kay.step()).isTrue();
        }
        kay.system().stop(Duration.ZERO);
        assertThat(calls.size()).isLessThan(40_000);
        start();
        kay.run();
        assertThat(calls.size()).isEqualTo(40_000);
        assertThat(kay.count(InRows.class)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"INSTANCE, RETRY_MESSAGE, ONCE 5;ONCE 9;MESSAGE 9", "SYSTEM, RETRY_MESSAGE, ONCE 5;ONCE 9;MESSAGE 9",
            "INSTANCE, SKIP_MESSAGE, ONCE 5;MESSAGE 9", "SYSTEM, SKIP_MESSAGE, ONCE 5;MESSAGE 9",
            "INSTANCE, KILL_INSTANCE, ONCE 5"})
    void aPanicHasEvidenceAndIsResolvedLikeThatOfAMessage(PanicScope scope, ResumeAction action, String expected) {
        restart(0, sleepers().panicScope(scope));
        failOnce();
        Id<InRows> id = spawnDueIn(5);
        kay.advance(ofSeconds(9));
        kay.send(id, new Sleeper.Poke());
        kay.run();
        Panic panic = kay.panics().getFirst();
        assertThat(panic.subject()).isEqualTo("alarm once");
        assertThat(panic.before()).containsEntry("calls", 1L)
                .containsKey("once")
                .doesNotContainEntry("once", "not set");
        assertThat(panic.after()).containsEntry("calls", 2L).containsEntry("once", "not set");
        var _ = kay.system().resume(panic.number(), action);
        kay.advance(ofSeconds(9));
        assertThat(calls).containsExactly(expected.split(";", -1));
    }

    @Test
    void aRestartRollsAPanicBackAndRetriesTheAlarmFirst() {
        failOnce();
        Id<InRows> id = spawnDueIn(5);
        kay.advance(ofSeconds(5));
        kay.send(id, new Sleeper.Poke());
        restart(1, sleepers());
        assertThat(kay.ask(id, new Sleeper.Calls())).isEqualTo(3);
        assertThat(calls).containsExactly("ONCE 5", "ONCE 6", "MESSAGE 6");
    }

    @Test
    void thePausedInstancesAlarmWaitsWithoutTicks() {
        kay.faults().panicOn("alarm beat"::equals);
        spawn(self -> self.beat().after(ofSeconds(1)));
        kay.advance(ofSeconds(1));
        long steps = kay.steps();
        kay.advance(ofSeconds(50));
        assertThat(kay.steps()).isEqualTo(steps);
        var _ = kay.system().resume(kay.panics().getFirst().number(), ResumeAction.SKIP_MESSAGE);
        kay.advance(ofSeconds(10));
        assertThat(calls).containsExactly("BEAT 61");
    }

    @Test
    void onlyMessagesAndQuestionsToOneInstanceKeepItAlive() {
        Id<InRows> id = spawnDueIn(500);
        kay.advance(ofSeconds(150));
        kay.send(id, new Sleeper.Poke());
        kay.advance(ofSeconds(150));
        kay.ask(id, new Sleeper.Calls());
        kay.advance(ofSeconds(151));
        assertThatThrownBy(() -> kay.ask(id, new Sleeper.Regret())).isInstanceOf(RefusedException.class);
        kay.advance(ofSeconds(100));
        Id<InRows> all = kay.system().all(InRows.class);
        kay.send(all, new Sleeper.Poke());
        kay.collect(all, new Sleeper.Calls(), Collectors.counting());
        var _ = kay.system().askNext(all, new Sleeper.Calls(), AnswerPage.START, 10);
        kay.advance(ofSeconds(1000));
        assertThat(calls).containsExactly("MESSAGE 150", "ONCE 500", "MESSAGE 551", "IDLE 620");
        assertThat(kay.count(InRows.class)).isZero();
    }

    @Test
    void anIdleInstanceThatLivesOnIsAskedAgain() {
        fatal.clear();
        kay.spawn(new InRows.Born());
        kay.advance(ofSeconds(400));
        assertThat(calls).containsExactly("IDLE 160", "IDLE 320");
    }

    @Test
    void upgradesRenameAnAlarmAndRemoveAndAddExpiry() {
        Id<InRows> id = spawnDueIn(1000);
        restart(500, new ActorSystemBuilder().actorType(Immortal.class).discardFields(Set.of("Sleeper.calls")));
        assertThat(kay.state(id)).isEqualTo(Map.of("end", START.plusSeconds(1000)));
        kay.advance(ofSeconds(500));
        assertThat(kay.state(id)).isEqualTo(Map.of("end", "not set"));
        restart(500, new ActorSystemBuilder().actorType(Mortal.class));
        kay.advance(ofSeconds(15));
        assertThat(kay.count(Mortal.class)).isOne();
        kay.advance(ofSeconds(2));
        assertThat(kay.count(Mortal.class)).isZero();
    }
}
