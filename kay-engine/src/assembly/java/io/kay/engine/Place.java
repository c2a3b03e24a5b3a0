package io.kay.engine;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.Runs;
import io.kay.internal.route.GuestIncarnations;
import io.kay.internal.route.GuestType;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.TypeNumbers;
import io.kay.internal.storage.save.PodCommits;
import io.kay.link.DomainIdentity;

/**
 * Where a domain stands among others. A system that runs alone has only a number.
 *
 * @param identity null outside a cluster
 * @param guestTypes null unless pages of browsers can join
 * @param pod null unless the domain shares a process with others
 */
record Place(int domain, @Nullable DomainIdentity identity, @Nullable List<GuestType> guestTypes,
        @Nullable PodCommits pod) {

    boolean inCluster() {
        return identity != null;
    }

    boolean hasGuests() {
        return guestTypes != null;
    }

    List<GuestType> guests() {
        return guestTypes == null ? List.of() : guestTypes;
    }

    OtherDomains others() {
        return inCluster()
                ? new OtherDomains(GuestIncarnations.of(domain), GuestIncarnations.DOMAINS - 1, hasGuests())
                : new OtherDomains(GuestIncarnations.all(), 0, hasGuests());
    }

    /** The number by which other domains tell this run from earlier ones. */
    long run() {
        return identity == null ? 0 : Runs.of(identity);
    }

    long start() {
        return identity == null ? 0 : identity.start();
    }

    /** Adds the numbers that the cluster has given to actor types. */
    TypeNumbers agree(TypeNumbers stored) {
        if (identity != null) {
            stored.also(identity.typeNumbers());
        }
        return stored;
    }
}
