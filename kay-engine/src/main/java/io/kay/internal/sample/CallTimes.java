package io.kay.internal.sample;

import java.util.Map;
import java.util.TreeMap;

/** The sampled calls of one handler. Times are nanoseconds. Any thread. */
public final class CallTimes {

    private static final int BUCKETS_PER_DOUBLING = 8;

    /** Runs by the longest time of their bucket. Sparse, as each handler has one for each second. */
    private final Map<Long, Long> histogram = new TreeMap<>();
    private long calls;
    private long nanos;
    private long max;
    /** A double, as millions of calls may each have waited for hours. */
    private double waited;
    private boolean estimated;

    /**
     * Adds runs that took a time together, with their {@linkplain Thinning#weight weight}.
     *
     * @param newCalls for how many calls they stand, as the handler of a transaction runs several times for one
     */
    public synchronized void add(long count, long newCalls, long took, long eachWaited, int weight) {
        long each = took / count;
        long width = Math.max(1, Long.highestOneBit(each) / BUCKETS_PER_DOUBLING);
        histogram.merge(each | (width - 1), count * weight, Long::sum);
        calls += newCalls * weight;
        nanos += took * weight;
        max = Math.max(max, each);
        waited += (double) eachWaited * count * weight;
        estimated |= weight > 1;
    }

    synchronized void addTo(CallTimes sum) {
        histogram.forEach((bucket, count) -> sum.histogram.merge(bucket, count, Long::sum));
        sum.calls += calls;
        sum.nanos += nanos;
        sum.max = Math.max(sum.max, max);
        sum.waited += waited;
        sum.estimated |= estimated;
    }

    /** A time that a percentage of the runs did not exceed. */
    public synchronized long percentile(int percent) {
        long runs = histogram.values().stream().mapToLong(Long::longValue).sum();
        long left = Math.ceilDiv(runs * percent, 100);
        for (Map.Entry<Long, Long> bucket : histogram.entrySet()) {
            left -= bucket.getValue();
            if (left <= 0) {
                return Math.min(max, bucket.getKey());
            }
        }
        return max;
    }

    public synchronized long calls() {
        return calls;
    }

    public synchronized long nanos() {
        return nanos;
    }

    public synchronized long meanWait() {
        return (long) (waited / calls);
    }

    public synchronized boolean isEstimated() {
        return estimated;
    }
}
