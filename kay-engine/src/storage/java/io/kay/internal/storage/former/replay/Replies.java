package io.kay.internal.storage.former.replay;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.internal.reply.PendingReply;
import io.kay.internal.reply.ReplyLog;
import io.kay.internal.route.Outbox;
import io.kay.internal.storage.former.replay.Event.Replied;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Moment;

/**
 * Replays the replies that depend on how long something took: results of offloaded work, and timeouts. It holds each
 * back until the replay reaches its record. So offloaded work overlaps as it did in the run.
 */
final class Replies {

    /** The timeouts that the replay has yet to ask for, with their number. Under this object's lock, as are the next. */
    private final Map<Replied, Integer> timeouts = new HashMap<>();
    /** The replies that replayed handlers wait for, oldest first. */
    private final SequencedSet<Pending> open = new LinkedHashSet<>();
    /** The same, by {@link Call#anyCause} and by {@link Call#anyInstance}. */
    private final Map<Call, SequencedSet<Pending>> alike = new HashMap<>();
    /** Volatile: written under the lock, read by the workers without it. */
    private volatile boolean replaying = true;

    OfPartition of(Partition partition) {
        return new OfPartition(partition);
    }

    /** The replies of one partition. Owner only. */
    final class OfPartition implements ReplyLog<PendingReply<?>> {

        private final Partition partition;
        private @Nullable Call last;
        private int ordinal;
        private @Nullable Replied completing;

        private OfPartition(Partition partition) {
            this.partition = partition;
        }

        @Override
        public Awaited expect(PendingReply<?> reply) {
            Call call = Call.of(partition.turn(), reply.asker(), reply.subject());
            ordinal = call.equals(last) ? ordinal + 1 : 0;
            last = call;
            Pending pending = new Pending(this, reply, new Replied(call, ordinal, !reply.isOffloaded()));
            if (replaying) {
                add(pending);
            }
            return pending;
        }

        /** The reply whose function is running, null if none is. */
        @Nullable
        Replied completing() {
            return completing;
        }
    }

    /** Notes a record that the replay will reach. */
    synchronized void foresee(Replied event) {
        if (event.timedOut()) {
            timeouts.merge(event, 1, Integer::sum);
        }
    }

    private synchronized void add(Pending pending) {
        if (replaying) {
            pending.held = true;
            pending.timesOut = timeouts.containsKey(pending.event);
            timeouts.computeIfPresent(pending.event, (_, left) -> left == 1 ? null : left - 1);
            open.add(pending);
            for (Call kind : pending.kinds()) {
                alike.computeIfAbsent(kind, _ -> new LinkedHashSet<>()).add(pending);
            }
        }
    }

    private synchronized void remove(Pending pending) {
        open.remove(pending);
        for (Call kind : pending.kinds()) {
            alike.computeIfPresent(kind, (_, all) -> all.remove(pending) && all.isEmpty() ? null : all);
        }
    }

    /**
     * Takes the reply that a record means; null if there is none, as it was asked for before the snapshot. In a race
     * the run may have seen a later cause, and an instance without a key may have had another id.
     */
    synchronized @Nullable Pending take(Replied event) {
        Call call = event.call();
        Pending found = null;
        for (Pending pending : alike.getOrDefault(call.anyCause(), new LinkedHashSet<>())) {
            if (pending.event.equals(event)) {
                found = pending;
                break;
            }
            if (found == null && pending.isAwaited() && !pending.event.call().cause().isAfter(call.cause())) {
                found = pending;
            }
        }
        if (found == null) {
            found = alike.getOrDefault(call.anyInstance(), new LinkedHashSet<>())
                    .stream()
                    .filter(other -> other.isAwaited() && other.partition.type().keyFormat() == null)
                    .findFirst()
                    .orElse(null);
        }
        if (found != null) {
            remove(found);
        }
        return found;
    }

    /** Takes the offloaded work whose result a handler waits for. */
    synchronized List<Pending> takeOffloaded() {
        List<Pending> taken = open.stream().filter(each -> !each.event.timedOut() && each.isAwaited()).toList();
        taken.forEach(this::remove);
        return taken;
    }

    /** Ends the replay. What had not come before the crash takes effect now. Returns whether there is any. */
    boolean finish() {
        List<Pending> left;
        synchronized (this) {
            replaying = false;
            left = List.copyOf(open);
            left.forEach(this::remove);
            timeouts.clear();
        }
        left.forEach(pending -> Pace.inTurn(pending.partition, pending::release));
        return !left.isEmpty();
    }

    /** One reply. The owner of its partition only, unless a method says otherwise. */
    final class Pending implements ReplyLog.Awaited {
        private final OfPartition owner;
        private final Partition partition;
        private final PendingReply<?> reply;
        /** Its record, if it gets one. */
        private final Replied event;
        private boolean held;
        /** Whether it timed out in the run, so that an answer does not count. */
        private boolean timesOut;
        private boolean completed;
        /** The moment of its record, once the replay has reached that. */
        private @Nullable Moment recorded;
        private @Nullable Object value;
        private @Nullable Throwable failure;
        /** Volatile: written by the owner, awaited by the thread that replays. */
        private volatile boolean arrived;

        private Pending(OfPartition owner, PendingReply<?> reply, Replied event) {
            this.owner = owner;
            this.partition = owner.partition;
            this.reply = reply;
            this.event = event;
        }

        private List<Call> kinds() {
            return List.of(event.call().anyCause(), event.call().anyInstance());
        }

        /** The thread that replays may call this too, between two stages. */
        private boolean isAwaited() {
            return reply.sendsOnValue() || reply.sendsOnFailure();
        }

        /** Whether it has come, or a partition that is paused keeps it from coming. Any thread. */
        boolean isReady() {
            return arrived || event.timedOut() || partition.mailbox().isPaused();
        }

        @Override
        public void arrived(@Nullable Object result, @Nullable Throwable reason) {
            value = result;
            failure = reason;
            arrived = true;
            if (recorded != null) {
                complete(recorded);
            } else if (!held) {
                release();
            } else if (!timesOut && !needsRecord()) {
                remove(this);
                release();
            }
        }

        private boolean needsRecord() {
            if (event.timedOut()) {
                return failure instanceof AskTimeoutException && isAwaited();
            }
            return failure == null ? reply.sendsOnValue() : reply.sendsOnFailure();
        }

        private void release() {
            held = false;
            if (arrived && !completed) {
                complete(partition.turn().cause().moment());
            }
        }

        /** The replay has reached its record. Any thread. */
        void replay(Moment moment) {
            Pace.inTurn(partition, () -> {
                recorded = moment;
                if (event.timedOut()) {
                    partition.replies().cancel(reply);
                    arrived(null, new AskTimeoutException(reply.what() + " timed out before the restart"));
                } else if (arrived) {
                    complete(moment);
                }
            });
        }

        /** Completes the reply. Its messages get the moment, while those in the inbox keep their own. */
        private void complete(Moment moment) {
            if (!completed) {
                completed = true;
                Outbox outbox = partition.turn().runner().outbox();
                outbox.moment(moment);
                owner.completing = event;
                partition.replies().complete(reply, value, failure);
                owner.completing = null;
                outbox.moment(partition.turn().cause().moment());
            }
        }
    }
}
