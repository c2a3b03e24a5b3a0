package io.kay.internal.link.stream;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.Translation;

/** Where domains run, and the streams of those that run here. Any thread. */
public final class Domains implements DomainCalls.Locator {

    /** Where a domain runs that is in no topology. */
    private static final Location NOWHERE = new Location("", Integer.MIN_VALUE, 0);

    private final String machine;
    private final Map<Integer, DomainStreams> here = new ConcurrentHashMap<>();
    /** The machines that have another build than this one. Under the lock of this object. */
    private final Map<Machine, PeerMessages> otherBuilds = new HashMap<>();
    /** Written by {@link #update}, read by all threads of links: they may see it late, and are told to look again. */
    private volatile Topology topology = new Topology(Long.MIN_VALUE, List.of(), Map.of());
    /** Those of the topology, for each frame. Written before it, so that who has seen a topology finds them. */
    private volatile Map<Integer, Location> locations = Map.of();

    /** Volatile: written under the lock of this object before a link carries calls, read by their threads. */
    private volatile List<Translation> translations = List.of();

    public Domains(String machine) {
        this.machine = machine;
    }

    /** The name of this machine. */
    public String machine() {
        return machine;
    }

    public Topology topology() {
        return topology;
    }

    /**
     * Takes over a topology.
     *
     * @return false if it is older than the present one
     */
    public synchronized boolean update(Topology newer) {
        if (newer.version() < topology.version()) {
            return false;
        }
        locations = new HashMap<>(newer.domains());
        topology = newer;
        tellBuilds();
        return true;
    }

    /** Notes that a machine has another build than this one, for as long as it belongs to the topology. */
    public synchronized void hasOtherBuild(Machine other, PeerMessages theirs) {
        otherBuilds.put(other, theirs);
        tellBuilds();
    }

    private void tellBuilds() {
        otherBuilds.keySet().retainAll(topology.machines());
        translations = otherBuilds.values().stream().flatMap(theirs -> theirs.translations().stream()).toList();
        Map<Integer, PeerMessages> byDomain = new HashMap<>();
        otherBuilds.forEach((other, theirs) -> topology.domains().forEach((domain, location) -> {
            if (location.machine().equals(other.name())) {
                byDomain.put(domain, theirs);
            }
        }));
        here.values().forEach(streams -> streams.endpoint().otherBuilds(byDomain));
    }

    @Override
    public List<Translation> translations() {
        return translations;
    }

    public Location location(int domain) {
        return locations.getOrDefault(domain, NOWHERE);
    }

    /** Whether a domain runs on this machine, by the topology. */
    boolean isHere(int domain) {
        return location(domain).machine().equals(machine);
    }

    /**
     * Adds the streams of a domain.
     *
     * @throws IllegalStateException if the domain has some already
     */
    public synchronized void add(DomainStreams streams) {
        if (here.putIfAbsent(streams.domain(), streams) != null) {
            throw new IllegalStateException("Domain " + streams.domain() + " is connected already");
        }
        tellBuilds();
    }

    @Nullable
    public DomainStreams remove(int domain) {
        return here.remove(domain);
    }

    /** The streams of a domain that runs here; null for all others. */
    @Nullable
    public DomainStreams streams(int domain) {
        return here.get(domain);
    }

    @Override
    public String machineOf(int domain) {
        return location(domain).machine();
    }

    @Override
    public @Nullable DomainCalls callsHere(int domain) {
        DomainStreams streams = here.get(domain);
        return streams == null || !isHere(domain) ? null : streams.endpoint().calls();
    }

    /** Hands a request to a service of a domain of this machine. Never throws. */
    public CompletableFuture<byte[]> answer(int domain, String service, byte[] request) {
        DomainCalls calls = callsHere(domain);
        return calls == null ? CompletableFuture.failedFuture(DomainCallException.notRunning(domain))
                : calls.answer(machine, service, request);
    }

    public Collection<DomainStreams> all() {
        return here.values();
    }
}
