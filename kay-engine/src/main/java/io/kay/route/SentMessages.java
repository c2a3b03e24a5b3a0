package io.kay.route;

import java.util.ArrayList;
import java.util.List;

import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.message.MessageType;
import io.kay.sample.Second;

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
