package io.kay.internal.link.stream;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.fixtures.links.TestDomain;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.internal.message.MessageTypes;
import io.kay.simulation.SteppedConnection;
import io.kay.simulation.SteppedLinks;

/**
 * One domain sends messages to another one, while both stop and resume, here or there, and connections break. It consists
 * of the streams and exchanges of production. In each state it names all steps that are possible. One thread.
 */
final class MovingModel {

    private static final int SENDER = 0;
    private static final int RECIPIENT = 1;
    private static final String SENDS = "sends to";
    private static final String STOPS = "stops";
    private static final String BREAKS = "loses its connection with";
    /** More frames than one end ever has to send at once. */
    private static final int MOST_FRAMES = 16;
    private static final MessageTypes NO_TYPES = new MessageTypes(List.of());
    private static final StreamId STREAM = new StreamId(SENDER, RECIPIENT, Channel.USER);

    /**
     * What happens at most.
     *
     * @param stops how often domains stop, both together
     * @param breaks how often connections break
     */
    record Bounds(int machines, int messages, int stops, int breaks) {}

    /** Something that can happen next: what, and the numbers of the two machines or of the domain. */
    record Step(String what, int who, int whom, Runnable action) {

        private boolean isDisturbance() {
            return what.equals(STOPS) || what.equals(BREAKS);
        }

        @Override
        public String toString() {
            return who + " " + what + " " + whom;
        }
    }

    private final @Nullable ResumeFault fault;
    private final List<SteppedLinks> machines;
    private final int[] known;
    private final TestDomain[] domains = {new TestDomain(SENDER), new TestDomain(RECIPIENT)};
    private final int[] owners = {0, 1};
    /** Null while the domain is stopped. */
    private final @Nullable DomainStreams[] streams = new DomainStreams[2];
    private final StreamsImage[] images = {StreamsImage.EMPTY, StreamsImage.EMPTY};
    private Topology topology = new Topology(0, List.of(), Map.of());
    /** The ends of connections that had something to send at the last {@link #sendAll}. */
    private final Set<SteppedConnection> talkative = new HashSet<>();
    private int messagesLeft;
    private int stopsLeft;
    private int breaksLeft;

    MovingModel(Bounds bounds, @Nullable ResumeFault fault) {
        this.fault = fault;
        this.messagesLeft = bounds.messages;
        this.stopsLeft = bounds.stops;
        this.breaksLeft = bounds.breaks;
        this.known = new int[bounds.machines];
        this.machines = IntStream.range(0, bounds.machines)
                .mapToObj(machine -> new SteppedLinks("m" + machine, NO_TYPES))
                .toList();
        for (int one = 0; one < bounds.machines; one++) {
            for (int other = one; other < bounds.machines; other++) {
                machines.get(one).connect(machines.get(other));
            }
        }
        move(SENDER, 0);
        move(RECIPIENT, 1);
        IntStream.range(0, bounds.machines).forEach(this::learn);
    }

    /**
     * Sends all that waits. It tells states apart that differ in what waits, but not those that differ in who has yet to
     * find out that nothing does.
     *
     * @return a number for the state before; equal ones have equal numbers
     */
    long sendAll() {
        long frames = 0;
        for (int at = 0; at < machines.size(); at++) {
            for (int peer = 0; peer < machines.size(); peer++) {
                int before = connection(peer, at).arriving();
                while (connection(at, peer).maySend()) {
                    connection(at, peer).send();
                }
                int sent = connection(peer, at).arriving() - before;
                frames = frames * MOST_FRAMES + sent;
                if (sent > 0) {
                    talkative.add(connection(at, peer));
                }
            }
        }
        return StateDigest.of(frames, machines, known, domains, streams, images, topology, messagesLeft, stopsLeft,
                breaksLeft);
    }

    /** Whether a step that was possible before {@link #sendAll} leads to another state. */
    boolean isUseful(Step step) {
        return !step.what.equals(SENDS) || talkative.contains(connection(step.who, step.whom));
    }

    /** What is wrong, after {@link #sendAll}; null if nothing is. */
    @Nullable
    String problem() {
        List<Long> received = domains[RECIPIENT].received(STREAM);
        List<Long> sent = domains[SENDER].sent(STREAM);
        if (!received.equals(sent.subList(0, Math.min(received.size(), sent.size())))) {
            return "received " + received + " of " + sent;
        }
        boolean over = talkative.isEmpty() && possible().stream().allMatch(Step::isDisturbance);
        DomainStreams sender = streams[SENDER];
        if (over && received.size() < sent.size()) {
            return "lost some of " + sent + " after " + received;
        }
        return over && (sender == null || sender.outgoing(STREAM).unconfirmedBytes() > 0) ? "not confirmed" : null;
    }

    /** All that can happen next, in the same order for equal histories. */
    List<Step> possible() {
        List<Step> steps = new ArrayList<>();
        if (streams[SENDER] != null && messagesLeft > 0) {
            steps.add(new Step("a message is sent", 0, 0,
                    () -> domains[SENDER].send(RECIPIENT, Channel.USER, messagesLeft--)));
        }
        addChanges(steps, SENDER);
        addChanges(steps, RECIPIENT);
        for (int one = 0; one < machines.size(); one++) {
            int machine = one;
            if (known[one] < topology.version()) {
                steps.add(new Step("learns where domains are", one, one, () -> learn(machine)));
            }
            for (int other = one; other < machines.size(); other++) {
                addConnection(steps, one, other);
            }
        }
        return steps;
    }

    private void addChanges(List<Step> steps, int domain) {
        if (streams[domain] == null) {
            steps.add(new Step("resumes where it was", domain, domain, () -> resume(domain)));
            for (int machine = 0; machine < machines.size(); machine++) {
                int to = machine;
                steps.add(new Step("moves to", domain, machine, () -> move(domain, to)));
            }
        } else if (stopsLeft > 0) {
            steps.add(new Step(STOPS, domain, domain, () -> stop(domain)));
        }
    }

    private void addConnection(List<Step> steps, int one, int other) {
        SteppedConnection near = connection(one, other);
        addEnd(steps, near, one, other);
        if (one == other) {
            return;
        }
        SteppedConnection far = connection(other, one);
        addEnd(steps, far, other, one);
        if (!near.isBroken()) {
            addBreaks(steps, near, far, one, other);
        } else if (near.arriving() + far.arriving() == 0) {
            steps.add(new Step("connects with", one, other, () -> machines.get(one).connect(machines.get(other))));
        }
    }

    private SteppedConnection connection(int at, int peer) {
        return Objects.requireNonNull(machines.get(at).connection(machines.get(peer)));
    }

    private void addBreaks(List<Step> steps, SteppedConnection near, SteppedConnection far, int one, int other) {
        for (int here = 0; breaksLeft > 0 && here <= near.arriving(); here++) {
            for (int there = 0; there <= far.arriving(); there++) {
                int received = here;
                int receivedThere = there;
                steps.add(new Step(BREAKS, one, other, () -> {
                    breaksLeft--;
                    near.end(received, receivedThere);
                }));
            }
        }
    }

    private static void addEnd(List<Step> steps, SteppedConnection end, int at, int peer) {
        if (end.maySend()) {
            steps.add(new Step(SENDS, at, peer, end::send));
        }
        if (end.mayConfirm()) {
            steps.add(new Step("confirms to", at, peer, end::confirm));
        }
        if (end.arriving() > 0) {
            steps.add(new Step("receives from", at, peer, end::receive));
        }
    }

    private void learn(int machine) {
        known[machine] = (int) topology.version();
        machines.get(machine).update(topology);
    }

    /** In an orderly way: it leaves the others before its state is saved. */
    private void stop(int domain) {
        stopsLeft--;
        machines.get(owners[domain]).remove(domain);
        images[domain] = Objects.requireNonNull(streams[domain]).whileStill(image -> image);
        streams[domain] = null;
    }

    /** As after a move that was aborted. */
    private void resume(int domain) {
        DomainStreams resumed = new DomainStreams(domains[domain], 1, images[domain]);
        if (fault != null) {
            fault.plant(resumed);
        }
        streams[domain] = resumed;
        images[domain] = StreamsImage.EMPTY;
        machines.get(owners[domain]).add(resumed);
    }

    private void move(int domain, int machine) {
        owners[domain] = machine;
        Map<Integer, Location> locations = new HashMap<>(topology.domains());
        Location before = locations.getOrDefault(domain, new Location("", 0, 1));
        locations.put(domain, new Location("m" + machine, before.epoch() + 1, 1));
        topology = new Topology(topology.version() + 1, List.of(), locations);
        resume(domain);
    }
}
