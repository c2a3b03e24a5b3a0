package io.kay.internal.sample;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Chooses the events to sample, for several sources apart. In each second it takes all events of a source up to a load,
 * then ever fewer. It chooses at random, as traffic is often periodic. One thread at a time.
 */
public final class Thinning {

    private static final int MAX_WEIGHT = 64;

    private final SplittableRandom random = new SplittableRandom(1);
    private final int exactLoad;
    private final int[] loads;
    private long second = -1;

    public Thinning(int sources, int exactLoad) {
        this.exactLoad = exactLoad;
        this.loads = new int[sources];
    }

    /** For how many events this one stands; 0 if it is left out. The mean of that is 1. */
    public int weight(Second now, int source, int load) {
        if (now.number() != second) {
            second = now.number();
            Arrays.fill(loads, 0);
        }
        int weight = MAX_WEIGHT;
        if (loads[source] < MAX_WEIGHT * exactLoad) {
            weight = 1 + loads[source] / exactLoad;
            loads[source] += load;
        }
        return random.nextInt(weight) == 0 ? weight : 0;
    }
}
