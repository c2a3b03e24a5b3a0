package io.kay.spring.boot.autoconfigure;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.ClusteredSystem;

/**
 * Starts the system and lets the other machines reach it before the web server accepts requests. Leaves the cluster when
 * the system has drained its inboxes and saved its state.
 */
final class ClusterLifecycle implements SmartLifecycle, ApplicationListener<ApplicationReadyEvent> {

    private final ClusteredSystem clustered;
    private final ApplicationEventPublisher events;
    private volatile boolean running;
    private volatile boolean removed; // written by the cluster's thread, read by the one that starts

    ClusterLifecycle(ClusteredSystem clustered, ApplicationEventPublisher events) {
        this.clustered = clustered;
        this.events = events;
    }

    @Override
    public void start() {
        clustered.cluster().addListener(new ClusterLog());
        clustered.cluster().addListener(new Liveness());
        try {
            clustered.start();
        } catch (ClusterException e) {
            throw clustered.isPod() ? ClusterJoining.explainedForPod(e) : ClusterJoining.explained(e);
        }
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        clustered.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    /** Starts before {@link ActorSystemLifecycle}, and stops after it. */
    @Override
    public int getPhase() {
        return ActorSystemLifecycle.PHASE - 1;
    }

    /** Spring has just declared the application live, also if the cluster removed it during a slow start. */
    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        if (removed) {
            AvailabilityChangeEvent.publish(events, clustered, LivenessState.BROKEN);
        }
    }

    /** Only a restart brings a removed machine back. */
    private final class Liveness implements Cluster.Listener {

        @Override
        public void changed(ClusterTable table) {}

        @Override
        public void removed(String reason) {
            removed = true;
            AvailabilityChangeEvent.publish(events, clustered, LivenessState.BROKEN);
        }
    }
}
