package io.kay.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.NamedTimer;
import io.kay.engine.Engine;
import io.kay.fixtures.Seeds;
import io.kay.link.DomainIdentity;
import io.kay.simulation.Simulation;

/** The replay of a domain whose messages and timers came from another one. */
class DomainReplayTest {

    private static final int DESKS = 8;

    @TempDir private Path directory;
    private final Simulation simulation = Simulation.seeded(Seeds.first());

    private Engine build(int domain, int incarnation) {
        return simulation.drive(Desk.builder(directory.resolve("domain-" + domain)))
                .name("desks-" + domain)
                .domain(new DomainIdentity(domain, incarnation, 100L * incarnation + domain, Map.of()))
                .inboxWait(Duration.ofNanos(1)) // no confirmation can come while this thread waits
                .build();
    }

    private void settle() {
        for (int steps = 0; simulation.step(); steps++) {
            assertThat(steps).isLessThan(1_000_000);
        }
    }

    private void sendAndWait(Engine from, Runnable sending) {
        assertThatThrownBy(() -> from.together(sending)).hasMessageContaining("has not yet confirmed");
        settle();
        long until = simulation.time() + Duration.ofSeconds(1).toNanos();
        while (simulation.moveToTimer(until)) {
            settle();
        }
    }

    private Set<List<Desk.Line>> logs(Engine system) {
        var logs = system.collect(system.here(Desk.class), new Desk.Read(), Collectors.<List<Desk.Line>>toSet());
        settle();
        return logs.resultNow();
    }

    @Test
    void itSeesTheSameTimesAndHasTheSameTimers() {
        try (Engine first = build(0, 1); Engine second = build(1, 1)) {
            for (Engine each : List.of(first, second)) {
                simulation.network().join(each.endpoint(), each.streams());
                each.start();
            }
            sendAndWait(first, () -> {
                for (int desk = 0; desk < DESKS; desk++) {
                    first.send(new Desk.Open(desk), new Desk.Later(desk));
                    first.timer("daily-" + desk).sendEvery(Duration.ofDays(1), Desk.at(desk), new Desk.Note(desk));
                    first.timer("gone-" + desk).sendEvery(Duration.ofDays(1), Desk.at(desk), new Desk.Ring()).cancel();
                }
            });
            sendAndWait(first, () -> first.send(first.all(Desk.class), new Desk.Ring()));
            sendAndWait(first, () -> first.send(first.all(Desk.class), new Desk.Note(100)));
            var before = logs(second);
            List<String> names = second.timers().stream().map(NamedTimer::name).toList();
            assertThat(before).isNotEmpty().allMatch(log -> log.size() == 3);
            assertThat(names).isNotEmpty();
            second.stop(Duration.ZERO);

            try (Engine resumed = build(1, 2)) {
                resumed.endpoint().add(0);
                resumed.endpoint().shareKeys(List.of(List.of(0, 1)));
                resumed.start();
                simulation.network().resume(1, resumed.endpoint(), resumed.streams());

                assertThat(logs(resumed)).isEqualTo(before);
                assertThat(resumed.timers()).extracting(NamedTimer::name).containsExactlyInAnyOrderElementsOf(names);
            }
        }
    }
}
