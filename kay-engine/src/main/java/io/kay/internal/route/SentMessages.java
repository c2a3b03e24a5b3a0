package io.kay.internal.route;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.Origin;
import io.kay.internal.sample.Second;
import io.kay.message.Block;
import io.kay.message.MessageKind;

/** What one call of a watched instance has sent. Its worker fills it, and then hands it to the watch. */
public final class SentMessages {

    private static final int KEPT = 32;

    private final List<Sent> first = new ArrayList<>();
    private long count;

    /** One message, and the recipient in its envelope. */
    public record Sent(Second.Edge edge, long recipient, MessageSample message) {}

    void add(Second.Edge edge, MessageType type, Block block, int offset) {
        if (count++ < KEPT) {
            first.add(new Sent(edge, Envelope.recipient(block, offset), MessageSample.at(type, block, offset)));
        }
    }

    /** Adds what a callee has written down. Commands for timers, and births that come with a message, are left out. */
    public void addLetters(Collection<byte[]> letters, int senderType, Registry registry) {
        List<Block> blocks = letters.stream().map(EncodedMessage::open).toList();
        for (int i = 0; i < blocks.size(); i++) {
            if (i + 1 == blocks.size() || !isFollower(blocks.get(i + 1))) {
                addLetter(blocks.get(i), senderType, registry);
            }
        }
    }

    private static boolean isFollower(Block letter) {
        return BirthPair.isFollower(Envelope.kind(letter, 0), Envelope.recipient(letter, 0));
    }

    private void addLetter(Block block, int senderType, Registry registry) {
        MessageKind kind = FlowTap.kind(block, 0);
        if (kind != null) {
            long to = Envelope.recipient(block, 0);
            short tag = Envelope.tag(block, 0);
            int place = kind == MessageKind.BROADCAST || registry.isHere(to) ? Origin.ofType(Id.type(to))
                    : Origin.ofDomain(Id.domain(to));
            add(new Second.Edge(Origin.ofType(senderType), place, Id.type(to), kind, tag), registry.messages().of(tag),
                    block, 0);
        }
    }

    public List<Sent> first() {
        return first;
    }

    public long count() {
        return count;
    }

    /** The size of the kept payloads. */
    public long bytes() {
        return first.stream().mapToLong(sent -> sent.message().bytes()).sum();
    }
}
