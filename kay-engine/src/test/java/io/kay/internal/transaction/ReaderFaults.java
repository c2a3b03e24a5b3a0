package io.kay.internal.transaction;

import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;

import io.kay.internal.door.OutputGate;

/** Moves the check of the lease from the vote of a read-only transaction to its first read in a partition. One thread. */
public final class ReaderFaults {

    private static final Map<Site, Boolean> HELD_LEASE = new WeakHashMap<>();

    private ReaderFaults() {}

    /** Checks the lease when a transaction comes to a partition. */
    public static long checkAtFirstRead(Site site) {
        OutputGate gate = site.services.sender().gate();
        HELD_LEASE.put(site, gate.passes(gate.neededForRead(site.turn.watermark().commit(), Duration.ZERO)));
        return site.now();
    }

    /** Votes at once if that check has passed, and all that the partition has shown is committed. */
    public static void voteAsChecked(Site site, long to, Note vote) {
        if (HELD_LEASE.getOrDefault(site, false)
                && site.services.sender().gate().passes(site.turn.watermark().commit())) {
            site.send(to, vote);
        } else {
            site.sendAfterRead(to, vote);
        }
    }
}
