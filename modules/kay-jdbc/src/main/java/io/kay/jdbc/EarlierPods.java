package io.kay.jdbc;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

import io.kay.cluster.ClusterCodec;
import io.kay.cluster.ClusterException;
import io.kay.cluster.Consensus.Peer;

/**
 * Keeps a pod out of a cluster in which pods of an earlier release of kay run. They cannot read its entries, so the
 * first one would stop them all. For the same reason, none of them joins later.
 */
final class EarlierPods {

    private static final String FAILURE = "The cluster's table cannot be read";

    private record Heartbeat(Peer peer, String seen) {}

    private EarlierPods() {}

    /**
     * Writes nothing. A pod that was killed leaves a recent heartbeat, so only one that is renewed counts, and this
     * waits for that at most for the time of detection.
     *
     * @throws ClusterException if such a pod runs
     */
    static void requireStopped(Session session, Duration detection) {
        Map<Peer, String> first = new HashMap<>();
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < detection.toNanos()) {
            List<Heartbeat> recent = session.call(FAILURE, sql -> sql.query("""
                    select name, incarnation, seen::text from kay_machine
                    where seen > now() - ? * interval '1 ms' order by name""",
                    row -> new Heartbeat(new Peer(row.getString(1), row.getLong(2)), row.getString(3)),
                    detection.toMillis()));
            // After the heartbeats, as a pod of this release makes an entry before it renews its own.
            if (recent.isEmpty() || !hasMadeLastEntry(session)) {
                return;
            }
            for (Heartbeat beat : recent) {
                if (!first.computeIfAbsent(beat.peer, _ -> beat.seen).equals(beat.seen)) {
                    throw new ClusterException(beat.peer.name() + " runs an earlier release of kay, which cannot share"
                            + " a cluster with this one. Nothing was changed. Stop all pods once, then start them"
                            + " with this release; in Kubernetes, roll out once with the strategy Recreate");
                }
            }
            LockSupport.parkNanos(Session.RETRY_INTERVAL.toNanos());
        }
    }

    private static boolean hasMadeLastEntry(Session session) {
        return session
                .call(FAILURE,
                        sql -> sql.query("select body from kay_entry order by seq desc limit 1",
                                row -> row.getBytes(1)))
                .stream()
                .anyMatch(body -> ClusterCodec.isOfEarlierRelease(Body.content(body, "The last row of kay_entry")));
    }
}
