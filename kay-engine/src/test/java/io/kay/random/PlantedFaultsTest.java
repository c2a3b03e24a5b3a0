package io.kay.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.link.stream.FaultyNetwork;
import io.kay.internal.link.stream.PlantedFault;
import io.kay.internal.link.stream.ResumeFault;
import io.kay.random.ClusterRun.Connector;
import io.kay.simulation.SimulatedNetwork;

/** The checks of {@link ClusterRunsTest} find mistakes. Each is planted between the domains of a few runs. */
@Slow
class PlantedFaultsTest {

    private static final int SEEDS = 100;

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Snapshot", "error");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.DeadLetter", "off");
    }

    @TempDir private Path directory;

    /** Domains that are connected by others than those of production. */
    private record Faulty(FaultyNetwork faulty) implements Connector {

        @Override
        public void connect(SimulatedNetwork network, Engine engine) {
            network.join(engine.endpoint(), faulty.links(engine.endpoint(), 1));
        }
    }

    /** Domains that resume with a mistake. */
    private record Forgetful(ResumeFault fault) implements Connector {

        @Override
        public void resume(SimulatedNetwork network, int machine, Engine engine) {
            fault.plant(engine.streams());
            Connector.super.resume(network, machine, engine);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(PlantedFault fault) {
        assertIsFound(fault, () -> new Faulty(new FaultyNetwork(fault)), 0);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NUMBERS_BEGIN_ANEW") // harmless, as each start is a new run
    void aFaultOfDomainsThatResumeIsFound(ResumeFault fault) {
        assertIsFound(fault, () -> new Forgetful(fault), 6);
    }

    private void assertIsFound(Enum<?> fault, Supplier<Connector> connectors, int stopEvery) {
        List<String> found = List.of();

        long seed = -1;
        while (found.isEmpty() && seed < SEEDS) {
            ClusterPlan plan = ClusterPlan.of(++seed).withoutPages().withStops(stopEvery);
            found = new ClusterRun(plan, directory.resolve("seed-" + seed), connectors.get()).run();
        }

        assertThat(found).as("violations in seeds 0 to " + SEEDS).isNotEmpty();
        System.out
                .println(fault + " is found by seed " + seed + ": " + found.getFirst().lines().findFirst().orElse(""));
    }
}
