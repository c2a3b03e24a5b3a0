package io.kay.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.Actors;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.storage.file.Disk;
import io.kay.link.DomainIdentity;
import io.kay.remote.ClaimedDomain;

/**
 * Simulated domains of {@link Tally}s on three pods. Unlike in {@link PodDomains}, a domain may have several running owners:
 * the last one to claim it, and former ones that have not noticed. The network leads to one of them, not always the last.
 */
final class LeasedDomains implements AutoCloseable {

    /** The number of pods, and of domains. */
    static final int SIZE = 3;
    static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);

    final Simulation simulation;
    final ClientThreads clients;
    final List<SteppedPod> pods = new ArrayList<>();
    /** Those that have started and not ended, in the order of their claims. */
    final List<Owner> owners = new ArrayList<>();
    private final List<Domain> domains = IntStream.range(0, SIZE).mapToObj(_ -> new Domain()).toList();
    private final Path root;
    private final Consumer<ProcessClocks> newProcess;
    private long claims;

    /** What outlasts the owners of a domain. */
    private static final class Domain {

        final StoredDomain stored = new StoredDomain();
        int incarnation;
        /** Whether the last owner has stopped with a last snapshot, so that the next one continues its streams. */
        boolean saved;
        /** The claim that the database accepts. */
        @Nullable ClaimedDomain claim;
        /** The owner that the other domains turn to, even if it has ended. */
        @Nullable Owner linked;
    }

    /** One system that has claimed a domain. */
    final class Owner {

        final int domain;
        final int pod;
        final Engine engine;
        final Actors<Tally> tallies;
        private final String name;
        private final ClaimedDomain claim;
        private final int incarnation;
        private final SteppedExecution execution = simulation.newExecution(Disk.REAL);
        private SteppedPod.@Nullable Member member;

        /** Claims the domain, and returns when the engine has restored it and has waited for former owners. */
        private Owner(int domain, int pod, boolean usesLease) throws IOException {
            this.domain = domain;
            this.pod = pod;
            Domain shared = domains.get(domain);
            incarnation = shared.saved ? shared.incarnation : ++shared.incarnation;
            shared.saved = false;
            claim = claim(domain, pod, usesLease);
            name = "claim " + claims + " of domain " + domain;
            execution.leaveCommitsTo(
                    (committer, commits) -> member = pods.get(pod).add(execution, committer, commits));
            engine = new ActorSystemBuilder().workers(2)
                    .actorType(Tally.class)
                    .failurePolicy(FailurePolicy.UNDO)
                    .blockBytes(1024)
                    .askTimeout(ASK_TIMEOUT)
                    .domain(new DomainIdentity(domain, incarnation, claims << 20, Map.of()))
                    .snapshots(SnapshotSettings.in(claim.directory()).onShutdown(false))
                    .commits(true)
                    .launcher(it -> it.claimed(claim))
                    .launcher(it -> it.execution(clients.awaitIn(execution)))
                    .build();
            tallies = engine.actors(Tally.class);
        }

        SteppedPod pod() {
            return pods.get(pod);
        }

        SteppedPod.Member member() {
            return Objects.requireNonNull(member);
        }

        SteppedExecution execution() {
            return execution;
        }

        /** Whether another claim has followed, whether or not this owner knows. */
        boolean isFormer() {
            return !claim.equals(domains.get(domain).claim);
        }

        boolean isLinked() {
            return equals(domains.get(domain).linked);
        }

        /** Starts it before the other domains have heard of it. Its own clients can ask it already. */
        void start() {
            List<Integer> all = IntStream.range(0, SIZE).boxed().toList();
            all.stream().filter(other -> other != domain).forEach(engine.endpoint()::add);
            engine.endpoint().shareKeys(List.of(all));
            engine.start();
            owners.add(this);
        }

        /** The other domains turn to this owner. Its predecessor keeps its own clients, and can still call others. */
        void link() {
            Owner before = Objects.requireNonNull(domains.get(domain).linked);
            if (owners.contains(before)) {
                before.engine.endpoint().stop();
                before.engine.endpoint().onStop(() -> {}); // or its stop would disconnect a later owner on its pod
            }
            domains.get(domain).linked = this;
            simulation.network().resume(pod, engine.endpoint(), engine.streams());
            freezeOwnersWithTheirPods();
            if (before.incarnation != incarnation) {
                owners.stream()
                        .filter(other -> other.domain != domain)
                        .forEach(other -> other.engine.endpoint().interrupted(domain));
            }
        }

        /** Ends the system without saving anything, and without a release. */
        void abort() {
            execution.halt();
            claim.close();
            stop();
        }

        /** Stops the system with a last snapshot. */
        void handOver() {
            engine.snapshots().orElseThrow().requireLast();
            stop();
            domains.get(domain).saved = engine.snapshots().orElseThrow().closed().join();
        }

        /** Stops the system, which tries to release its lease. */
        void stop() {
            owners.remove(this);
            engine.close();
            simulation.remove(execution);
            pod().remove(member());
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * Each domain begins on the pod of its number.
     *
     * @param newProcess sets up the clocks of each pod that starts
     */
    LeasedDomains(long seed, Path parent, Consumer<ProcessClocks> newProcess) throws IOException {
        this.simulation = Simulation.seeded(seed);
        this.clients = new ClientThreads(simulation.schedule());
        this.root = Files.createTempDirectory(parent, "pods").toRealPath();
        this.newProcess = newProcess;
        for (int i = 0; i < SIZE; i++) {
            pods.add(newPod());
            Owner first = new Owner(i, i, true);
            simulation.network().join(first.engine.endpoint(), first.engine.streams());
            domains.get(i).linked = first;
        }
        domains.forEach(domain -> Objects.requireNonNull(domain.linked).start());
    }

    private SteppedPod newPod() {
        SteppedPod pod = new SteppedPod(simulation.schedule(), _ -> {});
        newProcess.accept(pod.clocks);
        return pod;
    }

    /** Claims a domain without building a system. */
    ClaimedDomain claim(int domain, int pod, boolean usesLease) throws IOException {
        Path cache = Files.createDirectory(root.resolve("cache-" + ++claims));
        ClaimedDomain claim = pods.get(pod).store.claim(domains.get(domain).stored, cache, usesLease);
        domains.get(domain).claim = claim;
        return claim;
    }

    /** Returns an owner that has yet to start. The simulation goes on while it waits for former owners. */
    Owner succeed(int domain, int pod, boolean usesLease) throws IOException {
        return new Owner(domain, pod, usesLease);
    }

    /** Lets a whole process stand still, or lets it go on. */
    void freeze(int pod, boolean frozen) {
        pods.get(pod).frozen = frozen;
        if (frozen) {
            simulation.network().freeze(pod);
        } else {
            simulation.network().thaw(pod);
        }
        freezeOwnersWithTheirPods();
    }

    /** The network freezes and thaws all systems of a domain alike, wherever they run. */
    private void freezeOwnersWithTheirPods() {
        owners.forEach(owner -> owner.execution.freeze(owner.pod().frozen));
    }

    /** An empty pod takes its place. */
    void crash(int pod) {
        freeze(pod, false);
        pods.get(pod).crash();
        owners.stream().filter(owner -> owner.pod == pod).toList().forEach(Owner::abort);
        pods.set(pod, newPod());
    }

    void crashAll() {
        IntStream.range(0, SIZE).forEach(this::crash);
    }

    @Override
    public void close() throws IOException {
        crashAll();
        clients.close();
        Disk.REAL.deleteTree(root);
    }
}
