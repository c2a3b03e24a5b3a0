package io.kay.internal.turn.run;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Ticks;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;
import io.kay.message.Moment;

/**
 * The UUIDs that the handlers of one partition draw. Owner only.
 *
 * <p>In a replay, a UUID is a hash of what a replay shares with the run: the cause, the instance, the message, and how
 * many were drawn with these before. The message is part of it because a race may end otherwise in the replay, and the UUID
 * of one order must not go to another. Where that count is not known, and outside a replay, the UUID is random. So
 * in doubt
 * a replay gets another one, and never one that was given for something else.
 */
public final class Uuids {

    private static final int NO_MESSAGE = -1;

    private final TurnState turn;
    private final MessageLoop loop;
    private final Registry registry;
    private final Ticks ticks;
    private final TimeSource time;
    /** Differs for each start of a simulated system with commits, and for each of its domains. */
    private final long start;
    private final DrawCounts counts = new DrawCounts();
    private long simulated;
    private @Nullable MessageDigest sha;

    /** The hash of the running message and which one that is: a large one may draw a UUID for each of its items. */
    private byte[] message = new byte[0];
    private int hashedOffset = NO_MESSAGE;
    private long hashedCalls;

    Uuids(TurnState turn, MessageLoop loop, PartitionServices services) {
        this.turn = turn;
        this.loop = loop;
        this.registry = services.routing().registry();
        this.ticks = services.timers().ticks();
        this.time = services.time();
        this.start = services.firstAsk();
    }

    /** The system resumes from a cut. No snapshot has the counts of the causes before it. Before the first turn. */
    public void resume(Moment cut) {
        counts.forgetUpTo(cut);
    }

    /** A new one for the running handler. */
    public UUID next() {
        if (ticks.isRecorded()) {
            Moment cause = turn.cause().moment();
            byte[] call = hash(message(), turn.identity());
            long count = counts.next(cause, ByteBuffer.wrap(call).getLong());
            if (count != DrawCounts.UNKNOWN) {
                return uuid(hash(call, cause.now(), cause.uptime(), count));
            }
        }
        // A test must come to the same UUIDs each time that it runs with a seed.
        return time.isVirtual() ? uuid(hash(new byte[0], start, turn.mailbox().index(), simulated++))
                : UUID.randomUUID();
    }

    /** The bytes of the running message. A broadcast or an alarm has none, as it may outlast its block. */
    private byte[] message() {
        Block block = loop.runningBlock();
        int offset = block == null ? NO_MESSAGE : loop.runningOffset(block);
        if (block == null || offset == NO_MESSAGE) {
            return new byte[0];
        }
        long calls = turn.counters().handled + turn.counters().panics;
        if (offset != hashedOffset || calls != hashedCalls) {
            hashedOffset = offset;
            hashedCalls = calls;
            message = hashOfMessage(block, offset);
        }
        return message;
    }

    /** Leaves out the envelope and the key behind the payload, which a replay writes otherwise. */
    private byte[] hashOfMessage(Block block, int offset) {
        MessageCodec<?> codec = registry.messages().of(Envelope.tag(block, offset)).codec();
        int from = offset + Envelope.size(Envelope.kind(block, offset));
        int to = offset + Envelope.length(block, offset);
        try {
            to = codec.check(block, from, to);
        } catch (MalformedMessageException _) {
            // Nested deeper than another process may send it. More bytes only make a replay differ.
        }
        byte[] payload = new byte[to - from];
        block.copyTo(from, payload, 0, payload.length);
        return hash(payload, codec.nameHash());
    }

    /** Hashes bytes and numbers together with the domain and the actor type. */
    private byte[] hash(byte[] bytes, long... numbers) {
        ByteBuffer head = ByteBuffer.allocate(Long.BYTES * (numbers.length + 3));
        head.putLong(registry.domain()).putLong(numbers.length).putLong(bytes.length).asLongBuffer().put(numbers);
        MessageDigest digest = sha();
        digest.update(head.array());
        digest.update(bytes);
        return digest.digest(turn.type().name().getBytes(StandardCharsets.UTF_8));
    }

    private MessageDigest sha() {
        if (sha == null) {
            try {
                sha = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("Every JDK has SHA-256", e);
            }
        }
        return sha;
    }

    /** Makes a UUID of a hash, with the version and the variant of a random one. */
    private static UUID uuid(byte[] hash) {
        ByteBuffer bits = ByteBuffer.wrap(hash);
        return new UUID((bits.getLong() & ~0xF000L) | 0x4000L, (bits.getLong() >>> 2) | Long.MIN_VALUE);
    }
}
