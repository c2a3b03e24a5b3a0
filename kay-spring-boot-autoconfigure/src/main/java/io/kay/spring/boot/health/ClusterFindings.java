package io.kay.spring.boot.health;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterTable;
import io.kay.internal.link.StreamId;
import io.kay.link.LinkView;

/** Judges what one health check has found, and puts it in words. */
final class ClusterFindings {

    static final Status DEGRADED = new Status("DEGRADED");

    private final List<String> down = new ArrayList<>();
    private final List<String> outOfService = new ArrayList<>();
    private final List<String> degraded = new ArrayList<>();
    private final Map<String, Object> details = new LinkedHashMap<>();

    /** In the place of {@link #leader}, if the database decides. */
    void database(Optional<String> leader, String obstacle) {
        leader.ifPresentOrElse(name -> details.put("leader", name),
                () -> down.add("The database does not answer this machine"
                        + (obstacle.isEmpty() ? "" : ". " + obstacle)));
    }

    /** In the place of {@link #self}: a pod that was removed joins again by itself, or says why it cannot. */
    void pod(Optional<ClusterMachine.State> state, Optional<String> whyNotServing) {
        if (state.isPresent()) {
            self(state, whyNotServing);
        } else {
            details.put("state", "REMOVED");
            outOfService.add(whyNotServing.orElse("This machine joins the cluster again"));
        }
    }

    void leader(Optional<String> leader, String obstacle) {
        leader.ifPresentOrElse(name -> details.put("leader", name),
                () -> down.add("No majority of the voters is connected" + (obstacle.isEmpty() ? "" : ". " + obstacle)));
        if (leader.isPresent() && !obstacle.isEmpty()) { // such as a Raft log that cannot be written
            degraded.add(obstacle);
        }
    }

    /** The state is empty if this machine was removed. */
    void self(Optional<ClusterMachine.State> state, Optional<String> whyNotServing) {
        details.put("state", state.map(Enum::name).orElse("REMOVED"));
        if (state.isEmpty()) {
            down.addFirst("The cluster has removed this machine; start it again");
        } else if (whyNotServing.isPresent()) {
            outOfService.add(whyNotServing.get());
        } else if (state.get() != ClusterMachine.State.UP) {
            outOfService.add("This machine is " + state.get().name().toLowerCase(Locale.ROOT));
        }
    }

    /** Takes the result of a {@link KayHealthIndicator}. */
    void takenOver(int domain, Health health) {
        domain(domain, "has taken over", health);
    }

    /** Likewise, for a domain of a pod. */
    void hosted(int domain, Health health) {
        domain(domain, "runs", health);
    }

    /** A pod still refuses calls for a moment after an outage. During the outage, other findings name the cause. */
    void refusedCalls(Throwable cause) {
        if (down.isEmpty()) {
            down.add("This machine refuses calls. " + cause.getMessage());
        }
    }

    private void domain(int domain, String relation, Health health) {
        if (!health.getStatus().equals(Status.DOWN)) {
            return;
        }
        Map<String, Object> found = health.getDetails();
        StringBuilder reason = new StringBuilder("Domain " + domain + ", which this machine " + relation + ", is down");
        if (found.containsKey("panics")) {
            reason.append(". It is panicked; see cluster/domains/" + domain + "/panics of the endpoint kay");
        }
        Stream.of("reason", "error").filter(found::containsKey).forEach(key -> reason.append(". " + found.get(key)));
        down.add(reason.toString());
    }

    void domains(ClusterTable table, MovePauses pauses) {
        List<Integer> unavailable = new ArrayList<>();
        for (ClusterDomain domain : table.domains().values()) {
            if (pauses.isBrief(domain, table)) {
                continue;
            }
            table.whyNotRunning(domain.number()).or(() -> starting(domain, table)).ifPresent(reason -> {
                unavailable.add(domain.number());
                degraded.add(reason);
            });
        }
        list("unavailableDomains", unavailable);
        if (table.missingPods() > 0) {
            details.put("missingPods", table.missingPods());
        }
    }

    /** The table gives a machine its domain when it joins, before it has read the state. */
    private static Optional<String> starting(ClusterDomain domain, ClusterTable table) {
        return Optional.ofNullable(table.machines().get(domain.owner()))
                .filter(owner -> domain.isRunning() && owner.state() == ClusterMachine.State.JOINING)
                .map(owner -> "Domain " + domain.number() + " waits until " + owner.name() + " has started");
    }

    void links(List<LinkView> links) {
        List<LinkView> dead = links.stream().filter(link -> !link.connected()).toList();
        for (LinkView link : dead) {
            degraded.add("The link to " + link.machine() + " is not connected"
                    + (link.problem().isEmpty() ? "" : ": " + link.problem())
                    + ". Check that it runs, and that both machines reach each other's kay.cluster.port");
        }
        list("disconnected", dead.stream().map(LinkView::machine).toList());
    }

    void heldUp(List<StreamId> streams) {
        streams.stream()
                .map(stream -> "Messages from domain " + stream.from() + " to domain " + stream.to()
                        + " wait behind one"
                        + " that this version cannot read. Finish the update, or move one of these domains")
                .distinct()
                .forEach(degraded::add);
    }

    /** Only a detail: while a majority is left, every request is served. */
    void voters(List<String> voters, ClusterTable table) {
        list("missingVoters", voters.stream().filter(voter -> !table.machines().containsKey(voter)).toList());
    }

    private void list(String name, List<?> values) {
        if (!values.isEmpty()) {
            details.put(name, values);
        }
    }

    void report(Health.Builder builder, StatusAggregator aggregator) {
        builder.status(status(aggregator)).withDetails(details);
        List<String> reasons = Stream.of(down, outOfService, degraded).flatMap(List::stream).toList();
        if (!reasons.isEmpty()) {
            builder.withDetail("reason", String.join(". ", reasons));
        }
    }

    private Status status(StatusAggregator aggregator) {
        if (!down.isEmpty()) {
            return Status.DOWN;
        }
        if (!outOfService.isEmpty()) {
            return Status.OUT_OF_SERVICE;
        }
        if (degraded.isEmpty()) {
            return Status.UP;
        }
        // Spring ignores a status that its order lacks, and would call the whole application up.
        return aggregator.getAggregateStatus(Status.UP, DEGRADED).equals(Status.UP) ? Status.DOWN : DEGRADED;
    }
}
