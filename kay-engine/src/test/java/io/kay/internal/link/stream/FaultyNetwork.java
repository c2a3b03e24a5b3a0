package io.kay.internal.link.stream;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.DomainEndpoint;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.message.Block;
import io.kay.simulation.SteppedLinks;

/** Connects the domains of one run, with one planted fault between them. One thread. */
public final class FaultyNetwork {

    private static final int ONE_IN = 3;

    private final PlantedFault fault;
    private final Map<Integer, DomainEndpoint> gates = new TreeMap<>();
    private final Map<StreamId, Delivery> heldBack = new HashMap<>();
    private int events;

    public FaultyNetwork(PlantedFault fault) {
        this.fault = fault;
    }

    /** The links of a domain on a machine of its own. */
    public SteppedLinks links(LocalEndpoint gate, int incarnation) {
        gates.put(gate.domain(), gate);
        SteppedLinks links = new SteppedLinks("machine-" + gate.domain(), gate.messages(), (frame, arrival) -> {
            if (happens()) {
                fault.carry(frame, arrival);
            } else {
                arrival.accept(frame);
            }
        });
        links.add(new DomainStreams(new Endpoint(gate), incarnation));
        return links;
    }

    private boolean happens() {
        return ++events % ONE_IN == 0;
    }

    DomainEndpoint gate(int domain) {
        return gates.get(domain);
    }

    Stream<Integer> domains() {
        return gates.keySet().stream();
    }

    /** Delivers a frame only after the next one of its stream. */
    void holdBack(Delivery frame) {
        Delivery before = heldBack.put(frame.stream(), frame);
        if (before != null) {
            before.deliver();
        }
    }

    private void deliverLate(StreamId stream) {
        Delivery late = heldBack.remove(stream);
        if (late != null) {
            late.deliver();
        }
    }

    private final class Endpoint implements DomainEndpoint {

        private final DomainEndpoint gate;

        Endpoint(DomainEndpoint gate) {
            this.gate = gate;
        }

        @Override
        public int domain() {
            return gate.domain();
        }

        @Override
        public void onDeparture(IntConsumer ready) {
            gate.onDeparture(to -> {
                if (fault.tells() || !happens()) {
                    ready.accept(to);
                }
            });
        }

        @Override
        public @Nullable Block next(int to, Channel channel) {
            Block next = fault.leaves(channel) ? gate.next(to, channel) : null;
            if (next == null) {
                deliverLate(new StreamId(domain(), to, channel)); // none comes after it
            }
            return next;
        }

        @Override
        public void release(Block block) {
            gate.release(block);
        }

        @Override
        public long waiting(int to, Channel channel) {
            return gate.waiting(to, channel);
        }

        @Override
        public boolean deliver(Arrival arrival, PeerMessages theirs) {
            Delivery frame = new Delivery(FaultyNetwork.this, arrival.stream().from(), domain(),
                    arrival.stream().channel(), arrival.messages(), theirs);
            if (happens()) {
                fault.deliver(frame);
                return true;
            }
            frame.deliver();
            deliverLate(frame.stream());
            return true;
        }

        @Override
        public boolean isKept(Runnable then) {
            return gate.isKept(then);
        }

        @Override
        public boolean hasRoom(Channel channel) {
            return gate.hasRoom(channel)
                    && (channel == Channel.ESSENTIAL || fault.hasRoom() || events < ONE_IN);
        }
    }
}
