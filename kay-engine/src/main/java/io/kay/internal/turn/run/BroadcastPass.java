package io.kay.internal.turn.run;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.KayException;
import io.kay.PanickedException;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.plain.HandlerScan;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.turn.AnswerCopy;
import io.kay.internal.turn.CallContext;
import io.kay.internal.turn.HandlerRun;
import io.kay.internal.turn.Job;
import io.kay.internal.turn.Suspended;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.WaitingRetries;
import io.kay.internal.turn.Way;
import io.kay.message.Block;

/**
 * One broadcast or collect on one partition. It visits every instance alive at its start exactly once, in ascending row
 * order. When an instance dies, the last row moves to its place and is visited there. No instance is born meanwhile,
 * because a birth is a message too.
 *
 * <p>A long pass {@linkplain Passes#givesWay gives way} to other types. Its partition does nothing else until it has gone on.
 *
 * <p>If a panic pauses the type, the pass keeps the ids still to visit. What happens to the rows until it resumes does
 * not matter.
 */
public final class BroadcastPass {

    /** After so many steps that were too short to be timed, it reads the clock all the same. */
    private static final int UNTIMED_STEPS = 64;

    private final Passes passes;
    private final TurnState turn;
    private final int handler;
    private final long number;
    private final EncodedMessage message;
    private final InboxReader from;
    private final @Nullable Answers answers;
    /** The decoded message for all instances; null if not yet read, or if each gets its own because it may change or keep it. */
    private @Nullable Object shared;
    /** The ids to visit instead of all rows. */
    private long @Nullable [] remaining;
    /** Whether another process began it, possibly with another version of the message class. */
    private boolean restored;
    /** Whether it has left its first row. */
    private boolean begun;
    /** For the calls after it has given way; null at other times. */
    private @Nullable CallContext postponed;
    private int untimed;
    /** Where it starts: a row, or an index into the ids. */
    private int next;
    /** How many instances have yet to answer once they are not locked, and whether all others have. */
    private int queued;
    private boolean passed;
    private boolean hasFailed;
    /** The message with an envelope; null until an instance has to wait at its lock. */
    private @Nullable Block letter;

    /** Receives the answers. */
    public interface Answers extends Consumer<@Nullable Object> {

        /** An instance does not answer because a panic has paused it. */
        void leftOut(PanickedException reason);

        /** Whether the answers are no longer wanted. */
        boolean cancelled();

        /** All answers have been delivered. */
        void finished();

        /** No more answers will follow, because a handler refused to answer, failed or panicked. */
        void failed(KayException reason);

        /** No more answers will follow, because the system stopped. */
        void abandon(Throwable reason);
    }

    BroadcastPass(Passes passes, int handler, EncodedMessage message, InboxReader from,
            @Nullable Answers answers) {
        this.passes = passes;
        this.turn = passes.turn();
        this.handler = handler;
        this.number = passes.nextNumber();
        this.message = message;
        this.from = from;
        this.answers = answers;
    }

    /** Whether it handles a broadcast message, not a question. */
    boolean isBroadcast() {
        return answers == null;
    }

    /** A pass that continues where another process, or a cut, left it: at a row, or with the given ids. */
    static BroadcastPass of(BroadcastPassImage image, Passes passes, int handler, InboxReader from) {
        BroadcastPass pass = new BroadcastPass(passes, handler, image.message(), from, null);
        pass.restored = true;
        pass.begun = true;
        pass.remaining = image.ids();
        pass.next = image.row();
        return pass;
    }

    /** Passes of a partition that began earlier have lower numbers. */
    long number() {
        return number;
    }

    /** Where it stands, for a commit. The ids are not copied, and include those of paused instances. */
    BroadcastPassImage position() {
        return new BroadcastPassImage(message, from.essential, next, remaining);
    }

    /** The rest of the pass, for a snapshot. */
    BroadcastPassImage image() {
        InstanceStore store = turn.store();
        if (from.essential || turn.paused().isEmpty()) {
            return remaining == null ? new BroadcastPassImage(message, from.essential, next, null)
                    : new BroadcastPassImage(message, from.essential, 0,
                            Arrays.copyOfRange(remaining, next, remaining.length));
        }
        // Paused instances receive it later, after the messages already deferred for them.
        long[] ids = remaining == null ? idsFrom(store, next) : Arrays.copyOfRange(remaining, next, remaining.length);
        return new BroadcastPassImage(message, false, 0,
                Arrays.stream(ids).filter(id -> turn.paused().reason(id) == null).toArray());
    }

    /** Selects the paused instances that this pass has yet to visit. */
    List<Long> unvisited(Collection<Long> ids) {
        return from.essential ? List.of()
                : ids.stream()
                        .filter(id -> remaining == null
                                ? turn.store().find(id) >= next
                                : Arrays.stream(remaining, next, remaining.length).anyMatch(left -> left == id))
                        .toList();
    }

    EncodedMessage message() {
        return message;
    }

    /** The system stopped before the pass resumed. */
    void abandon(Throwable reason) {
        if (answers != null) {
            answers.abandon(reason);
        }
    }

    /** Abandons the running handler, whose thread never returns. The rest is visited later. */
    void cutShort(@Nullable Throwable panic) {
        InstanceStore store = turn.store();
        if (remaining != null) {
            passes.panics().cutShort(store.find(remaining[next]), message, panic);
            suspend(Arrays.copyOfRange(remaining, next + 1, remaining.length));
        } else if (next < store.count()) {
            int row = next + (int) ((turn.dispatcher().row() - store.offset(next)) / store.layout().step());
            passes.panics().cutShort(row, message, panic);
            suspend(idsFrom(store, row + 1));
        }
    }

    /** Begins, or continues after it was suspended. */
    void run() {
        CallContext context = postponed;
        if (context == null) {
            visit();
        } else {
            postponed = null;
            turn.watermark().raise();
            turn.probe().resume(context);
            visit();
            turn.probe().endReading();
        }
    }

    private void visit() {
        passes.begins(this);
        passes.awaitPrepared(); // a loop would be compiled at once and stay so
        if (shared == null && HandlerScan.whyCopied(turn.type().definition(), handler).isEmpty() && !isRead()) {
            return;
        }
        passed = remaining == null ? rows() : ids(remaining);
        finishIfAnswered();
    }

    private void finishIfAnswered() {
        if (passed && queued == 0 && !hasFailed && answers != null) {
            answers.finished();
        }
    }

    /** Decodes the message for all instances. If a restored one is unreadable, panics and returns false. */
    private boolean isRead() {
        try {
            shared = decoded();
            return true;
        } catch (Throwable unreadable) { // any of them: the record's constructor is user code
            if (answers != null || turn.undoes()) {
                return true; // each instance fails to read it, which tells the asker or parks a copy
            }
            if (!restored) {
                throw unreadable;
            }
            passes.panics()
                    .panic(PanicEvidence.without(unreadable, "the rest of a broadcast of "
                            + message.type().codec().name()));
            return false;
        }
    }

    private Object decoded() {
        return message.decode(passes.blocks());
    }

    private boolean rows() {
        InstanceStore store = turn.store();
        CallBudget budget = passes.budget(handler);
        int row = next;
        long clock = 0; // when the calls began that are not measured yet; 0 if anything else was done since
        int unmeasured = 0; // each death ends a loop, so one measurement may span several
        while (row < store.count()) {
            if (standIfWanted(row)) {
                clock = 0;
            }
            // Not at the first row: the caller has just checked. A pass suspended before it began would also overtake
            // messages waiting for instances that are born before it resumes.
            if (begun ? stop() : isCancelled()) {
                return suspend(idsFrom(store, row));
            }
            begun = true;
            int standing = standing(store, row);
            if (standing == row) {
                hold(store.id(row++));
                continue;
            }
            if (turn.isEnlisted() && queueIfLocked(row)) {
                row++;
                continue;
            }
            int watched = turn.watches().nextRow(row);
            int alone = watched == row ? 1 : watched - row;
            int most = shared == null || isRequest() ? 1 : Math.min(budget.calls(), store.contiguous(row));
            int looped = withoutTransaction(row, besideRetries(row, Math.min(most, Math.min(standing - row, alone))));
            int count = Math.max(1, looped);
            if (clock == 0) {
                clock = budget.isMeasured(count) ? passes.time().nanoTime() : 0;
                unmeasured = 0;
            }
            int handled;
            next = row;
            try {
                count = touch(row, count);
                handled = looped > 0 ? loop(row, count) : call(row, 1, true);
            } catch (Throwable caught) { // any of them: JVM errors are panics too
                clock = 0;
                int failed = count == 1 ? row
                        : row + (int) ((turn.dispatcher().row() - store.offset(row)) / store.layout().step());
                turn.run().keepEarlier(failed - row);
                if (failed(caught, store.id(failed), () -> idsFrom(store, failed + 1))) {
                    return false;
                }
                row = failed + 1;
                if (givesWay(row, 0)) {
                    return false;
                }
                continue;
            }
            unmeasured += Math.min(count, handled + 1);
            long now = clock != 0 && budget.isMeasured(unmeasured) ? passes.time().nanoTime() : 0;
            if (now != 0) {
                budget.took(unmeasured, now - clock);
                clock = now;
                unmeasured = 0;
            }
            row += handled;
            if (handled < count) {
                store.remove(row);
            }
            if (givesWay(row, now)) { // also after the last row, as many short passes may follow each other
                return false;
            }
        }
        return true;
    }

    /** @param clock the time, or 0 if the last step was not timed */
    private boolean givesWay(int at, long clock) {
        if ((clock == 0 && ++untimed % UNTIMED_STEPS != 0)
                || !passes.givesWay(this, clock == 0 ? passes.time().nanoTime() : clock)) {
            return false;
        }
        next = at;
        postponed = turn.probe().postponeAll();
        return true;
    }

    private boolean ids(long[] ids) {
        InstanceStore store = turn.store();
        for (int i = next; i < ids.length; i++) {
            int rest = i + 1;
            var _ = standIfWanted(i);
            if (!from.essential && passes.isBlocked()) { // this happens often, so it copies no ids
                next = i;
                passes.suspend(this);
                return false;
            }
            if (stop()) {
                return suspend(Arrays.copyOfRange(ids, i, ids.length));
            }
            int row = store.find(ids[i]);
            if (row == InstanceStore.NONE) {
                continue;
            }
            if (!from.essential && turn.paused().reason(ids[i]) != null) {
                hold(ids[i]);
                continue;
            }
            next = i;
            if (!queueIfLocked(row) && endsAt(row, () -> Arrays.copyOfRange(ids, rest, ids.length))) {
                return false;
            }
            if (givesWay(rest, passes.budget(handler).isMeasured(1) ? passes.time().nanoTime() : 0)) {
                return false;
            }
        }
        return true;
    }

    /** Calls the handler on one row. Returns whether a failure has ended or suspended the pass. */
    private boolean endsAt(int row, Supplier<long[]> rest) {
        long id = turn.store().id(row);
        try {
            touch(row, 1);
            if (call(row, 1, turn.isEnlisted()) == 0) {
                turn.store().remove(row);
            }
            return false;
        } catch (Throwable caught) { // any of them: JVM errors are panics too
            return failed(caught, id, rest);
        }
    }

    /** Whether each call needs a handle for its answer, or a look at the requests that its instance remembers. */
    private boolean isRequest() {
        return answers == null ? message.type().codec().requestIdName() != null : passes.requests().takes(handler);
    }

    /** How many of some consecutive rows may share a loop. An instance with waiting retries is visited alone. */
    private int besideRetries(int first, int count) {
        WaitingRetries waiting = turn.retries();
        if (waiting == null) {
            return count;
        }
        int free = 0;
        while (free < count && !waiting.concerns(first + free)) {
            free++;
        }
        return Math.max(1, free);
    }

    /** How many of some consecutive rows can be handled without meeting a lock, and most likely without a call. */
    private int withoutTransaction(int first, int count) {
        if (!turn.isEnlisted()) {
            return count;
        }
        return turn.locks().isCalling(handler) ? 0 : turn.locks().unlocked(first, count);
    }

    /** An essential question is tried first, as it may change nothing. */
    private boolean queueIfLocked(int row) {
        if (!turn.isLocked(row) || (answers != null && from.essential && !passes.requests().takes(handler))) {
            return false;
        }
        long id = turn.store().id(row);
        if (answers == null) {
            turn.locks().queue(letterTo(id), 0);
        } else {
            turn.locks().queue(row, new LateInstance(id));
        }
        return true;
    }

    /** The letter is valid until the next one is made. A lock copies it. */
    private Block letterTo(long id) {
        if (letter == null) {
            letter = EncodedMessage.open(message.letter(Envelope.MESSAGE, id));
        }
        Envelope.write(letter, 0, letter.capacity(), message.type().tag(), Envelope.MESSAGE, id, 0, 0);
        return letter;
    }

    /** One instance of a collect that was locked, or whose handler calls. */
    private final class LateInstance implements Job {

        private final long id;
        private final CallContext context = turn.probe().postpone();

        LateInstance(long id) {
            this.id = id;
            queued++;
        }

        @Override
        public void run() {
            int row = turn.store().find(id);
            if (row == InstanceStore.NONE || isCancelled()) {
                return;
            }
            if (!from.essential && turn.paused().reason(id) != null) {
                hold(id);
            } else {
                turn.probe().resume(context);
                var _ = endsAt(row, () -> new long[0]);
                turn.probe().endReading();
            }
        }

        @Override
        public CallContext context() {
            return context;
        }

        @Override
        public void end() {
            context.end(null);
            queued--;
            finishIfAnswered();
        }

        @Override
        public void abandon(Throwable reason) {
            BroadcastPass.this.abandon(reason);
        }
    }

    /** Lets a snapshot happen before all instances have been visited. Returns whether anything was done. */
    private boolean standIfWanted(int at) {
        passes.yieldIfOverflowing();
        boolean copied = turn.mailbox().tasks().runCopy();
        if (turn.runner().safepoint().isWanted()) {
            next = at;
            passes.standIfWanted(this);
            return true;
        }
        return copied;
    }

    /** Announces the handler's writes to contiguous rows. Returns how many of them it may be called on. */
    private int touch(int first, int count) {
        return turn.type().definition().readsOnly(handler) ? count : turn.store().touchOnly(first, count);
    }

    private int loop(int first, int count) {
        if (!turn.isEnlisted()) {
            return call(first, count, false);
        }
        turn.hooks().beginLoop(handler);
        try {
            return call(first, count, false);
        } finally {
            turn.hooks().endLoop();
        }
    }

    /** @param mayWait whether the one row may be locked, or its handler is expected to call */
    private int call(int first, int count, boolean mayWait) {
        MemorySegment chunk = turn.store().chunk(first);
        long row = turn.store().offset(first);
        turn.time().expire();
        turn.alarms().updateIndex();
        Dispatcher dispatcher = turn.dispatcher();
        Object handled = shared;
        if (handled == null || turn.type().withdraws()) {
            dispatcher.at(chunk, row); // if the next steps throw, a rollback must not undo what the previous call wrote
        }
        HandlerRun run = turn.run();
        run.begin(isBroadcast() ? Way.BROADCAST : Way.COLLECT, first, message);
        if (handled == null) {
            handled = decoded();
        }
        int living = count;
        boolean request = isRequest();
        if (answers == null && request) {
            living = passes.requests().handleSent(first, message.type(), handled) == Fate.DIE ? 0 : 1;
        } else if (answers == null) {
            living = dispatcher.broadcast(handler, handled, chunk, row, count, turn.world());
            run.returned(first + Math.min(living, count - 1), living < count);
        } else if (request || mayWait) {
            dispatcher.at(chunk, row);
            taken(answers).accept(passes.requests().collect(first, message.type(), handled));
        } else {
            dispatcher.collect(handler, handled, chunk, row, count, turn.world(), taken(answers));
            run.answers();
        }
        int earlier = Math.min(living, count - 1);
        run.keepEarlier(earlier);
        turn.overtakeRetries(first + earlier, handler);
        run.keep(first + earlier, living < count);
        return living;
    }

    /** Passes on answers as they would arrive in another turn. */
    private Consumer<@Nullable Object> taken(Answers taker) {
        if (turn.undoes()) { // a null answer must fail its own call, not the collector
            return answer -> {
                if (turn.isSuspended()) { // the handler has caught the signal
                    throw Suspended.SIGNAL;
                }
                taker.accept(AnswerCopy.of(passes.blocks(), message.type(),
                        answer == null ? io.kay.internal.turn.Answers.present(null, turn.type(),
                                message.type()) : answer));
            };
        }
        if (!message.type().question().isAnswerMutable()) {
            return taker;
        }
        return answer -> taker.accept(answer == null ? null
                : AnswerCopy.of(passes.blocks(), message.type(), answer));
    }

    private boolean stop() {
        return (!from.essential && (turn.isPaused() || passes.isBlocked())) || isCancelled();
    }

    private boolean isCancelled() {
        return answers != null && (hasFailed || answers.cancelled());
    }

    /** The first row at or after the given one whose instance is paused. */
    private int standing(InstanceStore store, int row) {
        return from.essential || turn.paused().isEmpty() ? Integer.MAX_VALUE
                : turn.paused().nextRow(store, row);
    }

    /** A broadcast to a paused instance is deferred; a question to all skips the instance and reports that. */
    private void hold(long id) {
        PanickedException reason = turn.paused().reason(id);
        if (answers == null) {
            turn.deferred().add(id, message);
        } else if (reason != null) {
            answers.leftOut(reason);
        }
    }

    /** Handles what a handler threw. Returns whether the pass ends or waits because of it. */
    private boolean failed(Throwable caught, long id, Supplier<long[]> rest) {
        Throwable thrown = turn.run().causeOf(caught);
        turn.run().threw(thrown, id, () -> message);
        if (thrown instanceof Suspended) {
            if (answers == null) {
                turn.locks().suspend(id, letterTo(id), 0);
            } else {
                turn.locks().suspend(id, () -> new LateInstance(id));
            }
            return false;
        }
        if (answers != null) {
            hasFailed = true;
            answers.failed(passes.failures().askedOfMany(thrown, id, message));
            return true;
        }
        passes.failures().broadcast(thrown, id, message);
        return !from.essential && turn.isPaused() && !suspend(rest.get());
    }

    /** Suspends the pass until the rest can be visited, unless nothing is left to do. Always false. */
    private boolean suspend(long[] rest) {
        remaining = rest;
        next = 0;
        boolean wanted = answers == null ? rest.length > 0 : !isCancelled();
        if (wanted) {
            passes.suspend(this);
        }
        return false;
    }

    private static long[] idsFrom(InstanceStore store, int row) {
        long[] ids = new long[store.count() - row];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = store.id(row + i);
        }
        return ids;
    }
}
