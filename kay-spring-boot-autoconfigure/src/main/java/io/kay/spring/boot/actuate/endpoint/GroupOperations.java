package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.kay.KayException;
import io.kay.inspect.TypeView;
import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Group;
import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Unanswered;
import io.kay.spring.boot.actuate.repair.Grouping;
import io.kay.spring.boot.actuate.repair.Seen;

/** Groups the panics and parked messages of one domain by cause, and repairs a group. */
record GroupOperations(KayEndpoint endpoint) {

    private static final int DEFAULT_MEMBERS = 10;

    /** What a POST to {@code repair/{id}/{seen}} asks for. */
    record Request(String group, SortedMap<Integer, Seen> seen, String action) {

        /** Throws an {@link IllegalArgumentException} if the path or the action is wrong. */
        static Request parse(Target.Repair path, @Nullable String action) {
            if (path.below().size() != 2 || !path.below().getFirst().matches("(panic|parked)-[0-9a-f]{16}")) {
                throw new IllegalArgumentException(
                        "A group is repaired at repair/{id}/{seen}; copy both from a GET of repair");
            }
            String group = path.below().getFirst();
            return new Request(group, byDomain(path.below().getLast()),
                    group.startsWith(ParkedGroups.KIND) ? ParkedOperations.action(action)
                            : PanicOperations.DROP.equals(action) ? PanicOperations.DROP
                                    : PanicOperations.name(PanicOperations.action(action)));
        }

        private static SortedMap<Integer, Seen> byDomain(String text) {
            SortedMap<Integer, Seen> all = new TreeMap<>();
            for (String part : text.split("_", -1)) {
                String[] halves = part.split("-", 2);
                Seen seen = Seen.parse(part.matches("[0-9]{1,4}-.*") ? halves[1] : "")
                        .orElseThrow(() -> new IllegalArgumentException(
                                "The last part of the path is not the seen of a group; copy it from a GET of repair"));
                all.put(Integer.valueOf(halves[0]), seen);
            }
            return all;
        }
    }

    static int members(Target.Repair path, QueryParameters query) {
        if (!path.below().isEmpty()) {
            throw KayEndpointException.notFound("A group takes only a POST; a GET of repair lists the groups");
        }
        return NumberParameter.LIMIT.orDefault(query.limitNumber(), DEFAULT_MEMBERS);
    }

    /** Panics need no worker, so they are listed even if the parked messages cannot be read. */
    GroupsDescriptor list(Target.Repair path, QueryParameters query, boolean show) {
        int members = members(path, query);
        Duration timeout = query.secondsNumber() == null ? endpoint.timeout()
                : Duration.ofSeconds(NumberParameter.SECONDS.orDefault(query.secondsNumber(), 0));
        GroupsDescriptor panics = new PanicGroups(this).list(members, show);
        List<Group> groups = new ArrayList<>(panics.groups());
        try {
            Grouping<GroupsDescriptor.Member> parked = new ParkedGroups(this).group(members, timeout, show);
            parked.tallies()
                    .map(tally -> Group.of(domain(), tally, null, ParkedGroups.ACTIONS))
                    .sorted(Group.ORDER)
                    .forEach(groups::add);
            return new GroupsDescriptor(groups, panics.notGrouped() + parked.notGrouped(), List.of());
        } catch (KayEndpointException e) {
            return new GroupsDescriptor(groups, panics.notGrouped(),
                    List.of(new Unanswered(domain(), null, "Its parked messages are missing: " + e.getMessage())));
        }
    }

    RepairedDescriptor repair(Request request) {
        Seen seen = request.seen().getOrDefault(domain(), Seen.NOTHING);
        return request.group().startsWith(ParkedGroups.KIND)
                ? new ParkedGroups(this).repair(request.group(), seen, request.action())
                : new PanicGroups(this).repair(request.group(), seen, request.action());
    }

    InstanceOperations instances() {
        return endpoint.instanceOperations();
    }

    int domain() {
        return instances().system().domain();
    }

    /** The sanitized key in the state of an instance; null if it has none. */
    @Nullable
    Object key(String type, Map<String, Object> state, boolean show) {
        String field = instances().inspector().type(type).map(TypeView::key).orElse(null);
        Object key = field == null ? null : state.get(field);
        return key == null ? null : instances().sanitizer().sanitize(type + "." + field, key, show);
    }

    /**
     * Waits until a type has handled what is in its inboxes, as a query does before it reads.
     *
     * @return false if the type is paused, or if it takes longer than the endpoint's timeout
     */
    boolean awaitHandled(String type) {
        try {
            instances().handles(type)
                    .forEach(actors -> io.kay.query.Query.from(actors)
                            .in(domain())
                            .within(endpoint.timeout())
                            .count()
                            .join());
            return true;
        } catch (CompletionException | KayException _) {
            return false;
        }
    }
}
