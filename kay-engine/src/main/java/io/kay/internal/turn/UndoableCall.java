package io.kay.internal.turn;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.message.Envelope;
import io.kay.internal.reply.OpenQuestions;
import io.kay.internal.reply.PendingReplies;
import io.kay.internal.reply.PendingReply;
import io.kay.internal.route.HeldMessages;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.OutboxSavepoint;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Routing;
import io.kay.internal.route.RunningCalls;
import io.kay.message.Block;

/**
 * The effects of the handler call that a worker runs, unless a journal is replayed. Messages stay in the outbox, which
 * can truncate them. Any other effect either waits for the success of the call, or leaves an action that withdraws it.
 *
 * <p>A call is open from {@link #begin} to {@link #end} or {@link #undoKeeping}. It does not end when its handler returns, as its
 * answer may still fail. No call is open at a cut or at the end of a turn.
 *
 * <p>Generated loops run many calls without telling where one ends. So each effect first {@linkplain #follow follows} the
 * dispatcher: if that has moved on, the call before has succeeded. The worker's thread only.
 */
public final class UndoableCall implements RunningCalls.Call {

    private static final long NOWHERE = Long.MIN_VALUE;

    private final Outbox outbox;
    private final Routing routing;
    private final Publisher publisher;
    private final ArrayDeque<Runnable> onSuccess = new ArrayDeque<>();
    private final ArrayDeque<Runnable> onFailure = new ArrayDeque<>();
    private final List<Pause> pauses = new ArrayList<>(0);
    private final OpenQuestions questions = new OpenQuestions();
    /** What is to happen before the effects of the next call that succeeds. */
    private @Nullable Held earlier;
    /** Whether there is an action or a pause. */
    private boolean hasActions;
    private boolean open;
    /** The thread of the last call. Only that thread writes it, so no other one ever reads itself here. */
    private @Nullable Thread thread;
    private @Nullable Dispatcher handlers;
    /** Whether the calls of the loop differ by their rows, or else by their messages. */
    private boolean byRow;
    private long position;
    private @Nullable Throwable lost;
    /** The position of the last call with a {@linkplain #hasLastingEffect lasting effect}, and whom its failure concerns. */
    private long lastingAt = NOWHERE;
    private @Nullable Runnable lasting;

    private record Pause(Runnable begin, Runnable end) {}

    /** Effects that are neither kept nor undone yet. They may go on in a later turn, and on another worker. */
    public static final class Held {

        private final HeldMessages messages;
        private final ArrayDeque<Runnable> onSuccess;
        private final ArrayDeque<Runnable> onFailure;
        private final ArrayDeque<Pause> pauses;

        private Held(UndoableCall call) {
            onSuccess = call.onSuccess.clone();
            onFailure = call.onFailure.clone();
            pauses = new ArrayDeque<>(call.pauses);
            messages = new HeldMessages(call.outbox);
        }
    }

    /** An action that only tells an observer of a failure, and so is no sign of an effect. */
    public interface Report extends Runnable {}

    /** Takes a block to its inbox. */
    interface Publisher {

        void publishHeld(int lane, Block block);
    }

    UndoableCall(Outbox outbox, Routing routing, Publisher publisher) {
        this.outbox = outbox;
        this.routing = routing;
        this.publisher = publisher;
    }

    /**
     * A call follows, or a loop of them.
     *
     * @param onRows whether they handle one message on many rows
     */
    @SuppressWarnings("ReferenceEquality") // storing a reference costs the barriers of the garbage collector
    void begin(Dispatcher dispatcher, boolean onRows) {
        end();
        if (handlers != dispatcher) {
            handlers = dispatcher;
        }
        if (thread != Thread.currentThread()) {
            if (thread == null) {
                routing.registry().calls().add(this);
            }
            thread = Thread.currentThread();
        }
        byRow = onRows;
        position = position();
        lastingAt = NOWHERE;
        outbox.beginSavepoint();
        open = true;
    }

    @SuppressWarnings("NullAway") // begin has set the dispatcher
    private long position() {
        return byRow ? handlers.row() : handlers.reached();
    }

    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isOnThisThread() {
        return thread == Thread.currentThread() && open;
    }

    /** Precedes each effect while a call is open: if a later call runs by now, keeps what was done so far. */
    public void follow() {
        long now = position();
        if (now != position) {
            if (hasActions || outbox.isHolding()) {
                endEarlier();
            }
            questions.keep();
            outbox.nextSavepoint();
            position = now;
        }
    }

    private void endEarlier() {
        try {
            end();
        } finally {
            open = true;
        }
        outbox.beginSavepoint();
    }

    /** Runs an action once the open call has succeeded, and never if it fails. If none is open, runs it at once. */
    @Override
    public void whenKept(Runnable action) {
        if (open) {
            follow();
            hasActions = true;
            onSuccess.add(action);
        } else {
            action.run();
        }
    }

    /** Runs an action if the open call fails, before those that came earlier. Does nothing if none is open. */
    public void ifUndone(Runnable action) {
        if (open) {
            follow();
            hasActions = true;
            onFailure.addFirst(action);
        }
    }

    /** Abandons a numbered reply if the open call fails. The caller has just called {@link #follow}. */
    public void asks(PendingReplies replies, PendingReply<?> reply) {
        questions.add(replies, reply);
    }

    private void turnQuestionsIntoAction() {
        if (!questions.isEmpty()) {
            onFailure.addFirst(questions.take());
        }
    }

    /**
     * The open call has an effect that nothing can withdraw. If the call is undone, the last action given here runs.
     * Unlike {@link #ifUndone}, this is cheap enough for each call of a loop.
     */
    @SuppressWarnings("ReferenceEquality") // storing a reference costs the barriers of the garbage collector
    public void hasLastingEffect(Runnable ifUndone) {
        if (open) {
            lastingAt = position();
            if (lasting != ifUndone) {
                lasting = ifUndone;
            }
        }
    }

    /** For an effect of the open call that a cut would store: how to hide it while it is held, and to show it again. */
    public void whileHeld(Runnable hide, Runnable show) {
        follow();
        hasActions = true;
        pauses.add(new Pause(hide, show));
    }

    /** Whether the open call has sent or arranged anything. */
    public boolean hasEffects() {
        follow();
        return outbox.hasWritten() || !questions.isEmpty() || !onSuccess.isEmpty()
                || onFailure.stream().anyMatch(action -> !(action instanceof Report));
    }

    /** Takes all effects out of the open call. {@link #putBack} or {@link #drop} must follow. */
    public Held hold() {
        follow();
        turnQuestionsIntoAction();
        Held held = new Held(this);
        pauses.forEach(pause -> pause.begin.run());
        pauses.clear();
        onSuccess.clear();
        onFailure.clear();
        return held;
    }

    /** Makes held effects those of the open call. If memory runs out, the rest stays held. */
    public void putBack(Held held) {
        follow();
        hasActions = true;
        onSuccess.addAll(held.onSuccess);
        held.onSuccess.clear();
        for (Pause pause; (pause = held.pauses.poll()) != null;) {
            pause.end.run();
            pauses.add(pause);
        }
        while (!held.onFailure.isEmpty()) {
            onFailure.addFirst(held.onFailure.removeLast());
        }
        held.messages.moveTo(outbox);
    }

    /** Undoes what is left of held effects. */
    public void drop(Held held) {
        Withdrawal withdrawal = new Withdrawal();
        held.messages.withdraw(withdrawal);
        for (Pause pause; (pause = held.pauses.poll()) != null;) {
            held.onFailure.addFirst(pause.end);
        }
        runAll(held.onFailure);
        withdrawal.retireIds(List.of());
    }

    /** Lets held effects happen with the next call that succeeds, before its own; null takes that back. */
    public void precede(@Nullable Held held) {
        earlier = held;
    }

    /** Lets what is left of held effects happen. No call is open. */
    public void release(Held held, Dispatcher dispatcher) {
        begin(dispatcher, false);
        precede(held);
        end();
    }

    private void putFirst(Held first) {
        earlier = null;
        position = position(); // a death may have moved the dispatcher
        try {
            Held own = hold();
            putBack(first);
            putBack(own);
        } catch (OutOfMemoryError e) { // the call has succeeded, and cannot fail any longer
            lost = lost == null ? e : lost;
        }
    }

    /** The open call has succeeded, if there is one. */
    void end() {
        if (open) {
            if (earlier != null) {
                putFirst(earlier);
            }
            open = false;
            questions.keep();
            outbox.endSavepoint();
            if (outbox.isHolding()) {
                publishHeld();
            }
            if (hasActions) {
                onFailure.clear();
                pauses.clear();
                hasActions = false;
                runAll(onSuccess);
            }
        }
    }

    /** Hands over the actions that wait for the success of the open call. */
    public void moveActionsTo(List<Runnable> later) {
        if (!onSuccess.isEmpty()) {
            later.addAll(onSuccess);
            onSuccess.clear();
        }
    }

    /** Undoes the effects of the open call, but some of its ids stay reserved. Returns whether there was one. */
    public boolean undoKeeping(List<Long> ids) {
        if (!open) {
            return false;
        }
        follow();
        turnQuestionsIntoAction();
        if (lasting != null && lastingAt == position) {
            onFailure.add(lasting);
        }
        open = false;
        onSuccess.clear();
        pauses.clear();
        hasActions = false;
        Withdrawal withdrawal = new Withdrawal();
        outbox.truncate(withdrawal);
        outbox.endSavepoint();
        publishHeld();
        runAll(onFailure);
        withdrawal.retireIds(ids);
        return true;
    }

    private void publishHeld() {
        for (OutboxSavepoint.Held held; (held = outbox.nextHeld()) != null;) {
            if (held.block().messages() == 0) {
                outbox.shelf().release(held.block());
            } else {
                publisher.publishHeld(held.lane(), held.block());
            }
        }
    }

    private void runAll(ArrayDeque<Runnable> actions) {
        for (Runnable action; (action = actions.poll()) != null;) {
            try {
                action.run();
            } catch (Throwable thrown) { // any of them: it must not count as the failure of the next call
                lost = lost == null ? thrown : lost;
            }
        }
    }

    /** Why an action of a call that had ended could not be run, such as a lack of memory; null if all were. */
    @Nullable
    public Throwable takeLost() {
        Throwable cause = lost;
        if (cause != null) {
            lost = null;
        }
        return cause;
    }

    /** Frees what the messages of a failed call have reserved. */
    private final class Withdrawal implements OutboxSavepoint.Withdrawn {

        private final List<Long> unborn = new ArrayList<>(0);

        @Override
        public void message(Block block, int offset) {
            byte kind = Envelope.kind(block, offset);
            long recipient = Envelope.recipient(block, offset);
            if (Envelope.isSpawn(kind) && routing.registry().isHere(recipient)) {
                unborn.add(recipient);
            } else if (kind == Envelope.OPERATION) {
                var _ = routing.operations().take(recipient);
            }
        }

        /** The handler has seen these ids and may have logged them, so no other instance gets them. */
        void retireIds(List<Long> kept) {
            if (unborn.isEmpty()) {
                return;
            }
            unborn.removeAll(new HashSet<>(kept));
            long[] ids = unborn.stream().mapToLong(Long::longValue).toArray();
            for (RegisteredType<?> type : routing.registry().types()) {
                type.reservations().retire(LongStream.of(ids).filter(id -> Id.type(id) == type.number()).toArray());
            }
        }
    }
}
