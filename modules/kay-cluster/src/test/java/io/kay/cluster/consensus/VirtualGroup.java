package io.kay.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.microraft.model.message.RaftMessage;

import io.kay.cluster.ClusterSettings;
import io.kay.cluster.Discovery;
import io.kay.cluster.transport.Network;
import io.kay.cluster.transport.Network.Node;

/** Machines with real Raft on one thread, in virtual milliseconds. Each has a letter as its name: "abc" are three. */
final class VirtualGroup {

    private static final int PATIENCE = 60_000;

    final Random random;
    final Map<String, FormerLog> formerLogs = new TreeMap<>();
    /** These reach only each other. */
    String apart = "";
    String configured;
    String wanted;
    int flushMillis;
    int maxLatency = 1;
    Predicate<Packet> lost = _ -> false;
    /** What any machine has applied at each place. */
    final Map<Integer, String> history = new TreeMap<>();
    boolean diverged;

    private final Map<String, MemoryFile> files = new TreeMap<>();
    private final Map<String, Machine> machines = new TreeMap<>();
    private long now;
    private long count;

    record Packet(Node from, String to, Envelope envelope) {

        boolean has(Class<?> kind) {
            return kind.isInstance(envelope.message())
                    || (envelope.message() instanceof ConsensusMessage.Raft raft && kind.isInstance(raft.content()));
        }

        RaftMessage raft() {
            return ((ConsensusMessage.Raft) envelope.message()).content();
        }
    }

    private record Task(long at, long order, Runnable work) {}

    VirtualGroup(String voters, long seed) {
        random = new Random(seed);
        configured = voters;
        wanted = voters;
    }

    /** A group in which all have applied the entry "first". */
    static VirtualGroup running(String voters, String observers) {
        VirtualGroup group = new VirtualGroup(voters, 1);
        group.start(voters + observers);
        group.commit("a", "first");
        group.awaitEqual();
        return group;
    }

    static List<String> names(String letters) {
        return letters.chars().mapToObj(Character::toString).toList();
    }

    static ClusterSettings settings(String name, String voters) {
        return ClusterSettings.of(name, names(voters), "127.0.0.1", 7400, Discovery.seeds(List.of("127.0.0.1:7401")),
                Path.of("unused"));
    }

    MemoryFile file(String name) {
        return files.computeIfAbsent(name, _ -> new MemoryFile());
    }

    Machine get(String name) {
        return Objects.requireNonNull(machines.get(name), name);
    }

    List<Machine> all() {
        return List.copyOf(machines.values());
    }

    /** Kills those that run first. */
    void start(String letters) {
        kill(letters);
        names(letters).forEach(name -> machines.put(name, new Machine(name)));
    }

    void kill(String letters) {
        names(letters).forEach(machines::remove);
    }

    void wipe(String letters) {
        kill(letters);
        names(letters).forEach(files::remove);
    }

    void stop(String name) {
        until(get(name).raft.handOver()::isDone);
        get(name).raft.close();
        kill(name);
    }

    String leader() {
        until(() -> all().stream().anyMatch(Machine::leads));
        return all().stream().filter(Machine::leads).findFirst().orElseThrow().node.name();
    }

    CompletableFuture<String> propose(String name, String entry) {
        return get(name).raft.propose(TextReplica.bytes(entry));
    }

    String commit(String name, String entry) {
        CompletableFuture<String> answer = propose(name, entry);
        until(answer::isDone);
        return answer.join();
    }

    void commitMany(String name) {
        IntStream.range(0, 3 * RaftServer.ENTRIES_PER_SNAPSHOT).forEach(i -> commit(name, "entry " + i));
    }

    List<String> awaitEqual() {
        until(() -> all().stream().map(machine -> machine.entries).distinct().count() == 1);
        assertThat(diverged).as("different entries at one place").isFalse();
        assertThat(all()).flatMap(machine -> machine.failures).isEmpty();
        return all().getFirst().entries;
    }

    void changeVoters(String letters) {
        wanted = letters;
        until(() -> all().stream().allMatch(machine -> machine.raft.voters().equals(names(letters))));
    }

    long now() {
        return now;
    }

    void until(BooleanSupplier condition) {
        long end = now + PATIENCE;
        while (!condition.getAsBoolean()) {
            if (!step(end)) {
                throw new AssertionError("Waited in vain: " + all());
            }
        }
    }

    void run(long millis) {
        long end = now + millis;
        boolean more = true;
        while (more) {
            more = step(end);
        }
        now = end;
    }

    private boolean step(long end) {
        Machine next = machines.values().stream().min(Comparator.comparingLong(Machine::due)).orElse(null);
        if (next == null || next.due() > end) {
            return false;
        }
        now = next.due();
        next.tasks.remove().work().run();
        return true;
    }

    void deliver(Packet packet, long delay) {
        Machine to = machines.get(packet.to());
        if (to != null) {
            to.tasks.add(new Task(now + delay, count++,
                    () -> to.receiver.accept(packet.from(), packet.envelope().toBytes())));
        }
    }

    final class Machine extends TextReplica implements EventLoop, Network {

        final Node node;
        final RaftConsensus raft;
        boolean broken;
        BiConsumer<Node, byte[]> receiver = (_, _) -> {};

        private final PriorityQueue<Task> tasks =
                new PriorityQueue<>(Comparator.comparingLong(Task::at).thenComparingLong(Task::order));
        private long busyUntil;

        private Machine(String name) {
            node = new Node(name, ++count);
            file(name).flush = () -> busyUntil = millis() + flushMillis;
            raft = new RaftConsensus(settings(name, configured), node.incarnation(), this, this, file(name),
                    new Random(random.nextLong()));
            raft.start(this, Optional.ofNullable(formerLogs.get(name)), () -> formerLogs.remove(name));
            steer();
        }

        private void steer() {
            schedule(this::steer, 200);
            if (leads()) {
                raft.steerVoters(names(wanted));
            }
        }

        boolean leads() {
            return raft.leader().filter(leader -> leader.name().equals(node.name())).isPresent();
        }

        private long due() {
            return Math.max(millis(), tasks.element().at());
        }

        @Override
        public String apply(byte[] entry) {
            if (broken) {
                throw new IllegalStateException("broken replica");
            }
            String answer = super.apply(entry);
            diverged |= !history.computeIfAbsent(entries.size(), _ -> entries.getLast()).equals(entries.getLast());
            return answer;
        }

        @Override
        public long millis() {
            return Math.max(now, busyUntil);
        }

        @Override
        public void schedule(Runnable task, long delay) {
            tasks.add(new Task(millis() + delay, count++, task));
        }

        @Override
        public void listen(BiConsumer<Node, byte[]> listener) {
            receiver = listener;
        }

        @Override
        public void send(String to, byte[] message) {
            Packet packet = new Packet(node, to, Envelope.of(message));
            if (reaches(to) && !lost.test(packet)) {
                deliver(packet, millis() - now + 1 + random.nextInt(maxLatency));
            }
        }

        private boolean reaches(String name) {
            return apart.contains(name) == apart.contains(node.name());
        }

        @Override
        public Set<Node> reachable() {
            return machines.values()
                    .stream()
                    .map(machine -> machine.node)
                    .filter(other -> reaches(other.name()))
                    .collect(Collectors.toSet());
        }

        @Override
        public String toString() {
            return "\n" + List.of(node, raft.leader(), raft.voters(), entries.size(), raft.obstacle());
        }
    }
}
