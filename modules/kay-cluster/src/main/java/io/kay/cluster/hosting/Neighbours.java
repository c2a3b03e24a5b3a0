package io.kay.cluster.hosting;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.table.FrontLease;
import io.kay.engine.Engine;
import io.kay.engine.Front;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.route.Fronts;

/** Tells one system of a pod which domains and fronts there are, and which have failed. One thread at a time. */
final class Neighbours {

    private final Engine system;
    private final LocalEndpoint endpoint;

    /** Tables may be skipped, so a failure shows in a number: a domain's next incarnation, or a front's epoch. */
    private final Map<Integer, Integer> runs = new HashMap<>();
    private final Set<Integer> interrupted = new TreeSet<>();
    private long version = -1;

    Neighbours(Engine system) {
        this.system = system;
        this.endpoint = system.endpoint();
    }

    /** Call it before the links get the table, so that the system can answer all that arrives. */
    void follow(ClusterTable table) {
        if (table.version() <= version) {
            return;
        }
        version = table.version();
        Map<Integer, Integer> present = new TreeMap<>();
        table.domains().forEach((number, domain) -> present.put(number, domain.runBy(domain.owner()).incarnation()));
        table.pods()
                .fronts()
                .values()
                .stream()
                .filter(FrontLease::isHeld)
                .forEach(front -> present.put(front.number(), front.epoch()));
        for (int other : endpoint.others()) {
            if (!present.containsKey(other)) {
                endpoint.remove(other);
                system.streams().abandon(other);
                runs.remove(other);
            }
        }
        present.forEach(this::meet);
        endpoint.shareKeys(table.keyShares());
        Map<Integer, String> waiting = new HashMap<>();
        for (ClusterDomain domain : table.living()) {
            if (table.waitsForRoom(domain)) {
                waiting.put(domain.number(), table.whyNotRunning(domain.number()).orElseThrow());
            }
        }
        endpoint.fronts().waiting(waiting);
    }

    /** Call it after the links have the table: until then, further questions may leave for a failed owner. */
    void failQuestions() {
        if (!interrupted.isEmpty()) {
            var _ = system.streams().whileStill(() -> true); // waits for links that have read the old table
            interrupted.forEach(endpoint::interrupted);
            interrupted.clear();
        }
    }

    private void meet(int number, int run) {
        Integer before = runs.put(number, run);
        boolean failed = before != null && before != run;
        if (number != system.domain()) {
            endpoint.add(number);
            if (failed && Fronts.isReserved(number)) {
                endpoint.interrupted(number); // instances must forget its old pages before they hear of new ones
            } else if (failed) {
                interrupted.add(number);
            }
        } else if (failed && system instanceof Front) { // the others have dropped its answers, and forgotten its pages
            interrupted.addAll(endpoint.others());
            system.guests().ifPresent(GuestHost::dismissAll);
        }
    }
}
