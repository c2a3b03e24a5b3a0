package io.kay.internal.timer;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.NamedTimer;
import io.kay.ResumeAction;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.test.ActorTestKit;
import io.kay.timer.Clockwork;
import io.kay.timer.Clockwork.Alert;
import io.kay.timer.Clockwork.Forget;
import io.kay.timer.Clockwork.Hear;
import io.kay.timer.Clockwork.Jam;
import io.kay.timer.Clockwork.Make;
import io.kay.timer.Clockwork.ReadTwice;
import io.kay.timer.Clockwork.Relay;
import io.kay.timer.Clockwork.Remind;
import io.kay.timer.Clockwork.Scrap;
import io.kay.timer.Clockwork.Wind;

class TimersTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private ActorTestKit kit = ActorTestKit.of(Clockwork.class).inOrder();
    private ActorSystem system = kit.system();
    private Id<Clockwork> one = kit.findOrSpawn(new Make("one"));

    @AfterEach
    void close() {
        kit.close();
    }

    private Object heard(Id<Clockwork> clockwork) {
        return kit.state(clockwork).get("heard");
    }

    @Test
    void nowFollowsTheVirtualTime() {
        kit.advance(ofHours(5));

        assertThat(kit.ask(one, new ReadTwice())).containsOnly(START.plus(ofHours(5)));
    }

    @Test
    void nowStandsStillWithinAHandler() {
        try (Engine real = new ActorSystemBuilder().actorType(Clockwork.class).workers(1).start()) {
            List<Instant> read = real.ask(real.findOrSpawn(new Make("one")).join(), new ReadTwice()).join();

            assertThat(read.getLast()).isEqualTo(read.getFirst());
        }
    }

    @Test
    void equalArgumentsKeepANamedTimerAndOthersReplaceIt() {
        system.timer("a").sendEvery(ofHours(1), one, new Hear(1));
        kit.advance(ofMinutes(30));
        kit.send(one, new Remind("a", 1));
        kit.advance(ofMinutes(30));
        assertThat(heard(one)).isEqualTo(1L);

        system.timer("a").sendAfter(ofHours(2), system.all(Clockwork.class), new Hear(2));
        assertThat(system.timer("a").pending())
                .contains(new NamedTimer.Pending(START.plus(ofHours(3)), Duration.ZERO, "all Clockwork", Hear.class));
        kit.advance(ofHours(9));

        assertThat(heard(one)).isEqualTo(12L);
        assertThat(system.timers()).isEmpty();
    }

    @Test
    void timersOfAllKindsFireByTheirTimesAndThenInTheOrderOfSetting() {
        system.timer("a").sendAfter(ofHours(1), one, new Hear(2));
        system.sendAfter(ofHours(1), one, new Hear(3));
        system.timer("b").sendAfter(ofHours(1), one, new Hear(4));
        system.sendAfter(ofHours(1).minusNanos(1), one, new Hear(1));

        kit.advance(ofHours(1));

        assertThat(heard(one)).isEqualTo(1234L);
    }

    @Test
    void everyTimerIsListedAndCanBeCancelledByItsName() {
        kit.send(one, new Wind(2, 1));
        kit.send(one, new Remind("a", 2));
        system.sendEvery(ofHours(1), system.all(Clockwork.class), new Hear(3));
        kit.run();
        List<String> names = system.timers().stream().map(NamedTimer::name).toList();
        assertThat(names).hasSize(4).doesNotHaveDuplicates().startsWith("a");

        names.forEach(name -> system.timer(name).cancel());
        kit.advance(ofHours(2));

        assertThat(heard(one)).isEqualTo(0L);
    }

    @Test
    void aTimerByKeyOutlivesTheInstanceAndOneByIdDoesNot() {
        system.timer("key").sendEvery(ofHours(1), system.actors(Clockwork.class).key("one"), new Hear(1));
        system.timer("id").sendEvery(ofHours(1), one, new Hear(2));
        kit.send(one, new Scrap());
        kit.run();
        assertThat(system.timers()).extracting(NamedTimer::name).containsExactly("key");
        kit.advance(ofHours(1));

        Id<Clockwork> successor = kit.findOrSpawn(new Make("one"));
        kit.advance(ofHours(2));

        assertThat(heard(successor)).isEqualTo(11L);
        assertThat(kit.deadLetters()).hasSize(2);
    }

    @Test
    void aPanicSkipsRepetitionsAndHoldsUpOnlyUserMessages() {
        kit.close();
        kit = ActorTestKit.of(Clockwork.class).failurePolicy(FailurePolicy.PANIC).inOrder().allowPanics();
        system = kit.system();
        one = kit.findOrSpawn(new Make("one"));
        system.sendAtFixedRate(ofHours(1), one, new Hear(3));
        system.sendAfter(ofHours(1), one, new Hear(1));
        system.sendAfter(ofHours(2), one, new Alert());
        kit.send(one, new Jam());
        kit.advance(ofMinutes(210));
        kit.send(one, new Hear(2));

        system.resume(_ -> true, ResumeAction.SKIP_MESSAGE).join();
        kit.advance(ofHours(1));

        assertThat(heard(one)).isEqualTo(9123L);
    }

    @Test
    void badInputLeavesTheTimerAsItIs() {
        NamedTimer timer = system.timer("a").sendAfter(ofHours(1), one, new Hear(1));

        assertThatThrownBy(() -> timer.sendAfter(ofHours(-1), one, new Hear(2))).hasMessageContaining("delay");
        assertThatThrownBy(() -> system.timer("")).hasMessageContaining("1 to 200");
        assertThatThrownBy(() -> system.timer("ä".repeat(101))).hasMessageContaining("202 bytes");
        assertThatThrownBy(() -> system.timer("#a").sendAfter(ofHours(1), one, new Hear(2)))
                .hasMessageContaining("generated");
        List.of("b", "#", "#0-9999-0-4", "#0-1-99-4", "#99999-1-0-4", "#7-1-0-4")
                .forEach(name -> system.timer(name).cancel());
        system.timer("far").sendEvery(Duration.ofSeconds(Long.MAX_VALUE), one, new Hear(2));
        kit.advance(Duration.ofDays(36_500));

        assertThat(heard(one)).isEqualTo(1L);
    }

    @Test
    void aTimerOvertakesNothingThatItsHandlerHasSent() {
        ActorTestKit.of(Clockwork.class).seeds(20, seeded -> {
            Id<Clockwork> from = seeded.findOrSpawn(new Make("from"));
            for (String name : List.of("from", "a", "b")) {
                Id<Clockwork> to = seeded.findOrSpawn(new Make(name));
                seeded.send(from, new Relay(to));
                seeded.expect(new Hear(2)).from(from).to(to);
                seeded.run();
                assertThat(seeded.state(to)).containsEntry("heard", 12L);
            }
        });
    }

    @Test
    void aNameHasOneHomeInACluster() {
        ActorTestKit.of(Clockwork.class).machines(3).seeds(3, cluster -> {
            List<ActorSystem> all = List.of(cluster.system(), cluster.machine(1).system(), cluster.machine(2).system());
            for (String name : List.of("a", "b", "c", "d", "e")) {
                Id<Clockwork> to = cluster.findOrSpawn(new Make("for " + name));
                all.forEach(system -> system.timer(name)
                        .sendEvery(ofHours(1), system.actors(Clockwork.class).key("for " + name), new Hear(1)));
                cluster.advance(ofHours(1));
                cluster.send(to, new Remind(name, 2));
                cluster.advance(ofHours(1));
                assertThat(all).flatMap(ActorSystem::timers).hasSize(1);

                cluster.send(to, new Forget(name));
                cluster.send(to, new Wind(1, 3));
                cluster.run();
                all.forEach(system -> system.timers().forEach(timer -> all.get(1).timer(timer.name()).cancel()));
                cluster.advance(ofHours(1));

                assertThat(cluster.state(to)).containsEntry("heard", 12L);
            }
        });
    }
}
