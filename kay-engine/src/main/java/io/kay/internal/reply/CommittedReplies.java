package io.kay.internal.reply;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.kay.internal.commit.CommitPart;
import io.kay.internal.commit.Edits;
import io.kay.internal.commit.Section;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Routing;

/**
 * What commits contain of the replies that one partition waits for. Each is a queue with the message of its
 * {@code orElseSend}, or with a single byte if that message is unknown. Owner only, or at a cut.
 */
public final class CommittedReplies {

    private static final byte[] NO_MESSAGE = new byte[1];
    /** The number of no reply. */
    private static final long NONE = 0;

    private final Routing routing;
    private final Set<PendingReply<?>> begun = new LinkedHashSet<>();
    private final Map<PendingReply<?>, Long> committed = new LinkedHashMap<>();
    private final List<Long> ended = new ArrayList<>();
    private long numbers = NONE;

    /** Begins with replies that the base of a snapshot gets. */
    CommittedReplies(Routing routing, Stream<? extends PendingReply<?>> pending) {
        this.routing = routing;
        pending.forEach(reply -> committed.put(reply, ++numbers));
    }

    void begun(PendingReply<?> reply) {
        begun.add(reply);
    }

    void ended(PendingReply<?> reply) {
        if (!begun.remove(reply)) {
            ended.add(Objects.requireNonNull(committed.remove(reply)));
        }
    }

    /** Writes the changes since the last cut. */
    public void commit(Edits edits) {
        ended.forEach(edits::clear);
        ended.clear();
        for (Iterator<PendingReply<?>> each = begun.iterator(); each.hasNext();) {
            PendingReply<?> reply = each.next();
            committed.put(reply, ++numbers);
            each.remove(); // clear() would take as long as the set was ever large
            edits.append(numbers, letter(reply.unanswered()));
        }
    }

    /** All replies, in a section that is never empty: a reader tells by the number of sections whether any changed. */
    public CommitPart.Base base(int key) {
        Map<Long, PendingReply.Unanswered> all = new LinkedHashMap<>();
        committed.forEach((reply, number) -> all.put(number, reply.unanswered()));
        return out -> {
            Edits edits = new Edits(out, Section.REPLIES, key);
            edits.clear(NONE);
            all.forEach((number, reply) -> edits.append(number, letter(reply)));
        };
    }

    /** Whether the bytes of a queue are a message with its envelope. */
    public static boolean isMessage(byte[] queue) {
        return queue.length > NO_MESSAGE.length;
    }

    private byte[] letter(PendingReply.Unanswered reply) {
        Object message = reply.fixed();
        if (message == null) {
            return NO_MESSAGE;
        }
        try {
            return reply.letter(encode(message), routing.registry());
        } catch (RuntimeException e) { // it could not be sent either, and must not stop all commits
            UserCode.report("The message for " + reply.what() + " given to orElseSend", message, e);
            return NO_MESSAGE;
        }
    }

    private EncodedMessage encode(Object message) {
        MessageType type = routing.registry().messages().of(message);
        try {
            return EncodedMessage.of(routing.blocks(), type, message);
        } catch (OutOfMemoryError _) { // not at once on the heap: codecs that see both kinds of blocks get slower
            byte[] bytes = new byte[type.bound(message)];
            int length = type.untyped().write(message, EncodedMessage.open(bytes), 0);
            return EncodedMessage.checked(type, Arrays.copyOf(bytes, length));
        }
    }
}
