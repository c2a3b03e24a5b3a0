package io.kay.cluster.hosting;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.Consensus;
import io.kay.cluster.DomainListener;
import io.kay.cluster.FixedDomains;
import io.kay.cluster.PodEntry.Enter;
import io.kay.cluster.transport.Links;
import io.kay.cluster.transport.OwnCertificate;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.lifecycle.LifeCycle.Phase;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.route.GuestType;
import io.kay.internal.worker.SharedThreads;
import io.kay.link.LinkView;

/** Gives a {@link Pod} its links, membership, thread and time, and ends them. Any thread. */
public final class PodHost implements Host {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** Between steps without news, as nothing signals a link. */
    private static final long IDLE_MILLIS = 100;

    private final ClusterSettings settings;
    private final Duration drainTimeout;
    private final Links links;
    private final ClusterMember member;
    private final DeadPods deadPods;
    private final StoreRuntime runtime;
    private final Pod pod;
    private final DatabaseWatch database;
    private final Semaphore news = new Semaphore(0);
    private final Thread thread = Thread.ofPlatform().daemon().name("kay-cluster-domains").unstarted(this::run);
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();

    /** How to end each part, the newest first. Guarded by this. */
    private final Deque<Runnable> endings = new ArrayDeque<>();
    private boolean started;

    /** Volatile: written by the threads that join and close, read by them and by the steps. */
    private volatile @Nullable Enter entry;
    private volatile boolean closed;

    /** A condition that the thread of the steps tests. */
    private record Waiter(Predicate<ClusterTable> condition, CompletableFuture<Boolean> met) {}

    public PodHost(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types, Collection<GuestType> guestTypes,
            Duration drainTimeout, FixedDomains domains) {
        this.settings = settings;
        this.drainTimeout = drainTimeout;
        long incarnation = ThreadLocalRandom.current().nextLong();
        AgreedNumbers names = MachineHost.names(types, guestTypes);
        checkCertificate();
        try {
            ChunkStorage memory = new ChunkStorage(ChunkStorage.CHUNK_BYTES);
            endings.push(memory::close);
            SharedThreads threads = new SharedThreads();
            links = MachineHost.links(settings, MachineHost.messages(types, guestTypes), incarnation, memory, threads);
            endings.push(links::close);
            Consensus consensus = domains.consensus().apply(incarnation);
            member = new ClusterMember(settings, incarnation, consensus);
            endings.push(member::close);
            deadPods = new DeadPods(settings, consensus, member);
            endings.push(deadPods::close);
            member.enter(() -> {
                deadPods.examinePredecessor(member.table(), incarnation);
                Enter next = StoredLayout.entry(settings, incarnation, names, domains, member.table());
                entry = next;
                return next;
            });
            ClusterTable table = member.table();
            runtime = new StoreRuntime(domains, links, threads, memory, drainTimeout, news::release,
                    table.pods().frontOf(settings.machine(), incarnation).orElseThrow(), table);
            pod = new Pod(settings, Objects.requireNonNull(entry), runtime, member::propose);
            database = new DatabaseWatch(settings.machine(), member, domains.store(), links, runtime.front());
            member.addListener(new News());
            thread.start();
            endings.push(this::leave);
            endings.push(runtime.front()::close);
            awaitDomains();
            runtime.front().joined(domains.count());
        } catch (RuntimeException | Error e) {
            end();
            throw e;
        }
    }

    private void checkCertificate() {
        try {
            settings.tls().ifPresent(context -> OwnCertificate.check(context.get(), settings.host()));
        } catch (IllegalArgumentException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Its own downloads may take any time. */
    private void awaitDomains() {
        boolean reached;
        do {
            reached = awaitStart(table -> pod.isLinked()
                    && table.living().stream().allMatch(one -> one.isRunning() || table.waitsForRoom(one)));
        } while (!reached && member.domains().stream().anyMatch(one -> one.target().equals(settings.machine())));
        if (!reached) {
            throw notServing();
        }
    }

    /** Waits for its share, so that an update stops at the first pod of a version that cannot read the state. */
    @Override
    public synchronized void start() {
        if (started || endings.isEmpty()) {
            return;
        }
        started = true;
        try {
            runtime.front().tickers().startWith(this::startDomains);
        } catch (RuntimeException | Error e) {
            end();
            throw e;
        }
    }

    private void startDomains() {
        runtime.front().start(); // on the application's thread, whose locks the constructors of actors may need
        pod.start();
        if (!awaitStart(table -> pod.whyNotServing(table).isEmpty() && table.isSettled() && !pod.isStarting())) {
            LOG.info("{} goes on with its start, although domains still start or move", settings.machine());
        }
    }

    private boolean awaitStart(Predicate<ClusterTable> condition) {
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        boolean met = await(table -> pod.failure().map(failure::complete).isPresent() || condition.test(table),
                Durations.nanos(settings.joinTimeout()));
        if (failure.isDone()) {
            throw failure.join() instanceof RuntimeException known ? known
                    : new ClusterException(settings.machine() + " cannot take a domain", failure.join());
        }
        return met;
    }

    private ClusterException notServing() {
        ClusterTable table = member.table();
        String reasons = Stream.concat(
                links().stream().filter(link -> !link.connected()).map(link -> link.machine() + ": " + link.problem()),
                table.domains().keySet().stream().flatMap(number -> table.whyNotRunning(number).stream()))
                .collect(Collectors.joining(". "));
        return new ClusterException(settings.machine() + " did not reach all domains within " + settings.joinTimeout()
                + ". " + reasons + ". Check that the machines reach each other at kay.cluster.host and port, with the"
                + " same kay.cluster.name and fitting certificates, or set a longer kay.cluster.join-timeout");
    }

    private boolean await(Predicate<ClusterTable> condition, long nanos) {
        Waiter waiter = new Waiter(condition, new CompletableFuture<>());
        waiters.add(waiter);
        news.release();
        return waiter.met.completeOnTimeout(false, nanos, TimeUnit.NANOSECONDS).join();
    }

    private void run() {
        while (!closed || !pod.hasStopped()) {
            try {
                step();
            } catch (Throwable e) { // whatever it is, without steps no domain would stop or move any more
                LOG.error("{} could not follow the cluster's table, and tries again", settings.machine(), e);
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
        runtime.follow(member.table());
    }

    private void step() throws InterruptedException {
        news.drainPermits();
        ClusterTable table = member.table();
        runtime.follow(table);
        Set<String> linked =
                links().stream().filter(LinkView::connected).map(LinkView::machine).collect(Collectors.toSet());
        deadPods.follow(table, linked);
        database.step(table, linked, System.nanoTime());
        if (!pod.step(table, linked, System.nanoTime())) {
            waiters.removeIf(one -> one.met.isDone() || (one.condition.test(table) && one.met.complete(true)));
            var _ = news.tryAcquire(IDLE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void leave() {
        pod.leave();
        var _ = await(_ -> pod.hasStopped() || member.leader().isEmpty(), Durations.nanos(drainTimeout));
        pod.stop();
        boolean stopped = await(_ -> pod.hasStopped(), Durations.nanos(settings.joinTimeout()));
        var _ = await(table -> pod.hasLeft(table) || member.leader().isEmpty(), settings.decisionNanos());
        closed = true;
        news.release();
        if (stopped) {
            Interrupts.join(thread);
        } else {
            LOG.warn("{} leaves the cluster, but still resumes or stops a domain", settings.machine());
        }
    }

    @Override
    public Optional<String> whyNotServing() {
        return pod.whyNotServing(member.table())
                .or(database::whyNotServing)
                .or(() -> system().phase() == Phase.RUNNING ? Optional.empty()
                        : Optional.of("The actor system of " + settings.machine() + " has stopped. Start it again"));
    }

    @Override
    public void addDomainListener(DomainListener listener) {
        runtime.running().addListener(listener);
    }

    @Override
    public ClusterMember member() {
        return member;
    }

    @Override
    public Engine system() {
        return runtime.front();
    }

    @Override
    public List<LinkView> links() {
        return links.views();
    }

    @Override
    public List<Engine> systems() {
        return runtime.running().all();
    }

    @Override
    public void close() {
        if (system().isInHandler() || thread.equals(Thread.currentThread())) { // the stop would wait for its caller
            Thread.ofPlatform().daemon(false).name("kay-cluster-stop").start(this::end);
        } else {
            end();
        }
    }

    private synchronized void end() {
        while (!endings.isEmpty()) {
            try {
                var _ = Interrupts.setAside(() -> {
                    endings.pop().run();
                    return true;
                });
            } catch (RuntimeException e) {
                LOG.error("A part of {} failed to stop; the others still do", settings.machine(), e);
            }
        }
    }

    private final class News implements Cluster.Listener {

        private boolean absent;

        @Override
        public void changed(ClusterTable table) {
            if (!absent && !closed && pod.self(table).isEmpty()) {
                LOG.warn("The cluster has removed {}, which drops its domains and joins again", settings.machine());
            }
            absent = pod.self(table).isEmpty();
            news.release();
        }

        @Override
        public void removed(String reason) {
            LOG.error("{}. Its actors stop now", reason);
            pod.isolate(reason);
            system().tickers().abandon();
            var _ = system().stopInBackground(Duration.ZERO); // the number of its front may be another pod's
            news.release();
        }
    }
}
