package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.cluster.ClusterDomain;
import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Group;
import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Unanswered;
import io.kay.spring.boot.actuate.repair.Grouping;

/** Joins the groups of all domains of a cluster, and has each domain repair its part of one. */
final class GroupsInCluster {

    private GroupsInCluster() {}

    static GroupsDescriptor list(ClusterOperations cluster, Target.Repair path, QueryParameters query, Viewer viewer,
            Duration timeout) {
        int members = GroupOperations.members(path, query);
        return merge(cluster.views()
                .many(cluster.domains().stream().filter(one -> one.state() != ClusterDomain.State.LOST).toList(),
                        domain -> new ViewRequest(domain, List.of("repair"), query, viewer), timeout),
                members);
    }

    static GroupsDescriptor merge(DomainsDescriptor answers, int members) {
        Map<String, Group> groups = new HashMap<>();
        List<Unanswered> unanswered = new ArrayList<>();
        long notGrouped = 0;
        for (Map<String, Object> view : answers.domains()) {
            GroupsDescriptor part = Json.MAPPER.convertValue(view, GroupsDescriptor.class);
            part.groups().forEach(group -> groups.merge(group.id(), group, (a, b) -> a.plus(b, members)));
            part.unanswered()
                    .forEach(one -> unanswered
                            .add(new Unanswered(one.domain(), String.valueOf(view.get("machine")), one.reason())));
            notGrouped += part.notGrouped();
        }
        answers.unanswered()
                .forEach(one -> unanswered.add(new Unanswered(one.domain(), one.machine(), one.reason())));
        List<Group> all = groups.values().stream().sorted(Group.ORDER).toList();
        return new GroupsDescriptor(all.stream().limit(Grouping.MAX_GROUPS).toList(),
                notGrouped + all.stream().skip(Grouping.MAX_GROUPS).mapToLong(Group::count).sum(), unanswered);
    }

    /** The longest that a domain takes: for the action, for the retried messages, and to count what is left. */
    static Duration repairTime(Duration timeout) {
        return ParkedGroups.WALK_TIME.plus(timeout).plus(ParkedOperations.CHANGE_TIME).plus(DomainViews.BRIEFLY);
    }

    /**
     * Asks the domains of the group at once, so that silent ones do not add up.
     *
     * @param repair gives the answer of a domain, or its problem
     */
    static RepairedDescriptor repair(ClusterOperations cluster, GroupOperations.Request request,
            IntFunction<OperationResponseBody> repair) {
        Map<Integer, String> machines = cluster.owners(null);
        if (!machines.keySet().containsAll(request.seen().keySet())) {
            throw new IllegalArgumentException("seen names a domain that this cluster lacks; list the groups again");
        }
        Map<Integer, CompletableFuture<OperationResponseBody>> asked = new LinkedHashMap<>();
        for (int domain : request.seen().keySet()) {
            asked.put(domain, CompletableFuture.supplyAsync(() -> repair.apply(domain), Thread::startVirtualThread)
                    .exceptionally(failure -> failed(domain, failure)));
        }
        return asked.entrySet().stream().map(part -> switch (part.getValue().join()) {
            case RepairedDescriptor own -> own;
            case ProblemDescriptor problem -> RepairedDescriptor.unanswered(request.action(),
                    new Unanswered(part.getKey(), machines.get(part.getKey()), problem.detail()));
            case OperationResponseBody view -> Json.MAPPER.convertValue(view, RepairedDescriptor.class);
        }).reduce(RepairedDescriptor.nothing(request.action()), RepairedDescriptor::plus);
    }

    /** The other domains have done their part, and the answer must say so. */
    private static ProblemDescriptor failed(int domain, Throwable failure) {
        LoggerFactory.getLogger(GroupsInCluster.class)
                .error("The repair of a group in domain {} failed", domain, failure);
        return ProblemDescriptor.of(KayEndpointException.unavailable("It has failed; see the log"));
    }
}
