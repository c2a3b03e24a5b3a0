package io.kay.cluster.hosting;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.DomainListener;
import io.kay.cluster.FixedDomains;
import io.kay.engine.Engine;
import io.kay.engine.Launcher;
import io.kay.internal.route.Fronts;
import io.kay.link.DomainIdentity;
import io.kay.link.LinkView;

/**
 * A pod that joins when it starts, or at the first call that needs the cluster. So one whose start fails before then has
 * not founded a cluster, entered its table or claimed a domain. Any thread; the front lets only one of them join.
 */
public final class DeferredPodHost implements Host {

    private final String machine;
    private final Engine front;
    private final Cluster joining = (Cluster) Proxy.newProxyInstance(Cluster.class.getClassLoader(),
            new Class<?>[] {Cluster.class}, this::callCluster);

    /** Volatile: written by the thread that joins, read by any thread. */
    private volatile @Nullable Host joined;

    public DeferredPodHost(String machine, FixedDomains domains, Supplier<Host> join) {
        this.machine = machine;
        Launcher launcher = domains.builders()
                .apply(Fronts.FIRST)
                .store(domains.store())
                .domain(new DomainIdentity(Fronts.FIRST, 0, 0, Map.of()))
                .launcher();
        this.front = launcher.standIn(launcher.buildFront(), () -> {
            Host pod = join.get();
            joined = pod;
            return pod.system();
        }, false);
    }

    private Host join() {
        var _ = front.claim(); // as any call that needs the real front
        Host pod = joined;
        if (pod == null) {
            throw new ClusterException(machine + " was stopped before it joined the cluster. Start it again");
        }
        return pod;
    }

    @Override
    public void start() {
        try {
            front.start();
            join().start();
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    @Override
    public void whenJoined(Runnable action) {
        front.whenClaimed(_ -> action.run());
    }

    @Override
    public Optional<String> whyNotServing() {
        Host pod = joined;
        return pod == null ? Optional.of(machine + " has not started yet") : pod.whyNotServing();
    }

    @Override
    public void addDomainListener(DomainListener listener) {
        whenJoined(() -> join().addDomainListener(listener));
    }

    @Override
    public ClusterMember member() {
        return join().member();
    }

    @Override
    public Cluster cluster() {
        Host pod = joined;
        return pod == null ? joining : pod.cluster();
    }

    /** A listener waits for the join, and all other methods of a cluster cause it. */
    @SuppressWarnings("ReferenceEquality") // this is the equals of the proxy
    private @Nullable Object callCluster(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "The cluster of " + machine;
            case "addListener" -> {
                whenJoined(() -> member().addListener((Cluster.Listener) arguments[0]));
                yield null;
            }
            default -> {
                try {
                    yield method.invoke(member(), arguments);
                } catch (InvocationTargetException e) {
                    throw e.getTargetException();
                }
            }
        };
    }

    @Override
    public Engine system() {
        return front;
    }

    @Override
    public List<LinkView> links() {
        Host pod = joined;
        return pod == null ? List.of() : pod.links();
    }

    @Override
    public List<Engine> systems() {
        Host pod = joined;
        return pod == null ? List.of() : pod.systems();
    }

    @Override
    public void close() {
        if (joined == null) {
            front.close(); // waits for a join that is under way, and prevents a later one
        }
        Host pod = joined;
        if (pod != null) {
            pod.close();
        }
    }
}
