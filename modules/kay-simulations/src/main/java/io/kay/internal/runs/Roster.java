package io.kay.internal.runs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * The machines of a run, as one of them sees the cluster at one moment.
 *
 * @param domains the name of the machine of each domain and front; empty for a domain that runs nowhere
 * @param pods whether machines come and go under changing names
 */
record Roster(SortedMap<Integer, String> domains, boolean pods) {

    /** The name of a process that has a run to itself. */
    static final String THIS_PROCESS = "this process";
    static final Roster ALONE = new Roster(new TreeMap<>(Map.of(0, THIS_PROCESS)), false);

    /** In the order of their names. */
    List<String> machines() {
        return domains.values().stream().filter(machine -> !machine.isEmpty()).distinct().sorted().toList();
    }

    /** It depends only on names, so a machine that restarts drives again, and finds its files. */
    String driver() {
        return machines().stream().findFirst().orElse("");
    }

    List<Integer> domainsOf(String machine) {
        return domains.keySet().stream().filter(domain -> machine.equals(domains.get(domain))).toList();
    }

    /**
     * Tells why no attempt can begin. A cluster with voters expects a lost machine back, unless others have taken its
     * domains and it did not drive.
     *
     * @param former the roster of the last attempt, if there was one
     */
    Optional<String> obstacle(@Nullable Roster former) {
        List<Integer> vacant = domainsOf("");
        if (former != null && !pods) {
            for (String machine : former.machines()) {
                List<Integer> its = former.domainsOf(machine);
                boolean replaced = domains.keySet().containsAll(its) && its.stream().noneMatch(vacant::contains);
                if (!domains.containsValue(machine) && (!replaced || machine.equals(former.driver()))) {
                    return Optional.of("Machine " + machine + " is missing; start it again");
                }
            }
        }
        return vacant.stream().findFirst().map(domain -> "No machine runs domain " + domain);
    }
}
