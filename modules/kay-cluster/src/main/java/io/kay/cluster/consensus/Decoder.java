package io.kay.cluster.consensus;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import io.microraft.MembershipChangeMode;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;

/** Reads what {@link Encoder} wrote. Other bytes cause an {@link IllegalArgumentException}. */
final class Decoder {

    static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    private final ByteBuffer in;

    Decoder(ByteBuffer in) {
        this.in = in;
    }

    private ByteBuffer require(int bytes) {
        if (bytes < 0 || bytes > in.remaining()) {
            throw new IllegalArgumentException(bytes + " bytes are expected, but " + in.remaining() + " are left");
        }
        return in;
    }

    void requireEnd() {
        if (in.hasRemaining()) {
            throw new IllegalArgumentException(in.remaining() + " bytes follow the end");
        }
    }

    int int8() {
        return Byte.toUnsignedInt(require(1).get());
    }

    boolean flag() {
        return int8() != 0;
    }

    int int32() {
        return require(Integer.BYTES).getInt();
    }

    long int64() {
        return require(Long.BYTES).getLong();
    }

    /** Each element takes at least a byte, so a wrong length cannot exhaust the heap. */
    private int length() {
        int length = int32();
        require(length);
        return length;
    }

    byte[] bytes() {
        byte[] value = new byte[length()];
        in.get(value);
        return value;
    }

    String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    <T> List<T> list(Supplier<T> element) {
        List<T> values = new ArrayList<>();
        for (int left = length(); left > 0; left--) {
            values.add(element.get());
        }
        return values;
    }

    <T> Optional<T> optional(Supplier<T> element) {
        return flag() ? Optional.of(element.get()) : Optional.empty();
    }

    Member member() {
        return new Member(text(), int64(), int64());
    }

    Configuration configuration() {
        return new Configuration(int64(), list(this::member), list(this::member));
    }

    Group group() {
        return new Group(int64(), configuration(), bytes());
    }

    Proposal proposal() {
        return new Proposal(int64(), int64(), int64(), bytes());
    }

    ConsensusMessage.Snapshot snapshot() {
        return new ConsensusMessage.Snapshot(int64(), list(this::session), bytes());
    }

    private Session session() {
        return new Session(int64(), int64(), list(() -> new Session.Answer(int64(), text())));
    }

    LogEntry entry() {
        return MODELS.createLogEntryBuilder()
                .setIndex(int64())
                .setTerm(int32())
                .setOperation(flag() ? change() : proposal())
                .build();
    }

    private UpdateRaftGroupMembersOp change() {
        return MODELS.createUpdateRaftGroupMembersOpBuilder()
                .setMembers(list(this::member))
                .setVotingMembers(list(this::member))
                .setEndpoint(member())
                .setMode(MembershipChangeMode.valueOf(text()))
                .build();
    }

    SnapshotChunk chunk() {
        return MODELS.createSnapshotChunkBuilder()
                .setIndex(int64())
                .setTerm(int32())
                .setGroupMembersView(configuration().view())
                .setOperation(snapshot())
                .setSnapshotChunkIndex(0)
                .setSnapshotChunkCount(1)
                .build();
    }
}
