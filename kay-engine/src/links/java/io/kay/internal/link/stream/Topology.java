package io.kay.internal.link.stream;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Who belongs to a cluster and where its domains run, as agreed by all. Immutable.
 *
 * @param version raised with each change
 * @param machines all machines that belong to it, this one included
 * @param domains all domains that exist, by number
 */
public record Topology(long version, List<Machine> machines, Map<Integer, Location> domains) {

    /** Copies the collections. */
    public Topology {
        machines = List.copyOf(machines);
        domains = Collections.unmodifiableMap(new TreeMap<>(domains)); // in order, so that simulations can be repeated
    }
}
