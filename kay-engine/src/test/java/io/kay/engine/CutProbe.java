package io.kay.engine;

import io.kay.internal.storage.image.AtCut;
import io.kay.internal.turn.run.Partition;

/** Lets tests of other packages know the moment of a cut. */
public final class CutProbe {

    private CutProbe() {}

    /** Whether workers are being asked to stand still at this moment. */
    public static boolean isCutWanted(Engine engine) {
        return engine.parts().workers.all().stream().anyMatch(worker -> worker.safepoint().isWanted());
    }

    /** Messages that timers have still to send; what they have sent is queued. */
    public static int timers(Engine engine) {
        return (int) engine.parts().timers.count(true);
    }

    /** The only partition of an actor type. */
    public static Partition partition(Engine engine, String type) {
        return engine.parts().partitions.all()
                .stream()
                .filter(partition -> partition.type().name().equals(type))
                .findFirst()
                .orElseThrow();
    }

    /** Has something done at each cut, while no handler runs and nobody outside sends. */
    public static void atCut(Engine engine, Runnable action) {
        atCut(engine, () -> {}, action);
    }

    /** The same, with something to do right before the workers are called. */
    public static void atCut(Engine engine, Runnable before, Runnable action) {
        engine.snapshots().orElseThrow().atCut(new AtCut() {

            @Override
            public void prepare() {
                before.run();
            }

            @Override
            public void cut(long snapshot) {
                action.run();
            }

            @Override
            public void complete(long snapshot) {
                // of no interest
            }
        });
    }
}
