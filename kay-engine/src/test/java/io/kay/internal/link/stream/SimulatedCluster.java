package io.kay.internal.link.stream;

import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.jspecify.annotations.Nullable;

import io.kay.fixtures.links.TestDomain;
import io.kay.internal.link.Channel;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.Runs;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.Frame.Confirm;
import io.kay.internal.link.stream.Frame.Messages;
import io.kay.internal.link.stream.Frame.OfStream;
import io.kay.message.Block;

/** Machines, domains and connections without threads or sockets. Each step does one small thing that a seed chose. */
final class SimulatedCluster {

    private static final int MACHINES = 3;
    private static final int DOMAINS = 4;
    private static final long WINDOW = 500;

    /** One end of a connection. A block is copied when its write ends, as a socket may do. */
    private final class End {

        final Machine machine;
        final Exchange exchange;
        final Deque<Outbound> writing = new ArrayDeque<>();
        final Deque<OfStream> arriving = new ArrayDeque<>();
        @Nullable End other;

        End(Machine machine, Machine peer) {
            this.machine = machine;
            exchange = new Exchange(peer.domains.machine(), machine.domains,
                    PeerMessages.of(new short[] {0}, List.of("Message")),
                    () -> {});
        }

        void send() {
            Outbound next = exchange.next();
            Frame confirm = random.nextInt(3) == 0 ? exchange.nextConfirm() : null;
            if (confirm != null) {
                writing.add(Outbound.of(confirm));
            }
            if (next != null) {
                writing.add(next);
            }
        }

        void write() {
            Outbound written = writing.poll();
            if (written != null) {
                boolean lost = written.frame() instanceof Confirm && !settling && random.nextInt(20) == 0;
                if (other != null && !lost) {
                    other.arriving.add(copy(written.frame()));
                }
                written.written().run();
            }
        }

        void read() {
            OfStream frame = arriving.poll();
            if (frame != null) {
                exchange.receive(frame);
                if (random.nextInt(10) == 0) {
                    exchange.receive(frame);
                }
            }
        }
    }

    private final class Machine {

        final Domains domains;
        final Map<Machine, End> ends = new HashMap<>();

        Machine(String name) {
            domains = new Domains(name);
        }

        void update() {
            domains.update(topology);
            for (DomainStreams streams : List.copyOf(domains.all())) {
                Location location = domains.location(streams.domain());
                if (!domains.isHere(streams.domain()) || location.incarnation() > streams.incarnation()) {
                    stop(streams);
                }
            }
            refresh();
        }

        void stop(DomainStreams streams) {
            streams.lock().close();
            domains.remove(streams.domain());
            allEnds.forEach(end -> {
                while (end.machine == this && !end.writing.isEmpty()) {
                    end.write();
                }
            });
        }

        void refresh() {
            ends.values().forEach(end -> end.exchange.refresh());
        }
    }

    /** What a restart begins with. */
    private record Saved(TestDomain domain, StreamsImage image) {}

    private final Random random;
    private final boolean crashes;
    private final List<Machine> machines = new ArrayList<>();
    private final List<End> allEnds = new ArrayList<>();
    private final TestDomain[] domains = new TestDomain[DOMAINS];
    private final DomainStreams[] streams = new DomainStreams[DOMAINS];
    private final Machine[] owners = new Machine[DOMAINS];
    private final Saved[] saved = new Saved[DOMAINS];
    private final boolean[] crashed = new boolean[DOMAINS];
    private Topology topology = new Topology(0, List.of(), Map.of());
    private long messages;
    private boolean settling;
    /** Whether a snapshot of all domains is under way. A move would end it. */
    private boolean cutting;

    SimulatedCluster(long seed, boolean crashes) {
        random = new Random(seed);
        this.crashes = crashes;
        for (int i = 0; i < MACHINES; i++) {
            machines.add(new Machine("m" + i));
        }
        for (int i = 0; i < DOMAINS; i++) {
            Machine owner = machines.get(i % MACHINES);
            domains[i] = new TestDomain(i);
            start(i, owner, new DomainStreams(domains[i], 0, StreamsImage.EMPTY, WINDOW));
            save(i);
        }
        machines.forEach(Machine::update);
        connectAll();
    }

    private static OfStream copy(Frame frame) {
        if (!(frame instanceof Messages messages)) {
            return (OfStream) frame;
        }
        Block copy = new Block(MemorySegment.ofArray(new byte[messages.block().end()]));
        copy.copyOf(messages.block());
        return messages.with(copy);
    }

    private void connectAll() {
        for (Machine one : machines) {
            for (Machine other : machines.subList(machines.indexOf(one), MACHINES)) {
                connect(one, other);
            }
        }
    }

    /** Connects two machines anew. What arrived by the old connection may still be read. */
    private void connect(Machine one, Machine other) {
        for (Machine machine : List.of(one, other)) {
            End old = machine.ends.remove(machine == one ? other : one);
            if (old != null) {
                old.other = null;
            }
        }
        End near = new End(one, other);
        End far = one == other ? near : new End(other, one);
        allEnds.removeIf(end -> end.other == null && end.writing.isEmpty() && end.arriving.isEmpty());
        near.other = far;
        far.other = near;
        one.ends.put(other, near);
        other.ends.put(one, far);
        allEnds.add(near);
        if (far != near) {
            allEnds.add(far);
        }
        near.exchange.refresh();
        far.exchange.refresh();
    }

    private void start(int domain, Machine owner, DomainStreams started) {
        DomainStreams former = owner.domains.streams(domain);
        if (former != null) {
            owner.stop(former);
        }
        streams[domain] = started;
        owners[domain] = owner;
        Map<Integer, Location> locations = new HashMap<>(topology.domains());
        Location before = topology.domains().get(domain);
        locations.put(domain, new Location(owner.domains.machine(), before == null ? 0 : before.epoch() + 1,
                started.incarnation()));
        topology = new Topology(topology.version() + 1, List.of(), locations);
        domains[domain].onDeparture(to -> owner.ends.values().forEach(end -> end.exchange.depart(started, to)));
        owner.domains.add(started);
        owner.refresh();
    }

    private void save(int domain) {
        streams[domain].whileStill(image -> saved[domain] = new Saved(domains[domain].copy(), copy(image)));
    }

    private static StreamsImage copy(StreamsImage image) {
        return new StreamsImage(image.run(), image.sending()
                .stream()
                .map(end -> new StreamsImage.Sending(end.stream(), end.sent(), end.unconfirmed()
                        .stream()
                        .map(frame -> new StreamsImage.Unconfirmed(frame.run(), frame.number(),
                                copy(frame.block())))
                        .toList()))
                .toList(), image.receiving());
    }

    private static Block copy(Block block) {
        Block copy = new Block(MemorySegment.ofArray(new byte[8 * 16]));
        copy.copyOf(block);
        return copy;
    }

    private void move(int domain, Machine to) {
        owners[domain].stop(streams[domain]);
        StreamsImage image = streams[domain].whileStill(state -> state);
        long run = Runs.of(image.incarnation(), Runs.nonce(image.run()) + 1);
        start(domain, to, new DomainStreams(domains[domain], run, image, WINDOW));
    }

    /** Starts a domain from its last snapshot. Its old machine may not know yet, and go on. */
    private void crash(int domain, Machine to) {
        crashed[domain] = true;
        int incarnation = topology.domains().get(domain).incarnation() + 1;
        domains[domain] = saved[domain].domain().copy();
        start(domain, to, new DomainStreams(domains[domain], incarnation, copy(saved[domain].image()), WINDOW));
    }

    /** Saves all domains, each at another time, while messages flow. */
    void saveAll() {
        cutting = true;
        for (int domain = 0; domain < DOMAINS; domain++) {
            streams[domain].lock().hold();
            steps(random.nextInt(3));
            save(domain);
            steps(random.nextInt(400));
        }
        for (int domain = 0; domain < DOMAINS; domain++) {
            streams[domain].lock().release();
            owners[domain].refresh();
            steps(random.nextInt(20));
        }
        cutting = false;
    }

    /** Starts all domains from their last snapshots. */
    void rollBack() {
        machines.forEach(Machine::update); // real machines restart, so no request to open waits for a restored domain
        for (int domain = 0; domain < DOMAINS; domain++) {
            crash(domain, machines.get(random.nextInt(MACHINES)));
        }
        machines.forEach(Machine::update);
    }

    void steps(int count) {
        for (int i = 0; i < count; i++) {
            step();
        }
    }

    private void step() {
        End end = allEnds.get(random.nextInt(allEnds.size()));
        Machine machine = machines.get(random.nextInt(MACHINES));
        int domain = random.nextInt(DOMAINS);
        switch (random.nextInt(40)) {
            case 0, 1, 2, 3, 4, 5 -> send(domain, random.nextInt(DOMAINS));
            case 6 -> domains[domain].full(random.nextBoolean());
            case 7 -> end.exchange.lookForRoom();
            case 8 -> machine.update();
            case 9 -> rarely(5, () -> connect(machine, machines.get(random.nextInt(MACHINES))));
            case 10 -> rarely(cutting ? Integer.MAX_VALUE : 5, () -> move(domain, machine));
            case 11 -> rarely(crashes ? 3 : Integer.MAX_VALUE, () -> save(domain));
            case 12 -> rarely(crashes ? 8 : Integer.MAX_VALUE, () -> crash(domain, machine));
            default -> {
                switch (random.nextInt(3)) {
                    case 0 -> end.send();
                    case 1 -> end.write();
                    default -> end.read();
                }
            }
        }
    }

    private void rarely(int oneIn, Runnable action) {
        if (random.nextInt(oneIn) == 0) {
            action.run();
        }
    }

    private void send(int from, int to) {
        if (from != to) {
            long[] next = new long[1 + random.nextInt(8)];
            for (int i = 0; i < next.length; i++) {
                next[i] = messages++;
            }
            domains[from].send(to, Channel.values()[random.nextInt(2)], next);
        }
    }

    /** Ends all disturbances and runs until nothing is on its way. */
    void settle() {
        settling = true;
        for (TestDomain domain : domains) {
            domain.full(false);
        }
        machines.forEach(Machine::update);
        connectAll();
        for (int quiet = 0; quiet < 3; quiet++) {
            for (End end : allEnds) {
                end.exchange.lookForRoom();
                for (Outbound next = end.exchange.next(); next != null; next = end.exchange.next()) {
                    end.writing.add(next);
                    quiet = 0;
                }
                for (Frame next = end.exchange.nextConfirm(); next != null; next = end.exchange.nextConfirm()) {
                    end.writing.add(Outbound.of(next));
                    quiet = 0;
                }
                while (!end.writing.isEmpty()) {
                    end.write();
                }
            }
            for (End end : allEnds) {
                while (!end.arriving.isEmpty()) {
                    end.read();
                    quiet = 0;
                }
            }
        }
    }

    /** What a stream did in the end. */
    record Result(StreamId stream, List<Long> sent, List<Long> received, long missing, long unconfirmed,
            boolean senderCrashed, boolean receiverCrashed) {}

    List<Result> results() {
        List<Result> results = new ArrayList<>();
        for (int from = 0; from < DOMAINS; from++) {
            for (int to = 0; to < DOMAINS; to++) {
                for (Channel channel : Channel.values()) {
                    StreamId id = new StreamId(from, to, channel);
                    results.add(new Result(id, domains[from].sent(id), domains[to].received(id),
                            streams[to].incoming(id).missing(), streams[from].outgoing(id).unconfirmedBytes(),
                            crashed[from],
                            crashed[to]));
                }
            }
        }
        return results;
    }
}
