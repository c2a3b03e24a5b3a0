package io.kay.internal.reply;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.kay.internal.door.Durability;
import io.kay.internal.lifecycle.Backoff;
import io.kay.internal.lifecycle.SpinHistory;

/**
 * How external threads wait for answers before they sleep. A single one spins, which saves waking it: that takes as long as
 * waking the worker. Several let each other run. Any thread.
 */
final class AnswerWait {

    static final int SPINS = 300;
    /**
     * How long a single thread spins: until a sleeping worker has woken up, on a slow virtual machine too. On a single
     * processor it would only keep the worker from running.
     */
    private static final long ALONE_NANOS = Runtime.getRuntime().availableProcessors() > 1 ? 100_000 : 0;

    private final AtomicInteger waiting = new AtomicInteger();
    private final SpinHistory history = new SpinHistory();
    private final Durability durability;

    AnswerWait(Durability durability) {
        this.durability = durability;
    }

    /** Whether several threads wait. Then workers without work should let them run. */
    boolean isCrowded() {
        return waiting.getOpaque() > 1;
    }

    /** Returns when the answer has come, or when the caller should sleep until then. */
    void await(CompletableFuture<?> answer) {
        if (answer.isDone() || !durability.maySpinForAnswer()) {
            return;
        }
        boolean alone = waiting.getAndIncrement() == 0;
        try {
            if (!alone) {
                await(answer, true);
            } else if (history.isPromising()) {
                history.ended(spin(answer));
            }
        } finally {
            waiting.getAndDecrement();
        }
    }

    /** Waits for a result to the end. A single thread spins first, and several sleep at once. */
    <T> T join(CompletableFuture<T> result) {
        boolean alone = waiting.getAndIncrement() == 0;
        try {
            if (alone && durability.maySpinForAnswer() && history.isPromising()) {
                history.ended(spin(result));
            }
            return result.join();
        } finally {
            waiting.getAndDecrement();
        }
    }

    /** Returns whether the answer has come in time. */
    private boolean spin(CompletableFuture<?> answer) {
        long start = System.nanoTime();
        while (!await(answer, false)) {
            if (System.nanoTime() - start >= ALONE_NANOS || isCrowded()) {
                return false;
            }
        }
        return true;
    }

    private static boolean await(CompletableFuture<?> answer, boolean crowded) {
        Backoff steps = new Backoff(SPINS);
        while (!answer.isDone()) {
            if (!steps.await(crowded)) {
                return false;
            }
        }
        return true;
    }
}
