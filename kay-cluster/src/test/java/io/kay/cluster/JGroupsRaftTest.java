package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataInput;
import java.io.DataOutput;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.ELECTION2;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.Protocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JGroupsRaftTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final String cluster = UUID.randomUUID().toString();

    /** The terms of the entries that were applied, and the answers to the leader. */
    private final List<Integer> applied = new CopyOnWriteArrayList<>();
    private final List<String> answers = new CopyOnWriteArrayList<>();

    @TempDir private Path directory;

    private class Terms implements StateMachine {

        @Override
        public byte[] apply(byte[] data, int offset, int length, boolean serialize) {
            applied.add((int) data[offset]);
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

    @Test
    void aFollowerNeitherAppliesNorConfirmsWhatAnEarlierLeaderLeftUnchecked() throws Exception {
        RAFT follower = new JGroupsRaft();
        try (JChannel _ = connect(follower, "a")) {
            append(follower, 1, 0, 0, 1, 1, 1);

            append(follower, 2, 0, 0, 2);
            assertThat(answers.getLast()).contains("true, index=1,");
            append(follower, 2, 0, 0, 2, 1);
            assertThat(answers.getLast()).contains("true, index=1,");
            assertThat(applied).containsExactly(1);

            append(follower, 2, 1, 1, 2, 2);
            assertThat(answers.getLast()).contains("true, index=2,");
            assertThat(applied).containsExactly(1, 2);
        }
    }

    @Test
    void aFollowerReplacesAnEntryThatDiffersBehindOnesThatDoNot() throws Exception {
        RAFT follower = new JGroupsRaft();
        try (JChannel _ = connect(follower, "a")) {
            append(follower, 1, 0, 0, 0, 1, 1, 1);

            append(follower, 2, 0, 0, 4, 1, 1, 2, 2);

            assertThat(applied).containsExactly(1, 1, 2, 2);
        }
    }

    @Test
    void aFollowerKeepsItsEntriesUntilItGetsOthers() throws Exception {
        RAFT follower = new JGroupsRaft();
        try (JChannel _ = connect(follower, "a")) {
            append(follower, 1, 0, 0, 1, 1, 1, 1);

            append(follower, 2, 3, 2, 4, 2);

            assertThat(answers.getLast()).contains("false", "index=1,");
            assertThat(follower.lastAppended()).isEqualTo(3);
            assertThat(applied).containsExactly(1);
        }
    }

    @Test
    void olderEntriesDoNotLowerTheTermOnDisk() throws Exception {
        RAFT follower = new JGroupsRaft();
        try (JChannel _ = connect(follower, "a")) {
            append(follower, 3, 0, 0, 0, 1);

            assertThat(follower.log().currentTerm()).isEqualTo(3);
        }
    }

    @Test
    void aLeaderAppliesAnEntryOfAnEarlierTermOnlyWithOneOfItsOwn() throws Exception {
        List<Long> agreed = new CopyOnWriteArrayList<>();
        RAFT a = new JGroupsRaft();
        try (JChannel _ = connect(a, "a", Duration.ofMillis(50), List.of("a", "b"))) {
            append(a, 1, 0, 0, 0, 1);
            a.leader(null);
            a.stateMachine(new Terms() {
                @Override
                public byte[] apply(byte[] data, int offset, int length, boolean serialize) {
                    agreed.add(a.log().get(a.lastAppended()).term());
                    return data;
                }
            });

            try (JChannel _ = connect(new JGroupsRaft(), "b")) {
                await().atMost(PATIENCE).until(() -> !agreed.isEmpty());

                assertThat(agreed).as("the newest term in the log when the old entry is applied")
                        .singleElement()
                        .isNotEqualTo(1L);
            }
        }
    }

    @Test
    void aSoleVoterAppliesItsEntriesOfThisAndOfEarlierTerms() throws Exception {
        RAFT a = new JGroupsRaft();
        try (JChannel _ = connect(a, "a", Duration.ofDays(1), List.of("a"))) {
            await().atMost(PATIENCE).until(() -> a.commitTable() != null);
            long term = a.currentTerm();
            append(a, (int) term + 1, 0, 0, 0, 1);
            a.setLeaderAndTerm(a.getAddress(), term + 2);

            assertThat(a.setAsync(new byte[] {8}, 0, 1)).succeedsWithin(PATIENCE);

            assertThat(applied).containsExactly(1, 8);
        }
    }

    /** Acts as the leader of a term. Each entry contains its own term. */
    private static void append(RAFT follower, int term, int previous, int previousTerm, int agreed, int... terms) {
        LogEntries entries = new LogEntries();
        Arrays.stream(terms).forEach(of -> entries.add(new LogEntry(of, new byte[] {(byte) of})));
        Address leader = new org.jgroups.util.UUID(0, term);
        follower.handleUpRequest(new ObjectMessage(null, terms.length == 0 ? null : entries).setSrc(leader),
                new AppendEntriesRequest(leader, term, previous, previousTerm, terms.length == 0 ? term : terms[0],
                        agreed));
    }

    /** Notes the answers to a leader, as text: the header shows its fields in no other way. */
    private final class Answers extends Protocol {

        @Override
        public Object down(Message message) {
            message.getHeaders()
                    .values()
                    .stream()
                    .filter(AppendEntriesResponse.class::isInstance)
                    .forEach(answer -> answers.add(answer.toString()));
            return super.down(message);
        }
    }

    private JChannel connect(RAFT raft, String name) throws Exception {
        return connect(raft, name, Duration.ofDays(1), List.of("a", "b"));
    }

    private JChannel connect(RAFT raft, String name, Duration resendInterval, List<String> voters) throws Exception {
        raft.raftId(name)
                .members(voters)
                .logClass(FileBasedLog.class.getName())
                .logDir(directory.toString())
                .logPrefix(cluster + name)
                .stateMachine(new Terms())
                .resendInterval(resendInterval.toMillis());
        return new JChannel(new SHARED_LOOPBACK(), new SHARED_LOOPBACK_PING(), new NAKACK2(), new UNICAST3(),
                new GMS().printLocalAddress(false), new ELECTION2(), new Answers(), raft).name(name).connect(cluster);
    }
}
