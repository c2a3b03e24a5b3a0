package io.kay.internal.route;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.Origin;
import io.kay.internal.sample.Sampling;
import io.kay.internal.sample.Second;
import io.kay.internal.sample.Thinning;
import io.kay.message.Block;
import io.kay.message.MessageKind;

/** Samples the blocks that one producer publishes, while somebody looks. One thread at a time. */
public final class FlowTap {

    /** Pairs of sender and lane are thinned apart, so that a busy one hides no quiet one. Some share a place. */
    private static final int PAIRS = 1024;
    /** Sampling a block costs as much as walking this many messages. */
    private static final int BLOCK_LOAD = 128;
    private static final int EXACT_LOAD = 256 * BLOCK_LOAD;

    private final Registry registry;
    private final Sampling sampling;
    private @Nullable Thinning thinning;
    private @Nullable SentMessages recording;

    FlowTap(Registry registry, Sampling sampling) {
        this.registry = registry;
        this.sampling = sampling;
    }

    /** Sets where all messages are recorded besides; null for nowhere. */
    public void recordTo(@Nullable SentMessages sent) {
        recording = sent;
    }

    /** A block leaves its producer. No other thread may have it yet. */
    public void publishes(int lane, Block block) {
        Second second = block.origin() == Origin.UNKNOWN ? null : sampling.current();
        if (second != null) {
            sample(second, lane, block);
        }
    }

    private void sample(Second second, int lane, Block block) {
        if (thinning == null) {
            thinning = new Thinning(PAIRS, EXACT_LOAD);
        }
        int pair = Math.floorMod(block.origin() * (registry.lanes() | 1) + lane, PAIRS);
        int weight = thinning.weight(second, pair, BLOCK_LOAD + block.messages());
        if (weight > 0) {
            count(second, lane, block, weight);
        }
        for (int at = 0; recording != null && at < block.end(); at += Envelope.length(block, at)) {
            Second.Edge edge = BirthPair.isAt(block, at) ? null : edge(lane, block, at);
            if (edge != null && edge.kind() != MessageKind.COLLECT) {
                recording.add(edge, registry.messages().of(edge.tag()), block, at);
            }
        }
    }

    /** Leaves out a birth that comes with a message. Only its recipient knows whether the key is taken. */
    private void count(Second second, int lane, Block block, int weight) {
        int at = 0;
        while (at < block.end()) {
            if (BirthPair.isAt(block, at)) {
                at += Envelope.length(block, at);
            }
            int first = at;
            long group = group(block, first);
            int messages = 0;
            do {
                at += Envelope.length(block, at);
                messages++;
            } while (at < block.end() && group(block, at) == group && !BirthPair.isAt(block, at));
            Second.Edge edge = edge(lane, block, first);
            if (edge != null) {
                second.of(edge).add(messages, at - first, weight);
            }
        }
    }

    /** Messages of a block with the same group have the same edge. */
    private static long group(Block block, int offset) {
        long to = Envelope.recipient(block, offset);
        return ((long) Envelope.tag(block, offset) << 32) | (Envelope.kind(block, offset) << 16) | (Id.type(to) << 2)
                | (Id.slot(to) == Id.ALL_SLOTS ? 2 : 0) | (Envelope.isFromGuest(block, offset) ? 1 : 0);
    }

    /** Null for the engine's own messages, and for the further copies of a broadcast to a type. */
    private Second.@Nullable Edge edge(int lane, Block block, int offset) {
        MessageKind kind = kind(block, offset);
        short tag = Envelope.tag(block, offset);
        if (kind == null || tag < 0 || tag >= registry.messages().size()) {
            return null;
        }
        int from = Origin.of(block, offset);
        if (registry.leaves(lane)) {
            int domain = registry.domainOf(lane);
            int type = kind == MessageKind.ANSWER ? -1 : Id.type(Envelope.recipient(block, offset));
            int to = OtherDomains.isGuest(domain) ? Origin.GUEST : Origin.ofDomain(domain);
            return domain == Id.HERE ? null : new Second.Edge(from, to, type, kind, tag);
        }
        Mailbox mailbox = registry.mailbox(lane);
        int type = mailbox.type().number();
        return kind == MessageKind.BROADCAST && mailbox.index() > 0 ? null
                : new Second.Edge(from, Origin.ofType(type), type, kind, tag);
    }

    static @Nullable MessageKind kind(Block block, int offset) {
        return switch (Envelope.kind(block, offset)) {
            case Envelope.MESSAGE, Envelope.TIMED -> Id.slot(Envelope.recipient(block, offset)) == Id.ALL_SLOTS
                    ? MessageKind.BROADCAST
                    : MessageKind.MESSAGE;
            case Envelope.SPAWN, Envelope.TRY_SPAWN, Envelope.FIND_OR_SPAWN -> MessageKind.SPAWNING;
            case Envelope.QUESTION -> MessageKind.QUESTION;
            case Envelope.COLLECT -> MessageKind.COLLECT;
            case Envelope.ANSWER -> answersUser(block, offset) ? MessageKind.ANSWER : null;
            default -> null;
        };
    }

    /** Other outcomes are the engine's, and need not have the tag of a question. */
    private static boolean answersUser(Block block, int offset) {
        byte outcome = block.getByte(offset + Envelope.size(Envelope.ANSWER));
        return outcome == Envelope.ANSWERED || outcome == Envelope.REFUSED;
    }
}
