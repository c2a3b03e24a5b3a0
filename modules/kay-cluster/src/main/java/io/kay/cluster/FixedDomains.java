package io.kay.cluster;

import java.util.function.IntFunction;
import java.util.function.LongFunction;

import io.kay.api.Internal;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.route.GuestIncarnations;
import io.kay.remote.DomainStore;

/**
 * Domains that belong to no machine. They lie in a store and spread over the machines, which need neither disks nor
 * stable names.
 *
 * @param count 1 to {@link #MAX}; the same at every start
 * @param store keeps their state; close it after the machine
 * @param consensus makes this machine's part of the agreement, given the incarnation of its start
 * @param builders makes a new builder with commits, for the domain or front with a number; any thread may call it
 */
@Internal
public record FixedDomains(int count, DomainStore store, LongFunction<Consensus> consensus,
        IntFunction<ActorSystemBuilder> builders) {

    /** Domains and machines are at most 64 together, and an update needs two machines. */
    public static final int MAX = GuestIncarnations.DOMAINS - 2;

    /** Checks the count. */
    public FixedDomains {
        if (count < 1 || count > MAX) {
            throw new IllegalArgumentException("The number of domains is " + count + "; use 1 to " + MAX);
        }
    }
}
