package io.kay.cluster.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.transport.Handshake.Greeted;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.Domains;
import io.kay.internal.link.stream.Machine;
import io.kay.internal.link.stream.Topology;
import io.kay.internal.worker.SharedThreads;
import io.kay.link.LinkView;

/**
 * Carries messages between the domains of this machine and all others of the cluster. Each pair of machines shares one
 * connection, which is made anew when it breaks. Any thread.
 */
public final class Links implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Links.class);

    private static final long SILENCE_CHECK_MILLIS = 500;
    /** How long a domain that leaves waits for the operating system to take its last blocks. */
    private static final long WRITE_MILLIS = 200;

    private final String machine;
    private final Domains domains;
    private final List<MessageClass> classes;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("kay-links-timer").factory());
    private final Handshake handshake;
    private final Acceptor acceptor;
    private final SharedThreads threads;
    private final LocalLink local;
    /** By name of the other machine. Changed under the lock of this object. */
    private final Map<String, Link> links = new ConcurrentHashMap<>();
    /** Written and read by the threads of handshakes; if two write at once, a line too many is logged. */
    private volatile String lastRefusal = "";
    private final AtomicLong strangers = new AtomicLong();
    /** Closed links whose threads may still run. Under the lock of this object. */
    private final List<Link> ending = new ArrayList<>();
    private boolean closed;

    /**
     * Binds to the address of this machine and accepts links there. Nobody is expected before {@link #update}.
     *
     * @throws IOException if the address cannot be used
     */
    public Links(LinkSettings settings) throws IOException {
        this(settings, new SharedThreads());
        threads.start("kay-link-here", Thread::new, 1);
    }

    /** The same, with the threads that carry messages between the domains of this machine. It closes them. */
    public Links(LinkSettings settings, SharedThreads threads) throws IOException {
        this.threads = threads;
        machine = settings.machine();
        domains = new Domains(machine);
        classes = MessageClass.described(settings.messages());
        handshake = new Handshake(settings, classes, timer);
        local = new LocalLink(domains, PeerMessages.same(settings.messages()), settings.memory(), threads, timer);
        try {
            acceptor = new Acceptor(settings.address(), this::greet);
        } catch (IOException | RuntimeException e) {
            timer.shutdownNow();
            throw e;
        }
        acceptor.start();
        var _ = timer.scheduleWithFixedDelay(() -> links.values().forEach(Link::endIfSilent), SILENCE_CHECK_MILLIS,
                SILENCE_CHECK_MILLIS, TimeUnit.MILLISECONDS);
        var _ = timer.scheduleWithFixedDelay(local::retry, 1, 1, TimeUnit.SECONDS);
    }

    /** Where this machine accepts links, with the actual port. */
    public InetSocketAddress address() {
        return acceptor.address();
    }

    private void greet(SocketChannel channel) {
        try {
            Greeted greeted = handshake.accept(channel, this::expect);
            Link link = links.get(greeted.hello().machine());
            if (link == null) { // removed in the meantime
                greeted.connection().discard();
            } else {
                link.accept(greeted);
            }
        } catch (IOException | RuntimeException e) {
            refused(String.valueOf(e.getMessage()));
        }
    }

    /** Logs each reason once in a row, as a machine that is refused tries again and again. */
    private void refused(String reason) {
        if (domains.topology().machines().isEmpty()) { // the others hear of a join first, and try again
            LOG.debug("Refused a connection before this machine knew the cluster: {}", reason);
        } else if (!reason.equals(lastRefusal)) {
            lastRefusal = reason;
            LOG.info("Refused the connection of another machine: {}", reason);
        }
    }

    private void expect(Hello hello) {
        Link link = links.get(hello.machine());
        if (link == null) {
            strangers.incrementAndGet();
        }
        if (link == null || link.dials() || link.peer().incarnation() != hello.incarnation()) {
            throw new MalformedFrameException(
                    hello.machine() + ", incarnation " + hello.incarnation()
                            + ", does not belong to the cluster yet, or no longer");
        }
    }

    /** How often a machine of this cluster has been refused because the topology does not name it. */
    public long strangers() {
        return strangers.get();
    }

    /** Greets a machine once, without waiting, so that it counts this one among its {@link #strangers}. */
    public void knock(Machine other) {
        Thread.ofPlatform().daemon().name("kay-link-knock").start(() -> {
            try (SocketChannel channel = SocketChannel.open()) {
                InetSocketAddress address =
                        new InetSocketAddress(other.address().getHostString(), other.address().getPort());
                handshake.dial(channel, new Machine(other.name(), other.incarnation(), address)).connection().discard();
            } catch (IOException | RuntimeException e) {
                LOG.debug("{} is gone, or has refused the greeting as expected", other.name(), e);
            }
        });
    }

    /**
     * Connects a domain of this machine. Its messages pass as soon as the topology says that it runs here.
     *
     * @throws IllegalStateException if it is connected already
     */
    public void add(DomainStreams streams) {
        domains.add(streams);
        streams.endpoint().calls().connect(new CallRouter(domains, links));
        streams.endpoint().onDeparture(to -> depart(streams, to));
        refresh();
    }

    /**
     * Lets a domain send nothing and confirm nothing. If each domain is held from before its cut until after the cuts of all,
     * their snapshots form a consistent cut.
     *
     * @return ends the hold; run it once
     */
    public Runnable hold(DomainStreams streams) {
        streams.lock().hold();
        return () -> {
            streams.lock().release();
            refresh();
        };
    }

    private void depart(DomainStreams from, int to) {
        String there = domains.location(to).machine();
        if (there.equals(machine)) {
            local.exchange().depart(from, to);
            return;
        }
        Link link = links.get(there);
        if (link != null) {
            link.depart(from, to);
        }
    }

    private void refresh() {
        local.exchange().refresh();
        links.values().forEach(Link::refresh);
    }

    /**
     * Disconnects a domain. Afterwards nobody touches its endpoint or its blocks, and {@link DomainStreams#whileStill}
     * gives the final state of its streams.
     */
    public void remove(int domain) {
        DomainStreams streams = domains.remove(domain);
        if (streams == null) {
            return;
        }
        streams.endpoint().onDeparture(_ -> {});
        streams.lock().close();
        if (!streams.lock().awaitWritten(WRITE_MILLIS)) { // a peer does not read
            links.values().forEach(Link::reconnect);
            streams.lock().awaitWritten(Integer.MAX_VALUE);
        }
    }

    /**
     * Follows the cluster: links machines that came, drops those that left or started again, and lets streams go where
     * their domains run now. Domains that are no longer in the topology have ended for good. Does nothing if a newer
     * topology is known.
     */
    public synchronized void update(Topology topology) {
        Set<Integer> ended = new HashSet<>(domains.topology().domains().keySet());
        if (closed || !domains.update(topology)) {
            return;
        }
        ended.removeAll(topology.domains().keySet());
        forget(ended);
        ending.removeIf(link -> !link.isAlive());
        Map<String, Machine> others = new HashMap<>();
        topology.machines().forEach(other -> others.put(other.name(), other));
        others.remove(machine);
        links.values().removeIf(link -> {
            boolean gone = !link.peer().equals(others.get(link.peer().name()));
            if (gone) {
                link.close();
                ending.add(link);
            }
            return gone;
        });
        others.values().forEach(other -> links.computeIfAbsent(other.name(), _ -> {
            Link link = new Link(other, machine.compareTo(other.name()) < 0, handshake, domains, classes);
            link.start();
            return link;
        }));
        refresh();
    }

    private void forget(Set<Integer> ended) {
        for (DomainStreams streams : domains.all()) {
            long lost = ended.isEmpty() ? 0 : streams.forget(ended);
            if (lost > 0) {
                LOG.warn("{} messages of domain {} had not arrived when the domains {} ended", lost, streams.domain(),
                        ended);
            }
        }
    }

    /** The state of the links to all other machines, by name. */
    public List<LinkView> views() {
        return links.values().stream().map(Link::view).sorted(Comparator.comparing(LinkView::machine)).toList();
    }

    /**
     * Waits until all other domains that run have confirmed what one of this machine sent. Its neighbours on this
     * machine do not count, as they may never stop sending.
     *
     * @param domain number of the sender
     * @param unreachable whether to wait also for machines that are not connected
     * @return false if the time was not enough
     */
    public boolean drain(int domain, Duration atMost, boolean unreachable) throws InterruptedException {
        long end = System.nanoTime() + atMost.toNanos();
        while (!isDrained(domain, unreachable)) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(1);
        }
        return true;
    }

    /** What waits for a domain that runs nowhere stays with its sender. */
    private boolean isDrained(int domain, boolean unreachable) {
        Set<Integer> running = new HashSet<>();
        domains.topology().domains().forEach((number, location) -> {
            if (!location.machine().isEmpty() && (unreachable || isConnected(location.machine()))) {
                running.add(number);
            }
        });
        DomainStreams streams = domains.streams(domain);
        return streams == null || streams.isDrained(running);
    }

    private boolean isConnected(String other) {
        Link link = links.get(other);
        return link == null ? other.equals(machine) : link.isConnected();
    }

    /** Ends all links at once. Messages on their way stay in their domains; see {@link #drain}. */
    @Override
    public void close() {
        List<Link> all;
        synchronized (this) {
            closed = true;
            all = new ArrayList<>(ending);
            all.addAll(links.values());
        }
        all.forEach(Link::close);
        acceptor.close();
        local.close();
        domains.all().forEach(streams -> remove(streams.domain()));
        all.forEach(Link::join);
        local.join();
        timer.shutdownNow();
        threads.close();
    }
}
