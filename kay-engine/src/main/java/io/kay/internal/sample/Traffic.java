package io.kay.internal.sample;

/** The sampled messages of one edge of the flow. Any thread. */
public final class Traffic {

    private long messages;
    private long bytes;
    private boolean estimated;

    /** Adds messages with their {@linkplain Thinning#weight weight}. */
    public synchronized void add(long count, long size, int weight) {
        messages += count * weight;
        bytes += size * weight;
        estimated |= weight > 1;
    }

    synchronized void addTo(Traffic sum) {
        sum.messages += messages;
        sum.bytes += bytes;
        sum.estimated |= estimated;
    }

    public synchronized long messages() {
        return messages;
    }

    public synchronized long bytes() {
        return bytes;
    }

    public synchronized boolean isEstimated() {
        return estimated;
    }
}
