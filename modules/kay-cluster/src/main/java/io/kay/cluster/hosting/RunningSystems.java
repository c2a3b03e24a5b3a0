package io.kay.cluster.hosting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.Cluster;
import io.kay.cluster.DomainListener;
import io.kay.engine.Engine;
import io.kay.internal.lifecycle.LifeCycle.Phase;

/** The systems that run on this machine, and who wants to hear of them. Any thread. */
final class RunningSystems {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** Changed under the lock of this object, so that each listener hears of each change once. */
    private final List<Engine> systems = new CopyOnWriteArrayList<>();
    private final List<DomainListener> listeners = new ArrayList<>();

    List<Engine> all() {
        return systems.stream()
                .filter(system -> system.phase() != Phase.STOPPED)
                .sorted(Comparator.comparingInt(Engine::domain))
                .toList();
    }

    synchronized void addListener(DomainListener listener) {
        listeners.add(listener);
        systems.forEach(system -> tell(() -> listener.started(system)));
    }

    synchronized void add(Engine system) {
        systems.add(system);
        List.copyOf(listeners).forEach(listener -> tell(() -> listener.started(system)));
    }

    synchronized void removeStopped() {
        for (Engine system : List.copyOf(systems)) {
            if (system.phase() == Phase.STOPPED) {
                systems.remove(system);
                List.copyOf(listeners).forEach(listener -> tell(() -> listener.stopped(system)));
            }
        }
    }

    private static void tell(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            LOG.error("A listener for domains failed", e);
        }
    }
}
