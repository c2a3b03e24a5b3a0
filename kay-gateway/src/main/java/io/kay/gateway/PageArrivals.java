package io.kay.gateway;

import java.util.HashMap;
import java.util.Map;

/** Limits how many new pages each owner may have in a minute, as numbers of pages are few. Any thread. */
final class PageArrivals {

    private static final long MINUTE = 60_000_000_000L;

    private final int most;
    /** Those of this minute. */
    private final Map<String, Integer> byOwner = new HashMap<>();
    private long began;

    PageArrivals(int most, long now) {
        this.most = most;
        this.began = now;
    }

    /**
     * Counts a new page.
     *
     * @param owner whose pages are counted together
     * @param now the time in nanoseconds
     * @return whether it is allowed
     */
    synchronized boolean enter(String owner, long now) {
        if (now - began >= MINUTE) {
            byOwner.clear();
            began = now;
        }
        return byOwner.merge(owner, 1, Integer::sum) <= most;
    }
}
