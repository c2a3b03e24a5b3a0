package io.kay.internal.query.pass;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.internal.door.OutputGate;
import io.kay.query.QuerySource.Scope;

/**
 * Has the store confirm the claims of all domains that one query reads in this process, by one statement. Any thread.
 *
 * <p>The statement runs while the rows are read. It begins after the query was asked, so it proves that no other process
 * had answered a change by then. That proof serves all passes of the query.
 */
public final class Confirmations {

    /** By host and not by number, as a domain that leaves and returns has a new claim. */
    private final Map<QueryHost, Long> requested = new ConcurrentHashMap<>();

    /** Requests those that are needed and missing. It does not wait. */
    public void request(List<QueryHost> hosts, Scope scope) {
        List<OutputGate> unsent = new ArrayList<>();
        for (QueryHost host : hosts) {
            if (scope.inspecting() || scope.isCommittedLaterIn(host.registry.domain()) || host.isStarting()
                    || requested.containsKey(host)) {
                continue;
            }
            long number = host.results.requestConfirmation(scope.staleness());
            if (number != OutputGate.NO_CONFIRMATION) {
                requested.put(host, number);
                unsent.add(host.ingress.gate());
            }
        }
        unsent.forEach(OutputGate::sendConfirmations);
    }

    /** The number of the confirmation of a domain, or {@link OutputGate#NO_CONFIRMATION}. */
    long of(QueryHost host) {
        return requested.getOrDefault(host, OutputGate.NO_CONFIRMATION);
    }
}
