package io.kay.cluster.hosting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.FixedDomains;
import io.kay.cluster.table.FrontLease;
import io.kay.cluster.transport.Links;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.Front;
import io.kay.internal.door.Lease;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.LifeCycle.Phase;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.MemoryBudget;
import io.kay.internal.route.KeyFilter;
import io.kay.internal.storage.save.PodCommits;
import io.kay.internal.storage.save.Snapshots;
import io.kay.internal.worker.SharedThreads;
import io.kay.link.DomainIdentity;
import io.kay.remote.ClaimedDomain;
import io.kay.remote.DomainStore;

/** The real front and domains of a pod. One thread at a time; what takes long has a thread of its own. */
final class StoreRuntime implements PodRuntime {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** For each wait in the pause of a move. Together they stay below the default timeout of asks. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** Open questions get this part of the time for a handover, by default two seconds. */
    private static final int QUIESCE_SHARE = 10;
    private static final long POLL_NANOS = 1_000_000;

    /** The call by which the next owner of a domain has its log shortened, and how long it waits for that. */
    private static final String SHORTEN_LOG = "kay.shorten-log";
    private static final Duration SHORTENING = Duration.ofSeconds(10);

    private final FixedDomains domains;
    private final Links links;
    private final PodCommits commits;
    private final Duration drainTimeout;
    private final Runnable wake;
    private final MemoryBudget budget;
    private final InheritedLimit inherited;
    private final Front front;
    private final List<KeyFilter> keyFilters;
    private final Neighbours frontsNeighbours;
    private final RunningSystems running = new RunningSystems();
    private final WorkerShares workers = new WorkerShares(Runtime.getRuntime().availableProcessors());

    /** Those that the table has confirmed, until they have stopped. */
    private final List<Hosted> owned = new ArrayList<>();

    /** Volatile: written by the steps, read by threads that stop a domain. */
    private volatile ClusterTable followed = ClusterTable.EMPTY;

    StoreRuntime(FixedDomains domains, Links links, SharedThreads threads, ChunkStorage buffers, Duration drainTimeout,
            Runnable wake, FrontLease lease, ClusterTable table) {
        this.domains = domains;
        this.links = links;
        this.commits = new PodCommits(threads, domains.store());
        this.drainTimeout = drainTimeout;
        this.wake = wake;
        budget = new MemoryBudget(domains.count());
        budget.count(buffers);
        front = budget.share().build(builder(lease.number(), lease.incarnation(), table).launcher()::buildFront);
        try {
            inherited = InheritedLimit.apply(domains, budget);
            keyFilters = keyFilters(table);
        } catch (RuntimeException e) {
            front.close();
            throw e;
        }
        front.endpoint().useKeyFilters(keyFilters);
        frontsNeighbours = new Neighbours(front);
        front.endpoint().onStop(() -> {
            await(() -> !front.endpoint().hasOpenQuestions() && front.streams().isDrained(table.domains().keySet()),
                    GRACE);
            links.remove(front.domain());
        });
        follow(table);
        links.add(front.streams());
    }

    /** The filters of the domains that had state before others were added. Without one of them, none helps. */
    private List<KeyFilter> keyFilters(ClusterTable table) {
        List<List<Integer>> shares = table.keyShares();
        List<Integer> older = shares.stream().limit(shares.size() - 1L).flatMap(List::stream).toList();
        try {
            List<KeyFilter> filters = older.stream()
                    .flatMap(number -> domains.store().keyFilter(number, () -> readKeys(number, table)).stream())
                    .map(KeyFilter::decode)
                    .toList();
            return filters.size() == older.size() ? filters : List.of();
        } catch (SnapshotException | NoRoomException e) {
            LOG.warn(
                    "All calls by key from this pod pass the domains {}, as their keys cannot be read. The next start tries"
                            + " again. {}",
                    older, LocalDomain.describe(e));
            return List.of();
        }
    }

    private Optional<byte[]> readKeys(int number, ClusterTable table) {
        int incarnation = Objects.requireNonNull(table.domains().get(number)).incarnation();
        return within(budget.trial(), builder(number, incarnation, table).launcher()::readKeys).map(KeyFilter::encode);
    }

    /** Any thread. */
    Front front() {
        return front;
    }

    /** Any thread. */
    RunningSystems running() {
        return running;
    }

    /** Lets go of the systems that have stopped, and tells the others and the links of a table. */
    void follow(ClusterTable table) {
        for (Hosted hosted : List.copyOf(owned)) {
            if (hosted.system.phase() == Phase.STOPPED) {
                owned.remove(hosted);
                front.remove(hosted.system);
            }
        }
        running.removeStopped();
        if (table.version() != followed.version()) {
            frontsNeighbours.follow(table);
            owned.forEach(hosted -> hosted.neighbours.follow(table));
            links.update(table.topology());
            frontsNeighbours.failQuestions();
            owned.forEach(hosted -> hosted.neighbours.failQuestions());
            followed = table;
        }
    }

    private ActorSystemBuilder builder(int number, int incarnation, ClusterTable table) {
        Map<String, Integer> numbers = new TreeMap<>(table.numbers().types());
        numbers.putAll(table.numbers().traits());
        return domains.builders()
                .apply(number)
                .store(domains.store())
                .launcher(it -> it.onPod(commits))
                .domain(new DomainIdentity(number, incarnation, ThreadLocalRandom.current().nextLong(), numbers));
    }

    @Override
    public long memoryLimit() {
        return budget.limit();
    }

    @Override
    public long memoryHeld() {
        return budget.heldBytes();
    }

    @Override
    public CompletableFuture<DomainStore.Size> size(int domain) {
        return beside(domain, () -> domains.store().size(domain));
    }

    @Override
    public CompletableFuture<Long> check(ClusterDomain domain, ClusterTable table) {
        return beside(domain.number(), () -> {
            if (domain.isRunning()) {
                shortenLog(domain.number());
            }
            MemoryBudget.Share trial = budget.trial();
            var _ = within(trial, builder(domain.number(), domain.incarnation(), table)::dryRun);
            return trial.heldBytes();
        });
    }

    /** The log is applied during the pause of a move. If the call fails, that only takes longer. */
    private void shortenLog(int domain) {
        var _ = front.endpoint()
                .calls()
                .call(domain, SHORTEN_LOG, new byte[0], SHORTENING)
                .handle((_, _) -> true)
                .join();
    }

    /** A later owner has seen a later table, so a pod that froze before this claim cannot depose it. */
    @Override
    public CompletableFuture<Claimed> claim(ClusterDomain domain, ClusterTable table) {
        return beside(domain.number(), () -> {
            ActorSystemBuilder builder = builder(domain.number(), domain.incarnation(), table);
            builder.launcher().defaultWorkers(workers.take(domain, table));
            ClaimedDomain claim = domains.store().claim(domain.number(), table.version());
            MemoryBudget.Share share = budget.share();
            return new Hosted(within(share, builder.launcher(it -> it.claimed(claim))::build), share, claim,
                    inherited.addTo(StoredLayout.label(domain, table)));
        });
    }

    private static <T> T within(MemoryBudget.Share share, Supplier<T> builder) {
        try {
            return share.build(builder);
        } catch (RuntimeException | OutOfMemoryError e) {
            if (share.refusedBytes() > 0) {
                throw new NoRoomException(share.refusedBytes(), e);
            }
            throw e;
        }
    }

    private <T> CompletableFuture<T> beside(int domain, Supplier<T> work) {
        return waking(
                CompletableFuture.supplyAsync(work, Thread.ofPlatform().daemon().name("kay-domain-" + domain)::start));
    }

    private <T> CompletableFuture<T> waking(CompletableFuture<T> result) {
        var _ = result.whenComplete((_, _) -> wake.run());
        return result;
    }

    private static void await(BooleanSupplier condition, Duration atMost) {
        long since = System.nanoTime();
        while (!condition.getAsBoolean() && System.nanoTime() - since < Durations.nanos(atMost)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private final class Hosted implements Claimed {

        private final Engine system;
        private final MemoryBudget.Share share;
        private final Snapshots snapshots;
        private final ClaimedDomain claim;
        private final String label;
        private final Neighbours neighbours;
        private final CompletableFuture<?> formerLeases;

        /** Whether it was connected, or may no longer be. Guarded by this. */
        private boolean linked;

        /** Volatile: set before the stop begins, read by the thread of that stop. */
        private volatile boolean orderly;

        Hosted(Engine system, MemoryBudget.Share share, ClaimedDomain claim, String label) {
            this.system = system;
            this.share = share;
            this.snapshots = system.snapshots().orElseThrow();
            this.claim = claim;
            this.label = label;
            this.neighbours = new Neighbours(system);
            system.endpoint().useKeyFilters(keyFilters);
            system.endpoint().onStop(this::disconnect);
            system.endpoint().calls().serve(SHORTEN_LOG, nothing -> snapshots.shortenLog().handle((_, _) -> nothing));
            var _ = waking(claim.lost());
            Lease lease = claim.lease();
            formerLeases = lease == null ? CompletableFuture.completedFuture(true) : beside(system.domain(), () -> {
                lease.awaitPredecessors();
                return true;
            });
        }

        @Override
        public boolean awaitsLease() {
            return formerLeases.state() != Future.State.SUCCESS;
        }

        private void own(ClusterTable table) {
            if (!owned.contains(this)) {
                claim.saveLabel(label);
                neighbours.follow(table);
                owned.add(this);
                front.add(system);
            }
        }

        @Override
        public long memoryHeld() {
            return share.heldBytes();
        }

        @Override
        public synchronized void connect(ClusterTable table) {
            if (!linked) {
                linked = true;
                own(table);
                links.add(system.streams());
            }
        }

        @Override
        public CompletableFuture<?> start(ClusterTable table) {
            own(table);
            return beside(system.domain(), () -> {
                system.start();
                running.add(system);
                return system;
            });
        }

        @Override
        public CompletableFuture<?> prepareMove() {
            return waking(snapshots.prepareMove());
        }

        @Override
        public boolean hasEnded() {
            return claim.lost().isDone() || system.phase().compareTo(Phase.STOPPING) >= 0;
        }

        @Override
        public CompletableFuture<Boolean> stop(Ending ending) {
            orderly = ending != Ending.ABORT && system.phase() == Phase.RUNNING;
            return waking(beside(system.domain(), () -> {
                if (ending == Ending.ABORT) {
                    claim.close();
                } else if (ending == Ending.MOVE) {
                    snapshots.requireLast();
                }
                if (orderly) {
                    await(this::quiesce, drainTimeout.dividedBy(QUIESCE_SHARE));
                    system.streams().lock().refuse(system.endpoint().others());
                }
                return system.stop(!orderly ? Duration.ZERO : ending == Ending.MOVE ? GRACE : drainTimeout);
            }).handle((_, _) -> snapshots.closed().getNow(false))); // the system logs a failure
        }

        /**
         * Leaves new work to the next owner, and tells whether the old is done. Replies and collects would not survive
         * the stop, so other domains are heard while one is open.
         */
        private boolean quiesce() {
            LocalEndpoint endpoint = system.endpoint();
            boolean asks = endpoint.hasOpenQuestions();
            system.streams().lock().refuse(asks ? followed.pods().fronts().keySet() : endpoint.others());
            return !asks && endpoint.isIdle() && !endpoint.hasOpenQuestions();
        }

        /** The last snapshot has all unconfirmed frames, but callers get their answers sooner from here. */
        private void disconnect() {
            synchronized (this) {
                linked = true;
            }
            await(() -> !orderly || system.streams().isDrained(servingFronts()), GRACE);
            links.remove(system.domain());
        }

        private Set<Integer> servingFronts() {
            ClusterTable table = followed;
            return table.pods()
                    .fronts()
                    .values()
                    .stream()
                    .filter(lease -> lease.isHeld() && table.canTake(lease.machine()))
                    .map(FrontLease::number)
                    .collect(Collectors.toSet());
        }
    }
}
