package io.kay.cluster.hosting;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.transport.Network;
import io.kay.engine.Engine;
import io.kay.internal.guard.Durations;

/**
 * Gives a {@link DomainHost} threads and the time. Until the home domain runs, the application's thread takes the
 * steps, as its factory and its actors' constructors may need that thread's locks. Then a thread of its own does.
 */
final class HostDriver {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** Between steps while a domain comes here: its state is read ahead, and nothing signals a free lock. */
    private static final long BUSY_MILLIS = 10;
    private static final long IDLE_MILLIS = 200;

    private final ClusterSettings settings;
    private final ClusterMember member;
    private final Network network;
    private final ClusterDomain home;
    private final EngineRuntime runtime;
    private final DomainHost host;
    private final Semaphore news = new Semaphore(0);
    private final Thread thread = Thread.ofPlatform().daemon().name("kay-cluster-domains").unstarted(this::run);

    /**
     * Takes no step yet.
     *
     * @param runtimes makes the runtime, given what asks for a step
     */
    HostDriver(ClusterSettings settings, long incarnation, ClusterMember member, Network network, ClusterDomain home,
            Function<Runnable, EngineRuntime> runtimes) {
        this.settings = settings;
        this.member = member;
        this.network = network;
        this.home = home;
        this.runtime = runtimes.apply(news::release);
        this.host = new DomainHost(settings, incarnation, home.number(), runtime, member::propose);
        member.addListener(new Cluster.Listener() {

            @Override
            public void changed(ClusterTable table) {
                news.release();
            }

            @Override
            public void removed(String reason) {
                LOG.error("{}. Its actors stop now", reason);
                host.isolate(reason);
                news.release();
            }
        });
    }

    DomainHost host() {
        return host;
    }

    EngineRuntime runtime() {
        return runtime;
    }

    /** Builds the system of the home domain. If another machine runs that domain, the leader gives it back first. */
    Engine awaitHome() {
        String machine = settings.machine();
        int number = home.number();
        boolean away = !home.isRunning() || !home.owner().equals(machine);
        if (away) {
            member.up();
            LOG.info("{} waits for its domain {}, which another machine runs", machine, number);
        }
        long since = System.nanoTime();
        stepUntil(() -> host.hasHome() || (away && member.self().unfit().contains(number))
                || (runtime.built().isEmpty() && System.nanoTime() - since > Durations.nanos(settings.joinTimeout())));
        if (away && host.homeFailure().isPresent()) {
            throw new ClusterException("Domain " + number + " cannot resume on " + machine
                    + "; the error before this one tells why. It stays where it runs", host.homeFailure().get());
        }
        requireNoFailure();
        if (host.hasHome()) {
            return runtime.built(number);
        }
        ClusterTable table = member.table();
        throw new ClusterException("Domain " + number + " did not come back to " + machine + ". "
                + table.whyNotRunning(number)
                        .or(() -> table.whyNotMoved(number))
                        .orElseGet(() -> "After " + settings.joinTimeout() + " it is " + table.domains().get(number)
                                + ". Set a longer kay.cluster.join-timeout"));
    }

    /** Returns when the handlers of the home domain run. */
    void start() {
        awaitOthers();
        member.up();
        host.start();
        stepUntil(host::hasStarted);
        requireNoFailure();
        thread.start();
    }

    /**
     * When a cluster begins, lets all voters join before the first handler runs, so that they share the keys of instances
     * evenly. They are about to do so, as none of them could join alone.
     */
    private void awaitOthers() {
        long since = System.nanoTime();
        stepUntil(() -> {
            ClusterTable table = member.table();
            return !table.keyShares().isEmpty() || table.machines().keySet().containsAll(table.voters())
                    || System.nanoTime() - since > Durations.nanos(settings.detection());
        });
    }

    private void stepUntil(BooleanSupplier done) {
        try {
            while (host.homeFailure().isEmpty() && host.isolation().isEmpty() && !done.getAsBoolean()) {
                step();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("Interrupted while " + settings.machine() + " waited for the cluster", e);
        }
    }

    private void requireNoFailure() {
        host.homeFailure().ifPresent(failure -> {
            if (failure instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failure;
        });
        host.isolation().ifPresent(reason -> {
            throw new ClusterException(reason);
        });
    }

    private void step() throws InterruptedException {
        news.drainPermits();
        ClusterTable table = member.table();
        boolean changed = host.step(table, System.nanoTime());
        runtime.sweep();
        if (!changed) {
            boolean busy = host.hasStopped()
                    || table.domains().values().stream().anyMatch(domain -> domain.target().equals(settings.machine()));
            var _ = news.tryAcquire(busy ? BUSY_MILLIS : IDLE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void run() {
        while (!host.hasStopped()) {
            stepSafely();
        }
        long since = System.nanoTime();
        while ((!host.hasReported() && System.nanoTime() - since < reportNanos())
                || (!runtime.built().isEmpty() && System.nanoTime() - since < settings.decisionNanos())) {
            stepSafely();
        }
    }

    /** While a majority is left, an election is worth the wait: a domain that is not released counts as crashed. */
    private long reportNanos() {
        List<String> voters = member.voters();
        long present = network.reachable().stream().map(Network.Node::name).distinct().filter(voters::contains).count();
        return 2 * present > voters.size() ? settings.decisionNanos() : 0;
    }

    private void stepSafely() {
        try {
            step();
        } catch (Throwable e) { // whatever it is, without steps no domain would stop or move any more
            LOG.error("{} could not follow the cluster's table, and tries again", settings.machine(), e);
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
    }

    /** Stops all domains, and tells the table of each whether it is saved. */
    void stop() {
        host.stop();
        news.release();
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        // Also from here: the other thread may be replaying a journal, which only a stop of that system ends.
        for (Engine engine : runtime.built()) {
            try {
                engine.stop(Duration.ZERO);
            } catch (RuntimeException e) {
                LOG.debug("Domain {} has stopped with the failure that it has logged", engine.domain(), e);
            }
        }
        try {
            if (!thread.equals(Thread.currentThread())
                    && !thread.join(Duration.ofNanos(2 * settings.decisionNanos()))) {
                LOG.warn("{} leaves the cluster, but still resumes or stops a domain", settings.machine());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
