package io.kay.cluster;

import static org.awaitility.Awaitility.await;

import java.io.DataInput;
import java.io.DataOutput;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import org.jgroups.JChannel;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.raft.ELECTION2;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.StateMachine;
import org.junit.jupiter.api.Test;

class JGroupsRaftTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final String cluster = UUID.randomUUID().toString();

    private static final class Nothing implements StateMachine {

        @Override
        public byte[] apply(byte[] data, int offset, int length, boolean serialize) {
            return data;
        }

        @Override
        public void readContentFrom(DataInput in) {}

        @Override
        public void writeContentTo(DataOutput out) {}
    }

    @Test
    void aFollowerHearsThatAnEntryIsAgreedBeforeTheLeaderIsIdle() throws Exception {
        RAFT a = new JGroupsRaft();
        RAFT b = new JGroupsRaft();
        try (JChannel _ = connect(a, "a"); JChannel _ = connect(b, "b")) {
            await().atMost(PATIENCE)
                    .until(() -> a.leader() != null && b.leader() != null
                            && (a.commitTable() != null || b.commitTable() != null));
            RAFT leader = a.isLeader() ? a : b;

            for (int entry = 0; entry < 3; entry++) {
                leader.setAsync(new byte[1], 0, 1).join();

                await().atMost(PATIENCE)
                        .until(() -> Math.min(a.commitIndex(), b.commitIndex()) == leader.lastAppended());
            }
        }
    }

    private JChannel connect(RAFT raft, String name) throws Exception {
        raft.raftId(name)
                .members(List.of("a", "b"))
                .logClass(InMemoryLog.class.getName())
                .logPrefix(cluster + name)
                .stateMachine(new Nothing())
                .resendInterval(Duration.ofDays(1).toMillis());
        return new JChannel(new SHARED_LOOPBACK(), new SHARED_LOOPBACK_PING(), new NAKACK2(), new UNICAST3(),
                new GMS().printLocalAddress(false), new ELECTION2(), raft).name(name).connect(cluster);
    }
}
