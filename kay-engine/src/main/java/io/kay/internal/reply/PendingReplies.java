package io.kay.internal.reply;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Operation;
import io.kay.internal.route.PayloadConverter;
import io.kay.internal.route.Routing;
import io.kay.internal.route.TurnTrace;
import io.kay.message.Block;
import io.kay.route.ContextPropagator.Scope;

/**
 * The replies that the instances of one partition wait for. A reply to an ask sits in a slot, and its number contains
 * the slot, so an answer finds its reply without a search. Owner only, unless a method says otherwise.
 */
public final class PendingReplies {

    private static final int FEW = 64;
    /** The lower bits of a reply's number are its slot. The others distinguish it from earlier replies in that slot. */
    private static final int SLOT_BITS = 28;
    /** A reply with its slot and the two functions of its handler. */
    private static final int REPLY_BYTES = 192;

    final SearchPace searchPace = new SearchPace();

    private final Asker partition;
    private final Mailbox mailbox;
    private final PayloadConverter refusals;
    private final Diagnosis.Source diagnoses;
    private final @Nullable TurnTrace trace;
    private final ArrayList<@Nullable PendingReply<Object>> asked = new ArrayList<>(FEW);
    /** By slot. Kept apart from the replies, as the search for expired ones reads them all. */
    private long[] deadlines = new long[FEW];
    /** Stack of free slots. */
    private int[] free = new int[FEW];
    private int freed;
    /** Stack of a few completed replies for reuse. Beyond that, new ones are faster: they are adjacent in memory. */
    private final ArrayDeque<PendingReply<Object>> spare = new ArrayDeque<>(FEW);
    private long sequence;
    /** Slots in use, set by the owner for the search for expired asks. Opaque, as that search repeats anyway. */
    private final AtomicInteger count = new AtomicInteger();
    /** Replies completed by an operation: collected answers, offloaded work, refused asks. */
    private final Map<Long, PendingReply<Object>> delivered = new HashMap<>();
    private long numbers;
    /** The replies that the inbox is charged with. */
    private int charged;
    private @Nullable ReplyLog<PendingReply<?>> log;
    /** Null unless the type expires. */
    private @Nullable AwaitedReplies byAsker;
    /** Null without commits. */
    private @Nullable CommittedReplies commits;

    /**
     * The replies of one start of a system.
     *
     * @param start where the numbers of its questions begin
     * @param trace null unless contexts travel with messages
     */
    public PendingReplies(Asker partition, Mailbox mailbox, Diagnosis.Source diagnoses, long start,
            @Nullable TurnTrace trace, PayloadConverter refusals) {
        this.refusals = refusals;
        this.trace = trace;
        this.sequence = start;
        this.partition = partition;
        this.mailbox = mailbox;
        this.diagnoses = diagnoses;
    }

    /** The mailbox of the partition. Any thread. */
    public Mailbox mailbox() {
        return mailbox;
    }

    /** A reply that {@link #expect} gets. */
    public PendingReply<Object> unnumbered() {
        return new PendingReply<>(partition, log, byAsker);
    }

    /** A reply with a new unique number. */
    public PendingReply<Object> add(long deadline) {
        int slot = freed > 0 ? free[--freed] : grown();
        PendingReply<Object> reply = unused();
        begun(reply);
        asked.set(slot, reply);
        deadlines[slot] = deadline;
        reply.number(++sequence << SLOT_BITS | slot);
        count.setOpaque(asked.size() - freed);
        return reply;
    }

    private PendingReply<Object> unused() {
        PendingReply<Object> reply = spare.pollLast();
        return reply == null ? unnumbered() : reply;
    }

    /** A new slot. */
    private int grown() {
        int slot = asked.size();
        asked.add(null);
        if (slot == free.length) {
            deadlines = Arrays.copyOf(deadlines, 2 * slot);
            free = Arrays.copyOf(free, 2 * slot);
        }
        return slot;
    }

    private static int slot(long number) {
        return (int) number & (1 << SLOT_BITS) - 1;
    }

    private @Nullable PendingReply<Object> waiting(long number) {
        PendingReply<Object> reply = slot(number) < asked.size() ? asked.get(slot(number)) : null;
        return reply != null && reply.number() == number ? reply : null;
    }

    /** The reply with this number, null if it is too late. Process it before the next {@link #add}. */
    private @Nullable PendingReply<Object> take(long number) {
        PendingReply<Object> reply = waiting(number);
        if (reply == null) {
            return null;
        }
        int slot = slot(number);
        ended(reply);
        asked.set(slot, null);
        free[freed++] = slot;
        if (spare.size() < FEW && reply.awaited() == null) { // a log may hold it back
            spare.addLast(reply);
        }
        count.setOpaque(asked.size() - freed);
        if (freed == asked.size() && freed > FEW) {
            forget();
        }
        return reply;
    }

    /** All replies have come: shrinks the arrays to their initial size. */
    private void forget() {
        asked.clear();
        asked.trimToSize();
        deadlines = new long[FEW];
        free = new int[FEW];
        freed = 0;
    }

    /** Creates the delivery for a value or failure of work done elsewhere. */
    public Delivery expect(PendingReply<Object> reply) {
        long number = ++numbers;
        begun(reply);
        reply.delivery = number;
        delivered.put(number, reply);
        return new Delivery(this, number);
    }

    /** All pending replies. Under a cut. */
    public List<PendingReply.Unanswered> unanswered() {
        return all().map(PendingReply::unanswered).toList();
    }

    private Stream<PendingReply<Object>> all() {
        return Stream.concat(delivered.values().stream(), asked.stream().filter(Objects::nonNull));
    }

    /** Tracks from this cut on which replies begin and end. */
    public CommittedReplies track(Routing routing) {
        commits = new CommittedReplies(routing, all());
        return commits;
    }

    private void begun(PendingReply<?> reply) {
        if (trace != null) {
            reply.trace = trace.current();
        }
        if (commits != null) {
            commits.begun(reply);
        }
    }

    private void ended(PendingReply<?> reply) {
        if (commits != null) {
            commits.ended(reply);
        }
    }

    /** Charges the inbox with the replies that wait, so that outside senders wait while they fill the heap. */
    public void endTurn() {
        int waiting = asked.size() - freed + delivered.size();
        if (waiting / FEW != charged / FEW) { // the senders' caches keep the count of the inbox meanwhile
            mailbox.user().chargeHeap((long) (waiting / FEW - charged / FEW) * FEW * REPLY_BYTES);
            charged = waiting;
        }
    }

    /** Whether no asks are pending. Any thread. */
    boolean isEmpty() {
        return count.getOpaque() == 0;
    }

    /** Handles an answer in a block. */
    public void answered(Block block, int offset) {
        PendingReply<Object> reply = take(Envelope.recipient(block, offset));
        if (reply == null) {
            return;
        }
        int payload = offset + Envelope.size(Envelope.ANSWER);
        if (block.getByte(payload) == Envelope.ANSWERED) {
            MessageType question = partition.messages().of(Envelope.tag(block, offset));
            UserCode.Outcome<?> answer = UserCode.call(() -> question.question().readAnswer(block, payload + 1));
            if (answer.failure() == null) {
                succeed(reply, answer.value());
            } else {
                fail(reply, answer.failure());
            }
        } else {
            fail(reply, NoAnswer.reason(reply.question(), reply.askedOf(), block, offset, refusals));
        }
    }

    /** Has the outcomes of later replies pass a log; null for none. */
    public void logBy(@Nullable ReplyLog<PendingReply<?>> journal) {
        log = journal;
    }

    /** Has all replies listed by the instance that waits. Before the first turn. */
    public void listIn(AwaitedReplies awaited) {
        byAsker = awaited;
    }

    /** Stops waiting for the answer to a numbered reply. */
    public void cancel(PendingReply<?> reply) {
        var _ = take(reply.number());
    }

    /** The call that asked is held back. Until {@link #show}, its reply neither fails nor is stored. */
    public void hide(PendingReply<?> reply) {
        if (reply.number() != 0) {
            asked.set(slot(reply.number()), null);
        } else {
            delivered.remove(reply.delivery);
        }
        ended(reply);
    }

    @SuppressWarnings("unchecked") // this class made it
    public void show(PendingReply<?> reply) {
        if (reply.number() != 0) {
            asked.set(slot(reply.number()), (PendingReply<Object>) reply);
        } else {
            delivered.put(reply.delivery, (PendingReply<Object>) reply);
        }
        if (commits != null) {
            commits.begun(reply);
        }
    }

    /** The call that asked is undone: neither message of the reply is sent, also not after a crash. */
    public void abandon(PendingReply<?> reply) {
        reply.forget();
        if (byAsker != null) {
            byAsker.complete(reply);
        }
        if (reply.number() != 0) {
            cancel(reply);
        } else if (delivered.remove(reply.delivery) != null) {
            ended(reply);
        }
    }

    /** The same for the reply with a number, unless it has ended. */
    void abandon(long number) {
        PendingReply<Object> reply = waiting(number);
        if (reply != null) {
            abandon(reply);
        }
    }

    void succeed(PendingReply<Object> reply, @Nullable Object value) {
        arrived(reply, value, null);
    }

    void fail(PendingReply<Object> reply, Throwable reason) {
        arrived(reply, null, reason);
    }

    private void arrived(PendingReply<Object> reply, @Nullable Object value, @Nullable Throwable failure) {
        ReplyLog.Awaited awaited = reply.awaited();
        if (awaited == null) {
            complete(reply, value, failure);
        } else {
            awaited.arrived(value, failure);
        }
    }

    /** Sends the message that the handler defined for a value, or for a failure if there is one. */
    public void complete(PendingReply<?> pending, @Nullable Object value, @Nullable Throwable failure) {
        @SuppressWarnings("unchecked") // this class made it
        PendingReply<Object> reply = (PendingReply<Object>) pending;
        partition.leaveInstance();
        if (byAsker != null) {
            byAsker.complete(reply);
        }
        Scope scope = null;
        if (trace != null) {
            scope = trace.resume(reply.trace);
            reply.trace = null;
        }
        try {
            if (failure == null) {
                reply.succeed(value, partition.world());
            } else {
                reply.fail(failure, partition.world());
            }
        } catch (Throwable thrown) { // any of them: JVM errors are panics too
            partition.orElseSendThrew(thrown, reply.asker(), "reply to " + reply.what());
        } finally {
            if (scope != null) {
                scope.close(null);
            }
        }
    }

    /** Fails expired replies. */
    void expire(long now, TimeSource time) {
        Diagnosis diagnosis = diagnoses.begin();
        for (int slot = 0; slot < asked.size(); slot++) {
            PendingReply<Object> reply = asked.get(slot);
            if (reply != null && deadlines[slot] - now <= 0 && time.timesOut()) {
                take(reply.number());
                fail(reply, PendingAsks.timeout(reply.what(), Duration.ofNanos(reply.timeoutNanos()),
                        diagnosis.of(reply.askedOf())));
                if (partition.isPaused()) {
                    return;
                }
            }
        }
    }

    /**
     * Fails replies expected from these recipients.
     *
     * @param alsoEssential whether essential ones too
     */
    void fail(Throwable reason, LongPredicate recipients, boolean alsoEssential) {
        for (int slot = 0; slot < asked.size(); slot++) {
            PendingReply<Object> reply = asked.get(slot);
            if (reply != null && (alsoEssential || !reply.essential()) && recipients.test(reply.askedOf())) {
                take(reply.number());
                fail(reply, reason);
                if (partition.isPaused()) {
                    return;
                }
            }
        }
    }

    /** Tells the partition that one of its asks failed. Any thread. */
    public Operation failure(long number, Throwable reason) {
        return new Failure(this, number, reason);
    }

    private record Failure(PendingReplies replies, long number, Throwable reason) implements Operation {

        @Override
        public void run() {
            PendingReply<Object> reply = replies.take(number);
            if (reply != null) {
                replies.fail(reply, reason);
            }
        }

        @Override
        public void abandon(Throwable stopped) {
            // The asker's partition is gone too.
        }
    }

    /** The number under which a partition waits for work done elsewhere. */
    public record Delivery(PendingReplies replies, long number) {

        public Operation of(@Nullable Object value, @Nullable Throwable failure) {
            return new Outcome(replies, number, value, failure);
        }
    }

    /** Delivers the value or failure of work done elsewhere to a partition. */
    private record Outcome(PendingReplies replies, long number, @Nullable Object value,
            @Nullable Throwable failure) implements Operation {

        @Override
        public void run() {
            PendingReply<Object> reply = Objects.requireNonNull(replies.delivered.remove(number));
            replies.ended(reply);
            if (failure != null) {
                replies.fail(reply, failure);
            } else {
                replies.succeed(reply, value);
            }
        }

        @Override
        public void abandon(Throwable stopped) {
            // The asker's partition is gone too.
        }
    }
}
