package io.kay.internal.route;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a domain knows of fronts: domains without instances, keys or timers, through which applications and pages reach
 * the others. Only in a cluster with a fixed number of domains do their numbers mean that. Any thread.
 */
public final class Fronts {

    /** The lowest number of a front. It has the first share of {@link GuestIncarnations}. */
    public static final int FIRST = 8000;

    private final int own;

    // Volatile: set by the cluster, read by any sender.
    private volatile boolean expected;
    private volatile List<Integer> local = List.of();
    private volatile Map<Integer, String> waiting = Map.of();

    Fronts(int own) {
        this.own = own;
    }

    /** Whether a number is one of those for fronts. */
    public static boolean isReserved(int domain) {
        return domain >= FIRST && domain < FIRST + GuestIncarnations.DOMAINS;
    }

    /** The cluster has fronts. Call it before the first message. */
    public void expect() {
        expected = true;
    }

    /** Whether a domain is a front. */
    public boolean contains(int domain) {
        return isReserved(domain) && expected;
    }

    /** The domains whose instances "here" means: this one, or at a front those of its machine. */
    public List<Integer> here() {
        return contains(own) ? local : List.of(own);
    }

    /** Names the domains of a front's machine. */
    public void local(List<Integer> domains) {
        local = List.copyOf(domains);
    }

    /** Names the domains for which no machine has room, each with the reason and the way out. */
    public void waiting(Map<Integer, String> reasons) {
        waiting = Map.copyOf(reasons);
    }

    /** Why a domain runs nowhere, if it waits for room. */
    public Optional<String> whyWaiting(int domain) {
        return Optional.ofNullable(waiting.get(domain));
    }
}
