package io.kay.internal.query.pass;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.Mailbox;
import io.kay.internal.turn.Runner;
import io.kay.internal.worker.Workers;

/** How queries make room for messages. Any thread. */
public final class Courtesy {

    /** For so long after an ask from outside, more are expected. */
    private static final long ASKED_NANOS = 20_000_000;
    private static final long BATCH_NANOS = 10_000;
    private static final long ASKED_BATCH_NANOS = 500;

    private final Workers workers;
    private final PendingAsks asks;
    private final TimeSource time;

    // Volatile, and racy: a guess.
    private volatile long latestAsk;
    private volatile long askedUntil;

    public Courtesy(Workers workers, PendingAsks asks, TimeSource time) {
        this.workers = workers;
        this.asks = asks;
        this.time = time;
        this.latestAsk = asks.latest();
        this.askedUntil = time.nanoTime();
    }

    /** How many workers a query may use now. Askers need processors too, and would wait milliseconds for a busy one. */
    int readers() {
        return Math.max(1, workers.all().size() / (isAsked() ? 2 : 1));
    }

    /** How long a reader may go on before it looks for messages. */
    long batchNanos() {
        return isAsked() ? ASKED_BATCH_NANOS : BATCH_NANOS;
    }

    /** Whether anything waits for the partition that is being read, or for a worker. */
    boolean isAwaited(Mailbox read) {
        return read.hasWork(false) || workers.hasReady();
    }

    /** Linux may wake an asker on the reader's processor although another is idle, and lets it wait there for milliseconds. */
    void afterSlice(Runner runner) {
        if (isAsked()) {
            runner.waits();
        }
    }

    /** Asks that were made while no query ran may come from the thread that now waits for one. */
    void forgetEarlierAsks() {
        latestAsk = asks.latest();
    }

    /** Somebody waits for a result that should come as fast as an answer. */
    void expectAsks() {
        askedUntil = time.nanoTime() + ASKED_NANOS;
    }

    private boolean isAsked() {
        long now = time.nanoTime();
        long latest = asks.latest();
        if (latest != latestAsk) {
            latestAsk = latest;
            askedUntil = now + ASKED_NANOS;
        }
        return askedUntil - now > 0;
    }
}
