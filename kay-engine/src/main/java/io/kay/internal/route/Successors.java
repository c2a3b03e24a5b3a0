package io.kay.internal.route;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The domains that joined after this one, as far as each partition knows them. In the replay of a journal, a
 * partition learns of one in the order of its inbox. So an instance whose birth was journaled before is born here.
 * Otherwise each partition knows all at once. Any thread.
 */
public final class Successors {

    /** By the user lane of the partition. One without an entry knows all. */
    private final Map<Integer, Set<Integer>> known = new ConcurrentHashMap<>();

    Successors() {}

    /** Whether a partition knows a domain. */
    public boolean isKnown(int lane, int domain) {
        Set<Integer> domains = known.get(lane);
        return domains == null || domains.contains(domain);
    }

    /** A partition knows a domain from now on. */
    public void learn(int lane, int domain) {
        if (!isKnown(lane, domain)) {
            known.computeIfPresent(lane, (_, before) -> Stream.concat(before.stream(), Stream.of(domain))
                    .collect(Collectors.toUnmodifiableSet()));
        }
    }

    /** A partition knows only these domains, until it learns of others. */
    public void limit(int lane, Set<Integer> domains) {
        known.put(lane, Set.copyOf(domains));
    }

    /** Each partition knows all domains from now on. */
    public void removeLimits() {
        known.clear();
    }

    /** By user lane, what the partitions know that do not know all. */
    public Map<Integer, Set<Integer>> limits() {
        return new TreeMap<>(known);
    }
}
