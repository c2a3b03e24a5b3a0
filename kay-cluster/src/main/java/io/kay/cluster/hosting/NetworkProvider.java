package io.kay.cluster.hosting;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

import io.kay.cluster.ClusterProvider;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.Consensus;
import io.kay.cluster.DomainFactory;
import io.kay.cluster.FixedDomains;
import io.kay.cluster.consensus.NetworkConsensus;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.route.GuestType;

/** Machines with real sockets, disks and threads. */
public final class NetworkProvider implements ClusterProvider {

    @Override
    public Consensus consensus(ClusterSettings settings, long incarnation) {
        return new NetworkConsensus(settings, incarnation);
    }

    @Override
    public Host join(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Optional<Path> directory, Duration drainTimeout, DomainFactory factory,
            String acceptLoss) {
        return new MachineHost(settings, types, guestTypes, directory, drainTimeout, factory, acceptLoss);
    }

    @Override
    public Host join(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Duration drainTimeout, FixedDomains domains) {
        return new PodHost(settings, types, guestTypes, drainTimeout, domains);
    }
}
