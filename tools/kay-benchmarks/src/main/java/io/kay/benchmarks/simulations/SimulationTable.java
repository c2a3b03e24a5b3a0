package io.kay.benchmarks.simulations;

import java.util.List;
import java.util.function.Function;

import io.kay.ActorSystem;
import io.kay.benchmarks.harness.Case;
import io.kay.benchmarks.harness.Meter;
import io.kay.benchmarks.harness.Metric;
import io.kay.benchmarks.harness.Outcome;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Side;
import io.kay.benchmarks.harness.Table;
import io.kay.benchmarks.simulations.ThreeProcesses.Model;
import io.kay.engine.ActorSystemBuilder;

/** The time of a step. All sides measure the same steps, as the populations and the flocks change from step to step. */
public final class SimulationTable {

    private static final Scale SCALE = new Scale(1_000_000, 1, 3, 5);
    /** The herds grow and shrink by much, so they take the hundred steps that the comparison declares. */
    private static final Scale WHOLE_RUN = new Scale(1_000_000, 1, 3, 97);
    static final long SEED = 1;

    private interface Start {
        Run with(int agents, long seed);
    }

    private SimulationTable() {}

    public static Table table() {
        return new Table("simulations", "Simulations: a step, for each agent of the beginning",
                List.of("-Xms3g", "-Xmx3g", "-XX:+AlwaysPreTouch"), List.of(Metric.WALL, Metric.CPU),
                List.of(new Case("flocking", SCALE,
                        List.of(side("kay", (agents, seed) -> new KayFlock(Sky.scatter(agents, seed), workers(1))),
                                side("kay, two workers",
                                        (agents, seed) -> new KayFlock(Sky.scatter(agents, seed), workers(2))),
                                new Side("kay, three processes", scale -> ThreeProcesses.measure(Model.FLOCK, scale)),
                                side("objects", (agents, seed) -> new ObjectFlock(Sky.scatter(agents, seed))),
                                side("Artemis", (agents, seed) -> new ArtemisFlock(Sky.scatter(agents, seed))),
                                side("MASON", (agents, seed) -> new MasonFlock(Sky.scatter(agents, seed))))),
                        new Case("wolves and sheep", WHOLE_RUN,
                                List.of(side("kay", (agents, seed) -> new KayHerds(agents, seed, workers(1))),
                                        side("kay, two workers",
                                                (agents, seed) -> new KayHerds(agents, seed, workers(2))),
                                        new Side("kay, three processes",
                                                scale -> ThreeProcesses.measure(Model.HERDS, scale)),
                                        side("objects", ObjectHerds::new),
                                        side("Artemis", ArtemisHerds::new), side("MASON", MasonHerds::new)))));
    }

    static Function<ActorSystemBuilder, ActorSystem> workers(int workers) {
        return builder -> builder.workers(workers).start();
    }

    /** The sides agree only statistically, which {@code SimulationsTest} checks. So their work is just the count. */
    private static Side side(String name, Start start) {
        return new Side(name, scale -> {
            try (Run run = start.with(scale.count(), SEED)) {
                long units = (long) scale.count() * scale.rounds();
                return new Outcome(Meter.perUnit(scale, units, () -> run.advance(scale.rounds())), units);
            }
        });
    }
}
