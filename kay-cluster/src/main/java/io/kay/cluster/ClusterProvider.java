package io.kay.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

import io.kay.api.Internal;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.engine.Engine;
import io.kay.link.LinkView;
import io.kay.route.GuestType;

/**
 * Leads from the two entry points of this package to the packages that implement them, which use its other types.
 */
@SuppressWarnings("doclint:missing")
@Internal
public interface ClusterProvider {

    /** A machine that has joined; {@link ClusteredSystem} describes the methods. */
    interface Host {

        void start();

        Optional<String> whyNotServing();

        void addDomainListener(DomainListener listener);

        ClusterMember member();

        Engine system();

        List<LinkView> links();

        List<Engine> systems();

        void close();
    }

    static ClusterProvider load() {
        return ServiceLoader.load(ClusterProvider.class, ClusterProvider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new ClusterException("META-INF/services/" + ClusterProvider.class.getName()
                        + " of kay-cluster is missing. Keep that file when you repackage the jar"));
    }

    Consensus consensus(ClusterSettings settings, long incarnation);

    Host join(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Optional<Path> directory, Duration drainTimeout, DomainFactory factory,
            String acceptLoss);

    Host join(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Duration drainTimeout, FixedDomains domains);
}
