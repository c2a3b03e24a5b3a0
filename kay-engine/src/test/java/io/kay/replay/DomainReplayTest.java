package io.kay.replay;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Seeds;
import io.kay.link.DomainIdentity;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;

/** The replay of a domain whose messages and timers came from another one. */
class DomainReplayTest {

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

    private Set<List<Desk.Line>> logs(Engine system) {
        var logs = system.collect(system.here(Desk.class), new Desk.Read(), Collectors.<List<Desk.Line>>toSet());
        settle();
        return logs.resultNow();
    }

    @Test
    void itSeesTheSameTimesAndHasTheSameTimers() {
        List<String> noted = KilledJournals.unpack("desks-of-two-domains", directory);
        ClockProbe.skip(simulation, Duration.ofNanos(Long.parseLong(noted.get(0)) - simulation.time()));

        try (Engine resumed = build(1, 2)) {
            resumed.endpoint().add(0);
            resumed.endpoint().shareKeys(List.of(List.of(0, 1)));
            resumed.start();

            assertThat(logs(resumed)).isNotEmpty()
                    .map(List::toString)
                    .hasSameElementsAs(noted.subList(2, noted.size()));
            assertThat(resumed.timers().stream().map(NamedTimer::name).sorted().toList()).hasToString(noted.get(1));
        }
    }
}
