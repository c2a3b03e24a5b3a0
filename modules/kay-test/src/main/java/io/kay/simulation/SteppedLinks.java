package io.kay.simulation;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.Domains;
import io.kay.internal.link.stream.Exchange;
import io.kay.internal.link.stream.Machine;
import io.kay.internal.link.stream.Topology;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.storage.migration.Signature;
import io.kay.internal.storage.migration.Versions;

/**
 * The links of a simulated machine: the streams are those of {@code Links}, but frames travel through memory, and only
 * when they are told to. One thread.
 */
public final class SteppedLinks {

    private final Domains domains;
    private MessageTypes messages;
    /** Whether its messages may differ from those of other machines. */
    private boolean hasOwnBuild;
    private final Transit transit;
    private final Map<String, SteppedConnection> connections = new HashMap<>();
    private final Map<String, Domains> peers = new HashMap<>();
    /** Completes when there is a new connection or topology. */
    private CompletableFuture<Boolean> changed = new CompletableFuture<>();

    /**
     * @param machine name of the machine
     * @param messages the message classes that all machines of the simulation share
     */
    public SteppedLinks(String machine, MessageTypes messages) {
        this(machine, messages, (frame, arrival) -> arrival.accept(frame));
    }

    /** Links whose frames go through a transit, which may plant faults. */
    public SteppedLinks(String machine, MessageTypes messages, Transit transit) {
        this.domains = new Domains(machine);
        this.messages = messages;
        this.transit = transit;
    }

    /** The name of the machine. */
    public String machine() {
        return domains.machine();
    }

    /** The incarnations of the domains that run here, by number. */
    public Map<Integer, Integer> domains() {
        return domains.all().stream().collect(Collectors.toMap(DomainStreams::domain, DomainStreams::incarnation));
    }

    /** Connects a domain of this machine. Its messages pass as soon as the topology says that it runs here. */
    public void add(DomainStreams streams) {
        domains.add(streams);
        streams.endpoint().calls().connect(new DomainCalls.Carrier() {
            @Override
            public CompletableFuture<byte[]> call(int to, String service, byte[] request, Duration timeout) {
                return SteppedLinks.this.call(to, service, request);
            }

            @Override
            public CompletableFuture<byte[]> callBriefly(int to, String service, byte[] request, Duration timeout) {
                return callWhenLinked(to, service, request);
            }

            @Override
            public Domains domains() {
                return domains;
            }

        });
        streams.endpoint().onDeparture(to -> {
            SteppedConnection connection = connections.get(domains.location(to).machine());
            if (connection != null) {
                connection.exchange().depart(streams, to);
            }
        });
        refresh();
    }

    /** Real links wait for a connection too. A transaction would otherwise wait for the clock, which stands still. */
    private CompletableFuture<byte[]> callWhenLinked(int to, String service, byte[] request) {
        SteppedConnection connection = connections.get(domains.location(to).machine());
        return connection != null && !connection.isBroken() ? call(to, service, request)
                : changed.thenCompose(_ -> callWhenLinked(to, service, request));
    }

    private void retryCalls() {
        CompletableFuture<Boolean> waiting = changed;
        changed = new CompletableFuture<>();
        waiting.complete(true);
    }

    /** Unlike a frame, a call arrives at once. */
    private CompletableFuture<byte[]> call(int to, String service, byte[] request) {
        String there = domains.location(to).machine();
        SteppedConnection connection = connections.get(there);
        Domains peer = peers.get(there);
        return peer == null || connection == null || connection.isBroken()
                ? CompletableFuture.failedFuture(DomainCallException.notRunning(to))
                : peer.answer(to, service, request);
    }

    /** Disconnects a domain, if it runs here. */
    public void remove(int domain) {
        DomainStreams streams = domains.remove(domain);
        if (streams != null) {
            streams.endpoint().onDeparture(_ -> {});
            streams.lock().close();
        }
    }

    /** Lets streams go where their domains run now. */
    public void update(Topology topology) {
        domains.update(topology);
        refresh();
        retryCalls();
    }

    private void refresh() {
        connections.values().forEach(connection -> connection.exchange().refresh()); // each concerns other domains
    }

    /** Whether all other domains have confirmed what those of this machine sent. */
    public boolean isDrained() {
        return domains.all().stream().allMatch(streams -> streams.isDrained(domains.topology().domains().keySet()));
    }

    /** Connects this machine with another one, or its own domains. Connections between them must have ended. */
    public void connect(SteppedLinks other) {
        SteppedConnection near = new SteppedConnection(wake -> newExchange(other, wake), transit);
        SteppedConnection far = other.equals(this) ? near
                : new SteppedConnection(wake -> other.newExchange(this, wake), other.transit);
        near.join(far);
        connections.put(other.machine(), near);
        other.connections.put(machine(), far);
        peers.put(other.machine(), other.domains);
        other.peers.put(machine(), domains);
        near.exchange().refresh();
        far.exchange().refresh();
        retryCalls();
        other.retryCalls();
    }

    private Exchange newExchange(SteppedLinks peer, Runnable wake) {
        if (!hasOwnBuild && !peer.hasOwnBuild) {
            return new Exchange(peer.machine(), domains, PeerMessages.same(messages), wake);
        }
        PeerMessages theirs = Versions.translating(equalIn(peer.messages), messages, Versions.describe(peer.messages));
        domains.hasOtherBuild(peer.identity(), theirs);
        return new Exchange(peer.machine(), domains, theirs, wake);
    }

    /** What real links learn by comparing their greetings. */
    private PeerMessages equalIn(MessageTypes other) {
        List<Signature> own = Versions.parse(Versions.describe(messages));
        List<Signature> theirs = Versions.parse(Versions.describe(other));
        short[] tags = new short[theirs.size()];
        for (int tag = 0; tag < tags.length; tag++) {
            tags[tag] = own.stream()
                    .filter(theirs.get(tag)::isSameAs)
                    .map(same -> (short) own.indexOf(same))
                    .findFirst()
                    .orElse(PeerMessages.UNKNOWN);
        }
        Map<String, String> keys = new HashMap<>(other.keys());
        keys.entrySet().removeAll(messages.keys().entrySet());
        return PeerMessages.of(tags, theirs.stream().map(Signature::name).toList()).withKeys(keys);
    }

    /** Becomes a new process with these messages. Its connections must have ended. */
    void replaceBuild(MessageTypes own) {
        messages = own;
        hasOwnBuild = true;
    }

    /** Its entry in a topology. Nothing connects to the address. */
    Machine identity() {
        return new Machine(machine(), 1, InetSocketAddress.createUnresolved(machine(), 0));
    }

    /** This machine's end of the connection with another one, null if there was none yet. */
    public @Nullable SteppedConnection connection(SteppedLinks peer) {
        return connections.get(peer.machine());
    }
}
