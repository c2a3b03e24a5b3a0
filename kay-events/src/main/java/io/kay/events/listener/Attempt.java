package io.kay.events.listener;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.kay.events.lane.Batch;
import io.kay.events.lane.Verdict;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Reasons;
import io.kay.guard.Fingerprint;

/**
 * One delivery of a batch. Its steps are as large as the receiver allows. After one has failed they are single events, so
 * that the lane comes to stand exactly at the bad one.
 */
final class Attempt {

    /** Progress is committed this often, which bounds what a crash repeats, and how long a stop or a move waits. */
    private static final long WORK_NANOS = Duration.ofSeconds(1).toNanos();

    private final Batch batch;
    private final Receiver receiver;
    private final EventsRuntime runtime;
    private final FailureLog log;
    /** A simulation must not depend on the real clock. */
    private final boolean timed;
    private final long begun = System.nanoTime();
    private int done;
    /** What a step of several events has thrown. */
    private @Nullable Throwable together;

    Attempt(Batch batch, Receiver receiver, EventsRuntime runtime, FailureLog log) {
        this.batch = batch;
        this.receiver = receiver;
        this.runtime = runtime;
        this.log = log;
        this.timed = !runtime.isSimulated();
    }

    Verdict run() {
        while (true) {
            int end = endOfStep();
            try {
                int reached = receiver.step(batch, done, end, this::enough);
                boolean moved = reached > done;
                done = reached;
                if (!moved || done == batch.events().size() || enough()) {
                    break;
                }
            } catch (Diverged diverged) {
                return done > 0 ? delivered() : diverged(diverged);
            } catch (Throwable thrown) {
                if (!runtime.isRunning()) { // what the listener uses may be closed, which is not the event's fault
                    return delivered();
                }
                if (end - done == 1 || done < batch.skipped()) {
                    return failed(thrown);
                }
                together = thrown;
            }
        }
        if (together != null) {
            log.recovered(batch, together);
        }
        return delivered();
    }

    private int endOfStep() {
        if (done < batch.skipped()) {
            return batch.skipped();
        }
        boolean suspect = together != null || (done == 0 && batch.failedBefore());
        return Math.min(batch.events().size(), done + (suspect ? 1 : receiver.stepSize()));
    }

    private boolean enough() {
        return !runtime.isRunning() || (timed && System.nanoTime() - begun > WORK_NANOS);
    }

    private Verdict delivered() {
        return Verdict.delivered(done, receiver.records());
    }

    private Verdict failed(Throwable thrown) {
        String reason = Reasons.of(thrown);
        log.stopped(batch, done, reason, thrown);
        return Verdict.thrown(done, receiver.records(), reason, Fingerprint.place(thrown));
    }

    private Verdict diverged(Diverged diverged) {
        String reason = String.valueOf(diverged.getMessage());
        // A former owner of the lane also finds a position that does not fit, but is not asked a second time.
        if (batch.failedBefore()) {
            log.stopped(batch, 0, reason, null);
        }
        return Verdict.diverged(diverged.found(), reason);
    }
}
