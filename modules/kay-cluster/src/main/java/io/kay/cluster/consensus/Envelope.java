package io.kay.cluster.consensus;

import java.nio.ByteBuffer;
import java.util.List;

import io.kay.cluster.consensus.ConsensusMessage.Committed;
import io.kay.cluster.consensus.ConsensusMessage.Forward;
import io.kay.cluster.consensus.ConsensusMessage.Invitation;
import io.kay.cluster.consensus.ConsensusMessage.Phase;
import io.kay.cluster.consensus.ConsensusMessage.Status;

/**
 * A message as it travels.
 *
 * <pre>
 * | version: 1 | group: 8 | incarnation: 8 | kind: 1 | the components of the message |
 * </pre>
 *
 * @param group the id of the sender's group, 0 without one
 * @param incarnation of the recipient, which thus knows that the message is younger than its own start
 */
record Envelope(long group, long incarnation, ConsensusMessage message) {

    static final int VERSION = 1;

    private static final int STATUS = 1;
    private static final int INVITATION = 2;
    private static final int RAFT = 3;
    private static final int FORWARD = 4;
    private static final int ENTRIES = 5;
    private static final int SNAPSHOT = 6;

    byte[] toBytes() {
        Encoder out = new Encoder().int8(VERSION).int64(group).int64(incarnation);
        switch (message) {
            case Status status -> write(status, out.int8(STATUS));
            case Invitation offer -> out.int8(INVITATION).group(offer.group()).configuration(offer.configuration());
            case ConsensusMessage.Raft raft -> RaftMessageCodec.write(raft.content(),
                    out.int8(RAFT).member(raft.recipient()));
            case Forward forward -> out.int8(FORWARD).proposal(forward.proposal());
            case ConsensusMessage.Entries(List<Committed> entries) -> out.int8(ENTRIES)
                    .list(entries, each -> out.int64(each.previous()).int64(each.index()).proposal(each.proposal()));
            case ConsensusMessage.Snapshot snapshot -> out.int8(SNAPSHOT).snapshot(snapshot);
        }
        return out.toBytes();
    }

    /** Throws an {@link IllegalArgumentException} for bytes that this version has not written. */
    static Envelope of(byte[] bytes) {
        Decoder in = new Decoder(ByteBuffer.wrap(bytes));
        int version = in.int8();
        if (version != VERSION) {
            throw new IllegalArgumentException("it has consensus protocol " + version + ", not " + VERSION);
        }
        long group = in.int64();
        long incarnation = in.int64();
        int kind = in.int8();
        ConsensusMessage message = switch (kind) {
            case STATUS -> status(in);
            case INVITATION -> new Invitation(in.group(), in.configuration());
            case RAFT -> new ConsensusMessage.Raft(in.member(), RaftMessageCodec.read(group, in));
            case FORWARD -> new Forward(in.proposal());
            case ENTRIES -> new ConsensusMessage.Entries(
                    in.list(() -> new Committed(in.int64(), in.int64(), in.proposal())));
            case SNAPSHOT -> in.snapshot();
            default -> throw new IllegalArgumentException("the kind of message " + kind + " is unknown");
        };
        in.requireEnd();
        return new Envelope(group, incarnation, message);
    }

    private static void write(Status status, Encoder out) {
        out.text(status.name()).int64(status.session()).int64(status.sequence()).text(status.phase().name());
        out.int64(status.token()).int64(status.group()).configuration(status.configuration());
        out.int32(status.leads()).int64(status.applied()).list(status.configured(), out::text);
        out.optional(status.former(), log -> {
            out.int64(log.term()).int64(log.index()).flag(log.intact());
            out.list(log.voters(), out::text).bytes(log.state());
        });
    }

    private static Status status(Decoder in) {
        return new Status(in.text(), in.int64(), in.int64(), Phase.valueOf(in.text()), in.int64(), in.int64(),
                in.configuration(), in.int32(), in.int64(), in.list(in::text),
                in.optional(() -> new FormerLog(in.int64(), in.int64(), in.flag(), in.list(in::text), in.bytes())));
    }
}
