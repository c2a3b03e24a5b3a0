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

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.door.Lease;
import io.kay.internal.storage.file.Disk;
import io.kay.link.DomainIdentity;
import io.kay.remote.ClaimedDomain;

/** Simulated domains of {@link Purse}s on two pods, which commit in rounds to one database. */
final class PodDomains implements AutoCloseable {

    static final int PODS = 2;
    private static final int DOMAINS = 4;

    final Simulation simulation;
    final List<SteppedPod> pods = new ArrayList<>();
    final List<Domain> domains = new ArrayList<>();
    private final Path root;
    private final Consumer<RoundEvent> seen;
    private final boolean usesLeases;
    private long starts;

    /** A domain, through all its owners. */
    final class Domain {

        private final int number = domains.size();
        private final StoredDomain stored = new StoredDomain();
        private @Nullable SteppedExecution execution;
        private @Nullable Engine engine;
        private SteppedPod.@Nullable Member member;
        private int incarnation = 1;
        private int pod;
        private boolean up;
        private boolean deposed;
        private boolean failed;

        Engine engine() {
            return Objects.requireNonNull(engine);
        }

        SteppedPod.Member member() {
            return Objects.requireNonNull(member);
        }

        int pod() {
            return pod;
        }

        boolean isUp() {
            return up;
        }

        boolean isDeposed() {
            return deposed;
        }

        private void build(int onPod) throws IOException {
            pod = onPod;
            Path cache = Files.createDirectory(root.resolve("cache-" + ++starts));
            SteppedExecution stepped = simulation.newExecution(Disk.REAL);
            stepped.leaveCommitsTo((committer, commits) -> member = pods.get(pod).add(stepped, committer, commits));
            execution = stepped;
            ClaimedDomain claim = pods.get(pod).store.claim(stored, cache, usesLeases);
            engine = new ActorSystemBuilder().workers(2)
                    .actorType(Purse.class)
                    .blockBytes(1024)
                    .inboxLimit(16 << 10)
                    .askTimeout(Duration.ofHours(1))
                    .domain(new DomainIdentity(number, incarnation, starts << 20, Map.of()))
                    .snapshots(SnapshotSettings.in(cache).onShutdown(false))
                    .commits(true)
                    .launcher(it -> it.claimed(claim))
                    .launcher(it -> it.execution(stepped))
                    .build();
        }

        private void start() {
            engine().start();
            up = true;
        }

        void resume(int onPod) throws IOException {
            build(onPod);
            simulation.network().resume(pod, engine().endpoint(), engine().streams());
            if (failed) { // only now, as until then questions leave for the old owner
                failed = false;
                domains.stream().filter(Domain::isUp).forEach(other -> other.engine().endpoint().interrupted(number));
            }
            start();
        }

        /**
         * Another pod claims the domain. The owner runs on, and learns of that only by a statement. With leases, it counts
         * as deposed once that pod has waited.
         */
        void depose() {
            var _ = stored.fence();
            if (usesLeases) {
                ClockProbe.skip(simulation, Lease.WAIT);
            }
            deposed = true;
        }

        /** Ends the system without saving anything. */
        void abort() {
            Objects.requireNonNull(execution).halt();
            engine().claim().orElseThrow().close();
            incarnation++;
            release();
            failed = true;
        }

        void move() throws IOException {
            engine().snapshots().orElseThrow().requireLast();
            release();
            if (!engine().snapshots().orElseThrow().closed().join()) { // as the table does for a domain that was not saved
                incarnation++;
                failed = true;
            }
            resume((pod + 1) % PODS);
        }

        private void release() {
            up = false;
            engine().close();
            deposed = false;
            simulation.remove(Objects.requireNonNull(execution));
            pods.get(pod).remove(member());
        }
    }

    /** Each pod is the machine of the same number. All domains but one begin on the first. */
    PodDomains(long seed, Path parent, boolean usesLeases, Consumer<RoundEvent> seen) throws IOException {
        this.simulation = Simulation.seeded(seed);
        this.root = Files.createTempDirectory(parent, "pods").toRealPath();
        this.usesLeases = usesLeases;
        this.seen = seen;
        for (int i = 0; i < DOMAINS; i++) {
            Domain domain = new Domain();
            domains.add(domain);
            if (i < PODS) {
                pods.add(new SteppedPod(simulation.schedule(), seen));
                domain.build(i);
                simulation.network().join(domain.engine().endpoint(), domain.engine().streams());
                domain.start();
            } else {
                domain.resume(0);
            }
        }
    }

    /** An empty pod takes its place. */
    void crash(int pod) {
        pods.get(pod).crash();
        domains.stream().filter(domain -> domain.up && domain.pod == pod).forEach(Domain::abort);
        pods.set(pod, new SteppedPod(simulation.schedule(), seen));
    }

    void crashAll() {
        for (int pod = 0; pod < PODS; pod++) {
            crash(pod);
        }
    }

    @Override
    public void close() throws IOException {
        crashAll();
        Disk.REAL.deleteTree(root);
    }
}
