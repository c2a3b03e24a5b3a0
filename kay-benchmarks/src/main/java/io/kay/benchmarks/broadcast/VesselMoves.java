package io.kay.benchmarks.broadcast;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.Spawning;
import io.kay.benchmarks.harness.Meter;
import io.kay.benchmarks.harness.Outcome;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Scenario;
import io.kay.benchmarks.kay.Kay;

/**
 * Vessels of one layout move, with one worker.
 *
 * @param launch the birth of the vessel with a number
 * @param singly whether vessels get messages of their own, in random order; otherwise one broadcast moves all
 * @param <A> the actor type
 */
record VesselMoves<A extends Vessel.Afloat>(Class<A> type, IntFunction<Spawning<A>> launch, boolean singly)
        implements
        Scenario {

    static Scenario inRows(boolean singly) {
        return new VesselMoves<>(Vessel.InRows.class, Vessel.InRows.LaunchInRows::new, singly);
    }

    static Scenario inColumns(boolean singly) {
        return new VesselMoves<>(Vessel.InColumns.class, Vessel.InColumns.LaunchInColumns::new, singly);
    }

    @Override
    public Outcome run(Scale scale) throws Exception {
        try (ActorSystem system = Kay.builder(type).workers(1).start()) {
            List<Id<A>> ids = IntStream.range(0, scale.count()).mapToObj(launch).map(system::spawn).toList();
            long[] order = new SplittableRandom(1).ints(ids.size(), 0, ids.size())
                    .mapToLong(number -> ids.get(number).bits())
                    .toArray();
            Map<String, Double> figures = Meter.perUnit(scale, (long) scale.count() * scale.rounds(), () -> {
                for (int round = 0; round < scale.rounds(); round++) {
                    move(system, order);
                }
                system.ask(ids.getLast(), new Vessel.Checksum()).join();
            });
            return new Outcome(figures,
                    system.collect(system.all(type), new Vessel.Checksum(), Collectors.summingLong(sum -> sum)).join());
        }
    }

    private void move(ActorSystem system, long[] order) {
        if (singly) {
            for (long id : order) {
                system.send(new Id<A>(id), new Vessel.Move(Track.SECONDS));
            }
        } else {
            system.send(system.all(type), new Vessel.Move(Track.SECONDS));
        }
    }
}
