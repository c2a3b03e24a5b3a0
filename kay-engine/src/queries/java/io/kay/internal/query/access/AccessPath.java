package io.kay.internal.query.access;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;

/**
 * How a plan finds its rows. All domains of a process share it. Immutable.
 *
 * @param lookup finds all matches; null if no key or index can
 * @param first finds the first matches in the plan's order; null if no index can
 */
public record AccessPath(Route route, @Nullable Lookup lookup, @Nullable FirstRows first) {

    public static final AccessPath SCAN = new AccessPath(new Route.Everywhere(), null, null);

    /** As {@link Lookup#catchUp}, for both. */
    public boolean catchUp(InstanceStore store) {
        boolean waits = lookup != null && lookup.catchUp(store);
        return (first != null && first.range().catchUp(store)) || waits;
    }

    /**
     * Nobody knows beforehand how many rows an order passes until it has enough matches. So it may pass as many as the
     * other way would read, and the query takes at most twice as long as with the better of the two.
     *
     * @return 0 if it is not worth trying
     */
    public int budgetOfOrder(InstanceStore store, int most) {
        if (first == null || !first.range().in(store).isCurrent()) {
            return 0;
        }
        long other = lookup == null ? Lookup.UNKNOWN : lookup.count(store);
        return other <= first.plan().limit() ? 0 : (int) Math.min(other, most);
    }
}
