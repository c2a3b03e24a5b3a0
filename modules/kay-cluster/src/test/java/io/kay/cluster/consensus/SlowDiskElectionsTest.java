package io.kay.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.cluster.transport.Network;
import io.kay.cluster.transport.Network.Node;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;

/** Real threads, real time, and real files whose flushes take 200 ms. */
@Slow
class SlowDiskElectionsTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Disk SLOW = new Disk() {
        @Override
        public void before(Call call) {
            if (call == Call.FORCE) {
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
        }
    };

    private final Map<String, Machine> machines = new ConcurrentHashMap<>();

    @TempDir private Path directory;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void thirtyElectionsEachFindALeader() {
        try {
            VirtualGroup.names("abc").forEach(name -> new Machine(name, 0).start());
            for (int election = 1; election <= 30; election++) {
                Machine dead = leader();
                dead.kill();
                assertThat(leader().raft.propose(TextReplica.bytes("entry"))).succeedsWithin(PATIENCE)
                        .isEqualTo(String.valueOf(election));
                new Machine(dead.node.name(), election).start();
            }
        } finally {
            machines.values().forEach(Machine::kill);
        }
    }

    private Machine leader() {
        return await().atMost(PATIENCE)
                .until(() -> machines.values().stream().filter(Machine::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private final class Machine implements Network {

        private final Node node;
        private final ThreadLoop loop = new ThreadLoop("raft");
        private final LockedRaftFile file;
        private final RaftConsensus raft;
        private volatile BiConsumer<Node, byte[]> receiver = (_, _) -> {};

        Machine(String name, long incarnation) {
            node = new Node(name, incarnation);
            file = new LockedRaftFile(SLOW, directory, name);
            raft = new RaftConsensus(VirtualGroup.settings(name, "abc"), incarnation, this, loop, file, new Random());
        }

        void start() {
            machines.put(node.name(), this);
            file.lock();
            raft.start(new TextReplica());
        }

        void kill() {
            machines.remove(node.name());
            raft.close();
            loop.close();
            file.close();
        }

        boolean leads() {
            return raft.leader().filter(leader -> leader.name().equals(node.name())).isPresent();
        }

        @Override
        public void listen(BiConsumer<Node, byte[]> listener) {
            receiver = listener;
        }

        @Override
        public void send(String to, byte[] message) {
            Optional.ofNullable(machines.get(to)).ifPresent(machine -> machine.receiver.accept(node, message));
        }

        @Override
        public Set<Node> reachable() {
            return machines.values().stream().map(machine -> machine.node).collect(Collectors.toSet());
        }
    }
}
