package io.kay.cluster.consensus;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;

import io.microraft.RaftEndpoint;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;

/** Writes the values that file and messages share, big-endian. Bytes, texts and lists begin with their length. */
final class Encoder {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    byte[] toBytes() {
        return out.toByteArray();
    }

    Encoder int8(int value) {
        out.write(value);
        return this;
    }

    Encoder flag(boolean value) {
        return int8(value ? 1 : 0);
    }

    Encoder int32(int value) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
        return this;
    }

    Encoder int64(long value) {
        out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
        return this;
    }

    Encoder bytes(byte[] value) {
        int32(value.length);
        out.writeBytes(value);
        return this;
    }

    Encoder text(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    <T> Encoder list(Collection<T> values, Consumer<T> element) {
        int32(values.size());
        values.forEach(element);
        return this;
    }

    <T> Encoder optional(Optional<T> value, Consumer<T> element) {
        flag(value.isPresent());
        value.ifPresent(element);
        return this;
    }

    Encoder member(RaftEndpoint endpoint) {
        Member member = (Member) endpoint;
        return text(member.name()).int64(member.token()).int64(member.admission());
    }

    Encoder configuration(Configuration value) {
        return int64(value.index()).list(value.members(), this::member).list(value.voters(), this::member);
    }

    Encoder group(Group group) {
        return int64(group.id()).configuration(group.founders()).bytes(group.origin());
    }

    Encoder proposal(Proposal proposal) {
        return int64(proposal.session()).int64(proposal.number()).int64(proposal.floor()).bytes(proposal.entry());
    }

    Encoder snapshot(ConsensusMessage.Snapshot snapshot) {
        return int64(snapshot.index()).list(snapshot.sessions(), this::session).bytes(snapshot.state());
    }

    private void session(Session session) {
        int64(session.id()).int64(session.floor());
        list(session.answers(), answer -> int64(answer.number()).text(answer.text()));
    }

    Encoder entry(LogEntry entry) {
        int64(entry.getIndex()).int32(entry.getTerm());
        if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
            return flag(true).list(change.getMembers(), this::member)
                    .list(change.getVotingMembers(), this::member)
                    .member(change.getEndpoint())
                    .text(change.getMode().name());
        }
        return flag(false).proposal((Proposal) entry.getOperation());
    }

    Encoder chunk(SnapshotChunk chunk) {
        return int64(chunk.getIndex()).int32(chunk.getTerm())
                .configuration(Configuration.of(chunk.getGroupMembersView()))
                .snapshot((ConsensusMessage.Snapshot) chunk.getOperation());
    }
}
