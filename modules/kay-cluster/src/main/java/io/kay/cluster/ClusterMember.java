package io.kay.cluster;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.api.Internal;
import io.kay.cluster.ClusterEntry.Abort;
import io.kay.cluster.ClusterEntry.Join;
import io.kay.cluster.ClusterEntry.Leave;
import io.kay.cluster.ClusterEntry.Moved;
import io.kay.cluster.ClusterEntry.Restored;
import io.kay.cluster.ClusterEntry.RollBack;
import io.kay.cluster.ClusterEntry.RollBackDomain;
import io.kay.cluster.ClusterEntry.Up;
import io.kay.cluster.ClusterException.Reason;
import io.kay.cluster.Consensus.Leader;
import io.kay.cluster.Consensus.Peer;
import io.kay.cluster.OperatorEntry.Assign;
import io.kay.cluster.OperatorEntry.ChangeVoters;
import io.kay.cluster.OperatorEntry.Drain;
import io.kay.cluster.OperatorEntry.GiveUp;
import io.kay.cluster.consensus.NetworkConsensus;
import io.kay.internal.guard.Durations;

/**
 * This machine's part in a cluster: it joins, follows the table, and leaves. While it leads, it also removes machines that
 * are unreachable and places domains.
 *
 * <p>The order at a start: {@link #join}, then build the engine with the domain and the numbers of the table, then
 * {@link #up}. At the end: {@link #leave}, then stop the engine, then {@link #close(boolean)}.
 */
@Internal
public final class ClusterMember implements Cluster, AutoCloseable {

    /** Between two attempts to join. */
    @SuppressWarnings("doclint:missing") public static final long TICK_MILLIS = Membership.TICK_MILLIS;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);
    /** How long a machine that leaves waits for the others, in nanoseconds. The last ones wait in vain. */
    private static final long LEAVE = 3_000_000_000L;

    private final ClusterSettings settings;
    private final Consensus consensus;
    private final Peer self;
    /** Decides everything. This class gives it threads and the time, and waits for it. */
    private final Membership membership;
    private final SnapshotRequests snapshotRequests = new SnapshotRequests(this::propose);
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    /** Advances with each table. No listener does that, as a listener may be the one that waits. */
    private final Phaser news = new Phaser(1);
    /** Tells listeners, which may take their time. */
    private final ExecutorService events;
    private final ScheduledExecutorService timer;
    /** The last table that listeners were told. Only the thread of the events uses it. */
    private ClusterTable told = ClusterTable.EMPTY;
    /** Why this machine was removed, empty if it was not. Only the thread of the events uses it. */
    private String removal = "";

    /**
     * What this machine brings along from its directory.
     *
     * @param numbers names of its actor types and traits, with their numbers if the directory has them
     * @param domain its domain, {@link ClusterEntry#NO_DOMAIN} or {@link ClusterEntry#NO_STATE}
     * @param incarnation the last incarnation of this domain, 0 without one
     */
    public record Luggage(AgreedNumbers numbers, int domain, int incarnation) {}

    /**
     * Prepares a member. Nothing runs before {@link #join}.
     *
     * @param settings how it takes part
     * @param incarnation a random number of this start of the process
     */
    public ClusterMember(ClusterSettings settings, long incarnation) {
        this(settings, incarnation, new NetworkConsensus(settings, incarnation));
    }

    /**
     * Prepares a member that agrees with others in its own way.
     *
     * @param settings how it takes part
     * @param incarnation a random number of this start of the process
     * @param consensus how it agrees with the others; closed with this member
     */
    public ClusterMember(ClusterSettings settings, long incarnation, Consensus consensus) {
        this.settings = settings;
        this.consensus = consensus;
        self = new Peer(settings.machine(), incarnation);
        membership = new Membership(settings, incarnation, consensus, new Relay());
        events = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("kay-cluster-events").factory());
        timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("kay-cluster").factory());
    }

    /**
     * Joins the cluster. Blocks until this machine is in the table.
     *
     * @param luggage what it has in its directory
     * @return its own domain. If another machine runs that domain now, it comes back by a move
     * @throws ClusterException if the cluster refuses it or cannot be reached, with the way out
     */
    public ClusterDomain join(Luggage luggage) {
        return join(() -> new Join(self.name(), self.incarnation(), settings.host(), settings.port(),
                settings.voters(), luggage.numbers(), luggage.domain(), luggage.incarnation()));
    }

    /** As {@link #join(Luggage)}, with a new entry for each attempt. It passes on what the supplier throws. */
    @SuppressWarnings("doclint:missing")
    public ClusterDomain join(Supplier<? extends ClusterEntry> entries) {
        enter(entries);
        return table().ownDomain(self.name())
                .orElseThrow(() -> new ClusterException(self.name() + " has no domain; start it again"));
    }

    /** The same for a machine that needs no domain of its own. */
    @SuppressWarnings("doclint:missing")
    public void enter(Supplier<? extends ClusterEntry> entries) {
        long since = System.nanoTime();
        consensus.start(membership.replica());
        CompletableFuture<Void> admitted = membership.join(entries, since);
        ScheduledFuture<?> _ =
                timer.scheduleWithFixedDelay(this::step, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        try {
            admitted.get(); // the steps keep the join timeout
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException reason ? reason : membership.abandoned(e.getCause());
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /**
     * Tells the others that this machine can take domains.
     *
     * @throws ClusterException if no majority answers, or if this machine was removed
     */
    public void up() {
        change(new Up(self.name(), self.incarnation()));
    }

    /**
     * Confirms that this machine runs a domain that it was given. Only then do the others send messages here.
     *
     * @param domain the domain as it is in the table, with this machine as its target
     * @throws ClusterException if the domain is no longer meant for this machine; it must not run here
     */
    public void taken(ClusterDomain domain) {
        if (domain.state() == ClusterDomain.State.RUNNING) {
            return; // the next machine could not run it, and the others never stopped sending here
        }
        change(domain.state() == ClusterDomain.State.MOVING
                ? new Moved(domain.number(), domain.epoch(), self.name())
                : new Restored(domain.number(), domain.epoch(), self.name()));
    }

    /**
     * Gives back a domain that this machine cannot run.
     *
     * @param domain the domain as it is in the table, with this machine as its target
     * @throws ClusterException if no majority answers
     */
    public void declined(ClusterDomain domain) {
        change(new Abort(domain.number(), domain.epoch()));
    }

    /** {@return the newest table that this machine knows} */
    public ClusterTable table() {
        return membership.table();
    }

    @Override
    public ClusterMachine self() {
        return table().machine(self.name(), self.incarnation())
                .orElseThrow(() -> new ClusterException(self.name() + " does not belong to the cluster"));
    }

    @Override
    public List<ClusterMachine> machines() {
        return List.copyOf(table().machines().values());
    }

    @Override
    public List<ClusterDomain> domains() {
        return table().living();
    }

    @Override
    public Optional<String> leader() {
        return consensus.leader().map(Leader::name);
    }

    @Override
    public List<String> voters() {
        return membership.voters();
    }

    @Override
    public String obstacle() {
        return membership.obstacle();
    }

    @Override
    public void move(int domain, String machine) {
        change(new Assign(domain, epochOf(domain), machine));
    }

    @Override
    public void giveUp(int domain) {
        change(new GiveUp(domain, epochOf(domain)));
    }

    private int epochOf(int domain) {
        ClusterDomain known = table().domains().get(domain);
        return known == null ? 0 : known.epoch();
    }

    @Override
    public void changeVoters(List<String> voters) {
        change(new ChangeVoters(table().voters(), voters));
    }

    @Override
    public void drain(String machine) {
        change(new Drain(machine));
        ClusterTable table = awaitTable(next -> !next.isDraining(machine), Durations.nanos(settings.joinTimeout()));
        if (table.isDraining(machine)) {
            throw new ClusterException(machine + " is not drained yet, and the drain goes on. Keep it running, look at"
                    + " the health of the cluster, and ask again");
        }
        table.whyNotDrained(machine).ifPresent(reason -> {
            throw new ClusterException(Reason.REFUSED, reason, null);
        });
    }

    /** Waits until the table meets a condition, the time is over or this machine is no member. */
    private ClusterTable awaitTable(Predicate<ClusterTable> condition, long nanos) {
        long deadline = System.nanoTime() + nanos;
        try {
            int seen = news.getPhase();
            while (!condition.test(table()) && membership.state() == Membership.State.MEMBER) {
                seen = news.awaitAdvanceInterruptibly(seen, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
            return table();
        } catch (TimeoutException _) {
            return table();
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    @Override
    public void remove(String machine) {
        ClusterMachine known = table().machines().get(machine);
        if (known != null) {
            change(settings.recovery().removal(known, table()));
        }
    }

    @Override
    public CompletableFuture<ClusterSnapshot> snapshot() {
        return snapshotRequests.take();
    }

    @Override
    public ClusterSnapshots snapshots() {
        return table().snapshots();
    }

    @Override
    public void rollBack() {
        change(new RollBack(self.name(), self().incarnation()));
    }

    /** Rolls back the locked directory of a domain. It asks first, as this machine's table may be old. */
    @SuppressWarnings("doclint:missing")
    public void rollBack(int domain, LongConsumer toSnapshot) {
        change(new RollBackDomain(self.name(), self.incarnation(), domain, false));
        toSnapshot.accept(snapshots().complete().snapshotOf(domain));
        change(new RollBackDomain(self.name(), self.incarnation(), domain, true));
    }

    @Override
    public void leave() {
        change(new Leave(self.name(), self.incarnation()));
    }

    @Override
    public void addListener(Listener listener) {
        events.execute(() -> {
            listeners.add(listener);
            if (told.version() > 0) {
                tell(listener, told);
            }
            if (!removal.isEmpty()) {
                tellRemoved(listener, removal);
            }
        });
    }

    /** Leaves without having saved the state of its domains. */
    @Override
    public void close() {
        close(false);
    }

    /**
     * Leaves the cluster and ends all threads. If no majority answers within a few seconds, the others will miss this machine
     * and remove it.
     *
     * @param saved whether the domains of this machine have saved their state, so that nothing of it is missing later
     */
    public void close(boolean saved) {
        timer.shutdownNow();
        try {
            // A pod without a leader has no database, so there is no election to wait for.
            await(membership.leave(saved), table().hasFronts() && leader().isEmpty() ? 0 : LEAVE);
        } catch (ClusterException e) {
            LOG.warn("{} leaves, but the others may notice it only later: {}", self.name(), e.getMessage());
        }
        news.forceTermination();
        snapshotRequests.close();
        consensus.close();
        events.shutdown();
    }

    /** Proposes an entry until it is agreed. The result is the reason for a refusal, or empty. */
    @SuppressWarnings("doclint:missing")
    public CompletableFuture<String> propose(ClusterEntry entry) {
        return membership.propose(entry);
    }

    /** Waits until an entry is committed. Throws a {@link ClusterException} if it is refused or nobody answers. */
    void change(ClusterEntry entry) {
        String refusal = await(propose(entry), settings.decisionNanos());
        if (!refusal.isEmpty()) {
            throw new ClusterException(Reason.REFUSED, refusal, null);
        }
    }

    private String await(CompletableFuture<String> answer, long nanos) {
        try {
            return answer.get(nanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw membership.unanswered();
        } catch (ExecutionException | CancellationException e) {
            throw membership.abandoned(e.getCause());
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            answer.cancel(false);
        }
    }

    private static ClusterException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new ClusterException("Interrupted while the cluster decides", cause);
    }

    private void step() {
        try {
            membership.step(System.nanoTime());
        } catch (RuntimeException e) { // it would end all further steps
            LOG.error("{} failed in its duties to the cluster, and tries again", self.name(), e);
        }
    }

    private static void tell(Listener listener, ClusterTable table) {
        try {
            listener.changed(table);
        } catch (RuntimeException e) {
            LOG.error("A listener failed with version {} of the table", table.version(), e);
        }
    }

    private static void tellRemoved(Listener listener, String reason) {
        try {
            listener.removed(reason);
        } catch (RuntimeException e) {
            LOG.error("A listener failed", e);
        }
    }

    /** Passes news from the thread that applies entries to the one that tells listeners. */
    private final class Relay implements Listener {

        @Override
        public void changed(ClusterTable table) {
            news.arrive();
            snapshotRequests.follow(table.snapshots());
            events.execute(() -> {
                told = table;
                listeners.forEach(listener -> tell(listener, table));
            });
        }

        @Override
        public void removed(String reason) {
            news.forceTermination();
            snapshotRequests.close();
            events.execute(() -> {
                removal = reason;
                listeners.forEach(listener -> tellRemoved(listener, reason));
            });
        }
    }
}
