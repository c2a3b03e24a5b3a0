package io.kay.inspect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.kay.internal.route.Registry;
import io.kay.internal.sample.Second;
import io.kay.message.MessageKind;

/**
 * Who has sent what to whom.
 *
 * <p>Light traffic is counted exactly. Of heavy traffic between a sender and a partition, as little as one block of
 * messages in 64 is counted, so a rare message within it can be missed. A broadcast or collect counts once for each
 * type or other domain that it reaches. Answers to outside code, and to a collect within a domain, are left out.
 *
 * <p>A call by {@code world.of} or in a transaction counts as a question in the domain of its callee, and has no edge
 * for its answer. A birth that comes with a message counts only if it happens, and that of a first use does not count.
 *
 * @param covered the time that was sampled, up to now
 * @param edges the busiest first
 */
public record FlowView(Duration covered, List<Edge> edges) {

    /**
     * The messages of one class and kind between two parties.
     *
     * @param from the sender
     * @param to the recipient
     * @param kind how they were sent
     * @param message class name of the message, or of the answered question
     * @param messages their number; a broadcast or collect counts once
     * @param bytes their size with envelopes; 0 for collects within a domain
     * @param estimated whether the numbers are scaled up from a part of the messages
     */
    public record Edge(Party from, Party to, MessageKind kind, String message, long messages, long bytes,
            boolean estimated) {}

    static FlowView of(Second sum, Duration covered, Registry registry) {
        List<Edge> edges = new ArrayList<>();
        sum.flow()
                .forEach((edge, traffic) -> edges.add(new Edge(Party.sender(edge.from(), registry),
                        Party.recipient(edge, registry), edge.kind(),
                        registry.messages().of(edge.tag()).codec().name(), traffic.messages(),
                        traffic.bytes(), traffic.isEstimated())));
        edges.sort(Comparator.comparingLong(Edge::messages).reversed().thenComparing(Edge::message));
        return new FlowView(covered, List.copyOf(edges));
    }
}
