package io.kay.internal.timer;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.NamedTimer;
import io.kay.SnapshotSettings;
import io.kay.Timer;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Promise;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.route.GuestType;
import io.kay.internal.storage.file.Copies;
import io.kay.link.DomainIdentity;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;
import io.kay.timer.Clockwork;
import io.kay.timer.Clockwork.Hear;
import io.kay.timer.Clockwork.Make;
import io.kay.timer.Clockwork.Scrap;
import io.kay.timer.Clockwork.Wind;

/** Timers in memory, snapshots and stored journals, in virtual time. */
@Promise(page = "docs/time.md", value = "Timers survive a restart")
class StoredTimersTest {

    @TempDir private Path directory;

    private Simulation simulation = Simulation.inOrder();
    private Id<Clockwork> one = Id.none();

    /** A new process, some time after the first one started. */
    private ActorSystemBuilder at(Duration time) {
        simulation = Simulation.inOrder();
        ClockProbe.skip(simulation, time);
        return simulation.drive(new ActorSystemBuilder().actorType(Clockwork.class)
                .partitions(2)
                .chunkBytes(16 << 10)
                .snapshots(SnapshotSettings.in(directory)));
    }

    private Engine start(ActorSystemBuilder builder) {
        Engine system = builder.start();
        one = system.findOrSpawn(new Make("one")).join();
        return system;
    }

    private Object heardAfter(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            while (simulation.step()) {
                // continues
            }
        } while (simulation.moveToTimer(end));
        return simulation.instance(one).orElseThrow().state().get("heard");
    }

    private static List<String> names(Engine system) {
        return system.timers().stream().map(NamedTimer::name).toList();
    }

    /** This program wrote the stored snapshot. */
    private List<String> setOneOfEachKind() {
        try (Engine system = start(at(Duration.ZERO))) {
            system.timer("once").sendAfter(ofMinutes(50), system.actors(Clockwork.class).key("one"), new Hear(1));
            system.timer("every").sendEvery(ofHours(1), one, new Hear(2));
            system.timer("rate").sendAtFixedRate(ofHours(1), one, new Hear(3));
            system.sendAfter(ofHours(1), one, new Hear(9)).cancel();
            system.sendAfter(ofHours(1), one, new Hear(4));
            system.sendAtFixedRate(ofMinutes(65), system.all(Clockwork.class), new Hear(5));
            assertThat(heardAfter(ofMinutes(40))).isEqualTo(0L);
            return names(system);
        }
    }

    private List<String> checkEachKindAfterDowntime() {
        try (Engine system = start(at(ofMinutes(630)))) {
            system.timer("every").sendEvery(ofHours(1), one, new Hear(2));
            assertThat(heardAfter(ofMinutes(19))).isEqualTo(123L);
            List<String> names = names(system);
            assertThat(heardAfter(ofMinutes(1))).isEqualTo(1234L);
            assertThat(heardAfter(ofMinutes(10))).isEqualTo(1234523L);
            return names;
        }
    }

    @Test
    void downtimeCountsOnlyForNamedTimers() {
        List<String> before = setOneOfEachKind();

        assertThat(checkEachKindAfterDowntime()).hasSize(4).isSubsetOf(before);
    }

    @Test
    void theStoredSnapshotOfFormat3Opens() {
        Copies.copy(Path.of("src/test/resources/stored/timers/format-3"), directory);

        assertThat(checkEachKindAfterDowntime()).hasSize(4);
    }

    @Test
    void cancellationsAndDeathsGiveMemoryBack() {
        try (Engine system = start(at(Duration.ZERO))) {
            Id<Clockwork> other = system.findOrSpawn(new Make("other")).join();
            for (Runnable end : List.<Runnable>of(() -> system.timers().forEach(Timer::cancel),
                    () -> system.send(other, new Scrap()))) {
                system.send(other, new Wind(20_000, 1));
                heardAfter(Duration.ZERO);
                assertThat(system.inspector().timerBytes()).isGreaterThan(800_000);

                end.run();
                heardAfter(ofMinutes(1));

                assertThat(system.inspector().timerCount()).isZero();
                assertThat(system.inspector().timerBytes()).isLessThan(80_000);
            }
        }
    }

    @Test
    void aSnapshotHasExactlyTheTimersThatRemainAfterAnEarlierOne() {
        List<String> remaining;
        try (Engine system = start(at(Duration.ZERO))) {
            system.send(one, new Wind(3000, 1));
            heardAfter(Duration.ZERO);
            system.snapshot().join();
            system.timers().subList(700, 2300).forEach(Timer::cancel);
            remaining = names(system);
        }

        try (Engine system = start(at(ofHours(1)))) {
            assertThat(names(system)).hasSize(1400).isEqualTo(remaining);
        }
    }

    /** In 20 minutes its run has heard 1 and 2, set a timer for 3 and a named one for 9, and cancelled others for 9. */
    @Test
    void aReplayRepeatsWhatWasSetAndCancelledFromOutside() {
        one = Id.parse(KilledJournals.unpack("timers-from-outside", directory).getFirst());

        try (Engine system = at(ofMinutes(30)).build()) {
            system.timer("replaced").sendAfter(ofHours(2), one, new Hear(4));
            system.start();
            assertThat(heardAfter(Duration.ZERO)).isEqualTo(12L);
            assertThat(system.timer("replaced").pending().orElseThrow().due()).isEqualTo("2026-01-01T02:30:00Z");
        }
        try (Engine system = start(at(ofMinutes(40)))) {
            assertThat(heardAfter(ofHours(3))).isEqualTo(1234L);
            assertThat(system.timers()).isEmpty();
        }
    }

    /** Its run cancelled an hourly timer whose first tick was sent, but not yet handled. */
    @Test
    void aCancellationBehindATickHasTheSameEffectInAReplay() {
        one = Id.parse(KilledJournals.unpack("timer-cancelled-behind-tick", directory).getFirst());

        try (Engine _ = at(ofHours(5)).start()) {
            assertThat(heardAfter(ofHours(3))).isEqualTo(1L);
        }
    }

    @Test
    void namesThatWereUsedBeforeADomainKnewTheClusterGoToTheirHomes() {
        try (Engine first = domain(0); Engine second = domain(1)) {
            simulation.network().join(first.endpoint(), first.streams());
            one = first.findOrSpawn(new Make("one")).join();
            first.timer("cancelled").sendEvery(ofHours(1), one, new Hear(9));
            second.timer("cancelled").cancel();
            for (Engine system : List.of(first, second)) {
                system.timer("both").sendEvery(ofHours(1), system.all(Clockwork.class), new Hear(1));
            }
            second.timer("second").sendAfter(ofMinutes(70), second.all(Clockwork.class), new Hear(2));

            simulation.network().join(second.endpoint(), second.streams());

            assertThat(heardAfter(ofMinutes(70))).isEqualTo(12L);
        }
    }

    @Test
    void aTickThatWaitsKeepsItsPlaceAlsoInASnapshot() {
        try (Engine system = start(at(Duration.ZERO))) {
            system.timer("a").sendAfter(ofHours(1), one, new Hear(2));
        }
        try (Engine system = at(ofHours(1)).build()) {
            system.send(one, new Hear(1));
            system.start();
            system.send(one, new Hear(3));
            system.stop(Duration.ZERO);
        }

        try (Engine system = at(ofHours(2)).start()) {
            assertThat(system.restored().orElseThrow().messages()).isEqualTo(2);
            assertThat(heardAfter(Duration.ZERO)).isEqualTo(123L);
        }
    }

    @Test
    void aSystemWithoutActorTypesSendsLaterToAnotherDomain() {
        try (Engine first = domain(0);
                Engine empty = simulation.drive(new ActorSystemBuilder().domain(new DomainIdentity(1, 1, 1, Map.of()))
                        .guests(List.of(new GuestType(Clockwork.class, "",
                                ActorTypeDefinitions.of(Clockwork.class).handled()))))
                        .start()) {
            simulation.network().join(first.endpoint(), first.streams());
            one = first.findOrSpawn(new Make("one")).join();
            simulation.network().join(empty.endpoint(), empty.streams());

            Timer timer = empty.sendEvery(ofHours(1), one, new Hear(1));
            heardAfter(ofHours(2));
            timer.cancel();

            assertThat(heardAfter(ofHours(2))).isEqualTo(11L);
        }
    }

    private Engine domain(int number) {
        return simulation.drive(new ActorSystemBuilder().actorType(Clockwork.class)
                .domain(new DomainIdentity(number, 1, number, Map.of()))).start();
    }
}
