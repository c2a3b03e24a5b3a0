package io.kay.internal.sample;

import java.util.SplittableRandom;

/**
 * Chooses the calls of one partition whose recipients are counted. Like {@link Thinning}, it takes all at the start of a
 * second, then ever fewer. But it chooses single calls and not batches, as only independent choices have a known error.
 * One thread at a time.
 */
public final class RecipientSampler {

    private static final int EXACT_CALLS = 1024;
    private static final int MAX_WEIGHT = 1024;

    private final int type;
    private final SplittableRandom random;
    private long second = -1;
    /** Of this second, up to the last one chosen and with those to skip after it. */
    private long calls;
    private int skip;
    private int weight;

    /** For a partition of the actor type with a number. */
    public RecipientSampler(int type, long seed) {
        this.type = type;
        this.random = new SplittableRandom(seed);
    }

    /** Counts a call of an instance, or leaves it out. */
    public void called(Second now, long id) {
        if (now.number() != second) {
            second = now.number();
            calls = 0;
            skip = 0;
            weight = 1;
        }
        if (skip-- > 0) {
            return;
        }
        now.recipientsOf(type).add(id, weight);
        weight = (int) Math.min(MAX_WEIGHT, 1 + ++calls / EXACT_CALLS);
        // A geometric gap is the same as drawing lots for each call, and cheaper.
        skip = weight == 1 ? 0 : (int) (random.nextExponential() / -Math.log1p(-1.0 / weight));
        calls += skip;
    }
}
