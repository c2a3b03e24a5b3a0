package io.kay.events.listener;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.InboxFullException;
import io.kay.events.lane.Batch;
import io.kay.events.lane.Lanes;
import io.kay.events.lane.Verdict;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.JobLog;
import io.kay.events.runtime.Reasons;
import io.kay.internal.guard.Fingerprint;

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
    private final JobLog log;
    private final LongSupplier clock;
    private final long begun;
    private int done;
    /** What a step of several events has thrown. */
    private @Nullable Throwable together;

    Attempt(Batch batch, Receiver receiver, EventsRuntime runtime, JobLog log) {
        this.batch = batch;
        this.receiver = receiver;
        this.runtime = runtime;
        this.log = log;
        this.clock = runtime.host().clock();
        this.begun = clock.getAsLong();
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
            log.warn("the batches of " + topic(batch.listener(), batch.lane()), "The listener \"" + batch.listener()
                    + "\" has failed with a batch of its lane " + batch.lane() + ", and gets those events one by one",
                    together);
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
        return !runtime.isRunning() || clock.getAsLong() - begun > WORK_NANOS;
    }

    private Verdict delivered() {
        return Verdict.delivered(done, receiver.records());
    }

    private Verdict failed(Throwable thrown) {
        // The limit of events must find its own refusal in the lane's failure, however the listener has wrapped it.
        Optional<Throwable> full = Reasons.causes(thrown).filter(InboxFullException.class::isInstance).findFirst();
        String reason = Reasons.of(full.orElse(thrown));
        if (done == 0 && batch.lastAttempt() && batch.skipped() == 0 && full.isEmpty() && receiver.setAside(batch)) {
            log.warn(topic(batch.listener(), Lanes.COUNT),
                    "The listener \"" + batch.listener() + "\" keeps failing at the event " + batch.events().getFirst()
                            + ". It is set aside with the later events of its instance, and tried again until it is"
                            + " delivered or skipped. Other instances go on: " + reason,
                    thrown);
            return Verdict.setAside(batch, receiver.records());
        }
        logStop(log, batch, done, reason, thrown);
        return Verdict.thrown(done, receiver.records(), reason, Fingerprint.place(thrown));
    }

    private Verdict diverged(Diverged diverged) {
        if (diverged.found().equals(batch.setAside())) { // by an attempt whose verdict was lost
            return Verdict.setAside(batch, true);
        }
        String reason = String.valueOf(diverged.getMessage());
        // A former owner of the lane also finds a position that does not fit, but is not asked a second time.
        if (batch.failedBefore()) {
            logStop(log, batch, 0, reason, null);
        }
        return Verdict.diverged(diverged.found(), reason);
    }

    /** Logs that a lane stays at the event with an index. */
    static void logStop(JobLog log, Batch batch, int index, String reason, @Nullable Throwable thrown) {
        log.warn(topic(batch.listener(), batch.lane()),
                "The listener \"" + batch.listener() + "\" has failed at the event " + batch.events().get(index)
                        + ". Its lane " + batch.lane() + " tries again until the event is delivered or skipped: "
                        + reason,
                thrown);
    }

    /** All side lanes share a topic in the log, as there may be thousands. */
    private static String topic(String listener, int lane) {
        return (lane < Lanes.COUNT ? "lane " + lane : "the side lanes") + " of " + listener;
    }
}
