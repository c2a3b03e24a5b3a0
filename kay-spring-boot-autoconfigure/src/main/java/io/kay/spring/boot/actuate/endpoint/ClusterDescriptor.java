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
 * @param links the connections of this machine with the others
 * @param snapshots the snapshots of the whole cluster
 */
record ClusterDescriptor(String machine, @Nullable String leader, List<Machine> machines, List<Domain> domains,
        List<LinkView> links, Snapshots snapshots) implements OperationResponseBody {

    /**
     * One machine.
     *
     * @param state {@code JOINING}, {@code UP} or {@code LEAVING}
     */
    record Machine(String name, String host, int port, boolean voter, String state) {}

    /**
     * One domain.
     *
     * @param home the machine that it returns to
     * @param owner the machine that runs it, or that ran it last
     * @param target the machine that is taking it over, absent if none is
     * @param state {@code RUNNING}, {@code MOVING}, {@code SAVED}, {@code CRASHED}, {@code RESTORING} or
     *     {@code RECOVERING}
     * @param instances live instances, absent unless this machine runs the domain
     * @param panics unresolved panics, absent unless this machine runs the domain
     */
    record Domain(int number, String home, String owner, @Nullable String target, String state, int epoch,
            int incarnation, @Nullable Long instances, @Nullable Integer panics) {}

    /**
     * The snapshots of the whole cluster.
     *
     * @param newest when the newest complete one began, absent if there is none
     * @param failure why the last attempt failed, absent if it did not
     * @param rollingBack the domains that resume from the newest one at their next start
     */
    record Snapshots(@Nullable Instant newest, boolean underWay, @Nullable String failure, Set<Integer> rollingBack) {}
}
