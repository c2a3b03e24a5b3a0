package io.kay.spring.boot.metrics;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.ClusteredSystem;
import io.kay.link.LinkView;

/**
 * Meters of a cluster, and of the links to its other machines, tagged with the {@code peer}. A machine that no longer
 * belongs to the cluster has no meters.
 */
@Internal
public final class KayClusterMetrics implements MeterBinder {

    private final ClusteredSystem clustered;

    /**
     * Creates the meters of a machine.
     *
     * @param clustered this machine's part of the cluster
     */
    public KayClusterMetrics(ClusteredSystem clustered) {
        this.clustered = clustered;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        clustered.whenJoined(() -> register(registry)); // reading a gauge would make a pod join
    }

    private void register(MeterRegistry registry) {
        Gauge.builder("kay.cluster.machines", clustered, all -> all.cluster().machines().size())
                .description("Pods or machines that belong to the cluster")
                .register(registry);
        Gauge.builder("kay.cluster.domains", clustered, all -> all.systems().size())
                .description("Domains that this process runs")
                .register(registry);
        Gauge.builder("kay.cluster.domains.unavailable", clustered,
                all -> all.cluster().domains().stream().filter(domain -> !domain.isRunning()).count())
                .description("Domains that run nowhere")
                .register(registry);
        Gauge.builder("kay.cluster.majority", clustered, all -> all.cluster().leader().isPresent() ? 1 : 0)
                .description("1 while a majority of the voters is connected, or a pod's heartbeats reach the database")
                .register(registry);
        TimeGauge.builder("kay.cluster.snapshot.age", clustered, TimeUnit.MILLISECONDS, KayClusterMetrics::snapshotAge)
                .description("Age of the newest snapshot of the whole cluster")
                .register(registry);
        Map<String, List<Meter>> peers = new HashMap<>();
        clustered.cluster().addListener(table -> follow(table, peers, registry));
    }

    private static double snapshotAge(ClusteredSystem clustered) {
        return clustered.cluster()
                .snapshots()
                .newest()
                .map(snapshot -> (double) snapshot.time().until(Instant.now()).toMillis())
                .orElse(Double.NaN);
    }

    /** The cluster calls it for one table after the other. */
    private void follow(ClusterTable table, Map<String, List<Meter>> peers, MeterRegistry registry) {
        Set<String> others = table.machines()
                .keySet()
                .stream()
                .filter(name -> !name.equals(clustered.machine()))
                .collect(Collectors.toSet());
        peers.entrySet().removeIf(peer -> {
            boolean gone = !others.contains(peer.getKey());
            if (gone) {
                peer.getValue().forEach(registry::remove);
            }
            return gone;
        });
        others.forEach(name -> peers.computeIfAbsent(name, peer -> new Peer(peer, registry).register()));
    }

    private final class Peer {

        private final String name;
        private final MeterRegistry registry;

        Peer(String name, MeterRegistry registry) {
            this.name = name;
            this.registry = registry;
        }

        List<Meter> register() {
            return List.of(
                    Gauge.builder("kay.link.connected", clustered, value(link -> link.connected() ? 1 : 0))
                            .description("1 while the peer is connected, else 0")
                            .tag("peer", name)
                            .register(registry),
                    Gauge.builder("kay.link.unconfirmed", clustered, value(LinkView::unconfirmedBytes))
                            .description("Size of the messages that the peer has not confirmed")
                            .baseUnit(BaseUnits.BYTES)
                            .tag("peer", name)
                            .register(registry),
                    TimeGauge.builder("kay.link.round.trip", clustered, TimeUnit.NANOSECONDS,
                            value(LinkView::roundTripNanos))
                            .description("Time to the peer and back")
                            .tag("peer", name)
                            .register(registry),
                    counter("kay.link.sent", "Bytes sent, before encryption", BaseUnits.BYTES, LinkView::bytesSent),
                    counter("kay.link.received", "Bytes received", BaseUnits.BYTES, LinkView::bytesReceived),
                    counter("kay.link.reconnects", "Connections that were replaced", null, LinkView::reconnects),
                    counter("kay.link.resent", "Frames sent more than once", null, LinkView::resentFrames),
                    counter("kay.link.missing", "Messages that were lost, as after a crash", BaseUnits.MESSAGES,
                            LinkView::missingMessages));
        }

        private FunctionCounter counter(String meter, String description, @Nullable String unit,
                ToDoubleFunction<LinkView> value) {
            return FunctionCounter.builder(meter, clustered, value(value))
                    .description(description)
                    .baseUnit(unit)
                    .tag("peer", name)
                    .register(registry);
        }

        private ToDoubleFunction<ClusteredSystem> value(ToDoubleFunction<LinkView> value) {
            return all -> {
                Optional<LinkView> link =
                        all.links().stream().filter(one -> one.machine().equals(name)).findFirst();
                return link.isPresent() ? value.applyAsDouble(link.get()) : 0;
            };
        }
    }
}
