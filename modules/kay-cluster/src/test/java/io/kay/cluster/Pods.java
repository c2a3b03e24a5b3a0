package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.internal.route.GuestType;

/** Pods in one process, with real systems and sockets, and a store and a consensus on the heap. One thread. */
final class Pods implements AutoCloseable {

    static final Duration TIMEOUT = Passbooks.TIMEOUT;

    private static final List<GuestType> PAGES = List.of(GuestType.of(Alarm.class));

    final MemoryStore store;
    Duration drainTimeout = TIMEOUT;
    private final LocalConsensus.Group group = new LocalConsensus.Group(false);
    private final List<ClusteredSystem> all = new ArrayList<>();
    private final Map<String, LocalConsensus> members = new HashMap<>();
    private final Map<String, MemoryStore> connections = new HashMap<>();

    Pods(MemoryStore store) {
        this.store = store;
    }

    static ActorSystemBuilder withoutClerks() {
        return new ActorSystemBuilder().workers(1)
                .askTimeout(TIMEOUT)
                .inboxWait(TIMEOUT)
                .actorType(Passbook.class)
                .guests(PAGES)
                .commits(true);
    }

    static ActorSystemBuilder builder() {
        return withoutClerks().actorType(Clerk.class);
    }

    /** No link counts as dead, however slow the machine is. */
    static ClusterSettings settings(String name, int port) {
        return ClusterSettings.of(name, List.of(name), "127.0.0.1", port, new Discovery.Dns("unused"), Path.of(""))
                .times(TIMEOUT, TIMEOUT, Duration.ofMillis(1));
    }

    ClusteredSystem join(int domains, Supplier<ActorSystemBuilder> builders) {
        String name = "pod-" + UUID.randomUUID().toString().substring(0, 8);
        connections.put(name, store.connection());
        all.add(ClusteredSystem.join(settings(name, FreePorts.two()), builders.get().actorTypes(), PAGES, drainTimeout,
                new FixedDomains(domains, connections.get(name),
                        start -> members.computeIfAbsent(name, _ -> new LocalConsensus(group, name, start)),
                        _ -> builders.get())));
        return all.getLast();
    }

    ClusteredSystem start(int domains) {
        ClusteredSystem pod = join(domains, Pods::builder);
        pod.start();
        return pod;
    }

    /** While it is cut off, its domains run on and it hears of no decision. */
    void connect(ClusteredSystem pod, boolean value) {
        members.get(pod.machine()).connect(value);
    }

    void kill(ClusteredSystem pod) {
        connect(pod, false);
        connections.get(pod.machine()).kill();
        pod.close();
    }

    /** Waits until these pods run all domains, each its share. */
    static void awaitSpread(ClusteredSystem... pods) {
        int domains = pods[0].cluster().domains().size();
        eventually(() -> {
            assertThat(pods).allSatisfy(pod -> {
                assertThat(pod.table().machines()).hasSize(pods.length);
                assertThat(pod.whyNotServing()).isEmpty();
                assertThat(pod.table().isSpread()).isTrue();
                assertThat(pod.systems()).hasSizeBetween(domains / pods.length, Math.ceilDiv(domains, pods.length));
            });
            assertThat(Stream.of(pods).flatMap(pod -> pod.systems().stream())).hasSize(domains);
        });
    }

    static void eventually(Runnable assertion) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).untilAsserted(assertion::run);
    }

    @Override
    public void close() {
        all.forEach(pod -> connect(pod, false)); // so that none hands over
        all.forEach(ClusteredSystem::close);
    }
}
