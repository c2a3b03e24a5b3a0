package io.kay.internal.turn;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;
import io.kay.internal.reply.AskFuture;
import io.kay.internal.reply.PendingAsks;
import io.kay.message.Step;

/**
 * What a worker does after a turn, once the messages of the turn are published: it answers external askers, and runs
 * actions. Both may call user code, but never a handler. The worker's thread only.
 */
public final class Completions implements Step.Later {

    /** For an outcome that may follow from any instance of its partition, or from the lack of one. */
    static final long ANY_ROW = Long.MAX_VALUE;

    private final PendingAsks asks;
    private final Runnable between;
    private final Executor viewers;
    private final UndoableCall call;
    /** The commit that the answers need; negative if their turn did not reach its end. */
    private long watermark = -1;
    /** What the answer of one instance needs, besides the changes of its row. */
    private long beyondRows;
    private final ArrayDeque<Runnable> actions = new ArrayDeque<>();
    private final List<Runnable> answers = new ArrayList<>();
    /** Number of answers that are delivered or under way. */
    private int delivered;
    private boolean running;
    /** Whether what runs now completes a future of external code. */
    private boolean outside;
    /** The number of the callback that runs, 0 if none does. Opaque: observers look at it repeatedly. */
    private final AtomicInteger callback = new AtomicInteger();

    /** @param ofRow the commit with the last change of the instance that has answered, or {@link #ANY_ROW} */
    private record Answer(Completions of, AskFuture future, @Nullable Object answer, @Nullable Throwable failure,
            long ofRow) implements Runnable {

        @Override
        public void run() {
            if (of.watermark < 0) {
                future.release(answer, failure);
            } else {
                future.release(answer, failure, Math.min(of.watermark, Math.max(of.beyondRows, ofRow)));
            }
        }
    }

    /**
     * The completions of one worker.
     *
     * @param asks the asks to answer
     * @param between called before each callback: a safepoint
     * @param viewers completes the results of inspection
     * @param call holds back the answers of a call that can be undone
     */
    public Completions(PendingAsks asks, Runnable between, Executor viewers, UndoableCall call) {
        this.asks = asks;
        this.between = between;
        this.viewers = viewers;
        this.call = call;
    }

    /** Delivers an answer to an external asker after the turn. */
    void answer(Supplier<Completions> current, long ask, Object answer, long ofRow) {
        add(current, ask, answer, null, ofRow);
    }

    /** Delivers a failure to an external asker after the turn. */
    void fail(Supplier<Completions> current, long ask, Throwable failure) {
        add(current, ask, null, failure, ANY_ROW);
    }

    private void add(Supplier<Completions> current, long ask, @Nullable Object answer, @Nullable Throwable failure,
            long ofRow) {
        if (call.isOpen()) { // taking the ask cannot be undone
            call.whenKept(() -> current.get().take(ask, answer, failure, ofRow)); // a held call changes its worker
        } else {
            take(ask, answer, failure, ofRow);
        }
    }

    private void take(long ask, @Nullable Object answer, @Nullable Throwable failure, long ofRow) {
        AskFuture future = asks.take(ask);
        if (future != null) {
            answers.add(new Answer(this, future, answer, failure, ofRow));
        }
    }

    /** Runs an action after the turn: code that it notifies may rely on the turn's messages. */
    @Override
    public void afterTurn(Runnable action) {
        actions.add(action);
    }

    /** As {@link #afterTurn}, for a result of inspection, which waits for no commit. */
    public void show(Runnable completion) {
        actions.add(() -> viewers.execute(completion));
    }

    /** Sets the commit that the answers of the turn need; negative for the open one. */
    void need(long commit, long exceptForRows) {
        watermark = commit;
        beyondRows = exceptForRows;
    }

    /** Runs an action after the turn, before any answer is delivered. */
    public void announce(Runnable action) {
        if (running) {
            actions.add(action);
        } else {
            answers.addFirst(action);
        }
    }

    public boolean isEmpty() {
        return answers.isEmpty() && actions.isEmpty();
    }

    /**
     * Whether a continuation of external code runs now. The messages it sends do not follow from any message, so a replay of
     * the journal would not repeat them.
     */
    public boolean isForOutside() {
        return outside;
    }

    /** Whether {@link #run} is under way. */
    public boolean isRunning() {
        return running;
    }

    /** The number of the callback that runs now, 0 if none does. Any thread. */
    public int callback() {
        return callback.getOpaque();
    }

    /** Delivers all answers and runs all actions. */
    public void run() {
        boolean within = running; // an action may stop the system, which runs the rest first
        running = true;
        int callbacks = callback.getPlain();
        try {
            while (delivered < answers.size()) {
                between.run();
                callback.setOpaque(++callbacks);
                Runnable answer = answers.get(delivered++);
                outside = answer instanceof Answer;
                try {
                    answer.run();
                } catch (Throwable thrown) { // the next asker must still get its answer
                    UserCode.report("A continuation", answer, thrown);
                }
            }
            answers.clear();
            delivered = 0;
            Throwable failure = null;
            Runnable action;
            outside = true;
            while ((action = actions.poll()) != null) {
                between.run();
                callback.setOpaque(++callbacks);
                try {
                    action.run();
                } catch (Throwable thrown) { // the other actions are independent of this one
                    failure = failure == null ? thrown : failure;
                }
            }
            if (failure != null) {
                throw new IllegalStateException("An action after the turn failed", failure);
            }
        } finally {
            running = within;
            outside = within;
            callback.setOpaque(0);
        }
    }
}
