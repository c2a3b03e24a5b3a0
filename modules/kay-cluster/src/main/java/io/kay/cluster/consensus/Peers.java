package io.kay.cluster.consensus;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.kay.cluster.consensus.ConsensusMessage.Phase;
import io.kay.cluster.consensus.ConsensusMessage.Status;
import io.kay.cluster.transport.Network;
import io.kay.cluster.transport.Network.Node;

/** The other machines that are connected, and the last status of each. Only the thread of the loop. */
final class Peers {

    private final Network network;
    private final EventLoop loop;
    private final String self;
    private final long timeout;
    /** The incarnations of each name. After a partition there may be two; the one that was heard first counts. */
    private final Map<String, Set<Long>> connected = new TreeMap<>();
    private final Map<String, Heard> heard = new TreeMap<>();

    private record Heard(Node node, Status status, long at) {}

    /** @param timeout milliseconds for which a status counts */
    Peers(Network network, EventLoop loop, String self, long timeout) {
        this.network = network;
        this.loop = loop;
        this.self = self;
        this.timeout = timeout;
    }

    /** Asks the network who is connected, and forgets old statuses. */
    void refresh() {
        connected.clear();
        for (Node node : network.reachable()) {
            if (!node.name().equals(self)) {
                connected.computeIfAbsent(node.name(), _ -> new TreeSet<>()).add(node.incarnation());
            }
        }
        long now = loop.millis();
        heard.values().removeIf(last -> !isConnected(last.node()) || now - last.at() > timeout);
    }

    boolean isConnected(Node node) {
        return connected.getOrDefault(node.name(), Set.of()).contains(node.incarnation());
    }

    /** Whether another process with the same name counts. */
    boolean isNamesake(Node node) {
        Heard last = heard.get(node.name());
        return last != null && !last.node().equals(node);
    }

    List<String> names() {
        return List.copyOf(connected.keySet());
    }

    /** Who is connected, but has not told its status of late. */
    List<String> silent() {
        return connected.keySet().stream().filter(name -> !heard.containsKey(name)).toList();
    }

    /** Notes a status, unless a later one has overtaken it. */
    boolean hear(Node from, Status status) {
        boolean late = status(from.name())
                .filter(known -> known.session() == status.session() && known.sequence() >= status.sequence())
                .isPresent();
        if (!late) {
            heard.put(from.name(), new Heard(from, status, loop.millis()));
        }
        return !late;
    }

    Optional<Status> status(String name) {
        return Optional.ofNullable(heard.get(name)).map(Heard::status);
    }

    List<Status> statuses() {
        return heard.values().stream().map(Heard::status).toList();
    }

    /** The machines of a group that have not failed. */
    Stream<Status> of(Group group) {
        return heard.values()
                .stream()
                .map(Heard::status)
                .filter(status -> group.exists() && status.group() == group.id() && status.phase() != Phase.FAILED);
    }

    List<Node> failed() {
        return heard.values().stream().filter(last -> last.status().phase() == Phase.FAILED).map(Heard::node).toList();
    }

    void send(String name, Group group, ConsensusMessage message) {
        for (long incarnation : connected.getOrDefault(name, Set.of())) {
            network.send(name, new Envelope(group.id(), incarnation, message).toBytes());
        }
    }
}
