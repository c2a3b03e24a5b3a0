package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.link.LinkView;

/**
 * A cluster as one of its machines sees it.
 *
 * @param machine name of this machine
 * @param leader name of the machine that leads the decisions, absent while a majority of the voters is not connected
 * @param obstacle why this machine gets no decision, absent if no reason is known
 * @param voters the machines that vote now
 * @param wantedVoters those that are to vote, absent unless a change is under way
 * @param missingVoters voters that do not belong to the cluster now
 * @param unanswered the domains whose counts are missing
 * @param links the connections of this machine with the others
 * @param snapshots the snapshots of the whole cluster
 */
record ClusterDescriptor(String machine, @Nullable String leader, @Nullable String obstacle, List<String> voters,
        @Nullable List<String> wantedVoters, List<String> missingVoters, List<Machine> machines, List<Domain> domains,
        List<DomainsDescriptor.Unanswered> unanswered, List<LinkView> links,
        Snapshots snapshots) implements OperationResponseBody {

    /**
     * One machine.
     *
     * @param state {@code JOINING}, {@code UP} or {@code LEAVING}
     * @param drain {@code DRAINING} or {@code DRAINED}, else absent
     */
    record Machine(String name, String host, int port, boolean voter, String state, @Nullable String drain) {}

    /**
     * One domain.
     *
     * @param home the machine that it returns to
     * @param owner the machine that runs it, or that ran it last
     * @param target the machine that is taking it over, absent if none is
     * @param state {@code RUNNING}, {@code MOVING}, {@code SAVED}, {@code CRASHED}, {@code RESTORING} or
     *     {@code RECOVERING}
     * @param problem why it does not run, absent if it does
     * @param failedMove why its last move was called off, absent if it was not
     * @param instances live instances; like the next three, absent if the domain is unanswered
     * @param panics unresolved panics
     * @param deadLetters dead letters since it began to run on its machine
     */
    record Domain(int number, String home, String owner, @Nullable String target, String state, int epoch,
            int incarnation, @Nullable String problem, @Nullable String failedMove, @Nullable Long instances,
            @Nullable Long panics, @Nullable Long deadLetters, CountsDescriptor.@Nullable Load load) {}

    /**
     * The snapshots of the whole cluster.
     *
     * @param newest when the newest complete one began, absent if there is none
     * @param failure why the last attempt failed, absent if it did not
     * @param rollingBack the domains that resume from the newest one at their next start
     */
    record Snapshots(@Nullable Instant newest, boolean underWay, @Nullable String failure, Set<Integer> rollingBack) {}
}
