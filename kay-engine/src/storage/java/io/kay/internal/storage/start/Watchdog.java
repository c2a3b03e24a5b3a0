package io.kay.internal.storage.start;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.Durations;
import io.kay.internal.storage.parking.SetAside;
import io.kay.internal.worker.Activity;
import io.kay.internal.worker.Worker;
import io.kay.internal.worker.Workers;
import io.kay.parking.ParkedMessage;

/**
 * Halts the process when a handler call is stuck, after it has stored a {@link StuckNote}. It counts its looks and reads
 * no clock, so a pause of the whole process, such as a freeze or a collection, counts as one look. One thread.
 */
public final class Watchdog {

    /** The time from the end of a {@link #look} to the next. */
    public static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Logger LOG = LoggerFactory.getLogger(ParkedMessage.class);
    /** EX_SOFTWARE of sysexits.h. */
    private static final int EXIT_STATUS = 70;
    private static final Duration LOG_PATIENCE = Duration.ofSeconds(2);
    private static final Duration LOG_FLUSH = Duration.ofMillis(200);

    private final Duration limit;
    private final long allowedLooks;
    private final List<WatchedCalls> watched;
    private final Workers workers;
    private final StuckNote note;
    private final SetAside setAside;
    /** For each partition: the call at the last look, and how many looks before that one saw it. */
    private final long[] calls;
    private final long[] looks;

    public Watchdog(Duration limit, List<WatchedCalls> watched, Workers workers, StuckNote note, SetAside setAside) {
        this.limit = limit;
        this.allowedLooks = Math.ceilDiv(Durations.nanos(limit), INTERVAL_NANOS);
        this.watched = watched;
        this.workers = workers;
        this.note = note;
        this.setAside = setAside;
        this.calls = new long[watched.size()];
        this.looks = new long[watched.size()];
    }

    public void look() {
        List<Stuck> stuck = new ArrayList<>(0);
        for (int i = 0; i < calls.length; i++) {
            WatchedCalls partition = watched.get(i);
            long call = partition.call();
            looks[i] = call != 0 && call == calls[i] ? looks[i] + 1 : 0;
            calls[i] = call;
            String entry = looks[i] < allowedLooks ? null : partition.entry();
            if (entry != null && partition.call() == call) {
                stuck.add(new Stuck(entry, stack(partition)));
            }
        }
        if (!stuck.isEmpty()) {
            halt(stuck);
        }
    }

    private StackTraceElement[] stack(WatchedCalls calls) {
        for (Worker worker : workers.all()) {
            Activity activity = worker.activity();
            if (activity != null && activity.callback() == 0 && activity.lane() == calls.partition().mailbox().lane()) {
                return worker.stack();
            }
        }
        return new StackTraceElement[0];
    }

    private void halt(List<Stuck> stuck) {
        Set<String> entries = new LinkedHashSet<>(setAside.noted()); // else two calls could halt the process by turns
        stuck.forEach(call -> entries.add(call.entry));
        try {
            note.write(entries);
        } catch (IOException | RuntimeException e) {
            LOG.error(
                    "The handler of {} has run longer than kay.failures.stuck ({}), but the note cannot be stored in {}."
                            + " The process is not halted, as the next one would be stuck too. Restart it with"
                            + " kay.failures.park={}",
                    stuck.getFirst().entry, limit, note, String.join(",", entries), e);
            Arrays.fill(looks, 0);
            return;
        }
        try { // on another thread, as the handler may hold a lock of the log
            var _ = Thread.ofPlatform().daemon().start(() -> stuck.forEach(this::report)).join(LOG_PATIENCE);
            Thread.sleep(LOG_FLUSH); // for an asynchronous appender
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            Runtime.getRuntime().halt(EXIT_STATUS); // a shutdown hook would wait for the handler
        }
    }

    private void report(Stuck call) {
        LOG.error("The handler of {} has run longer than kay.failures.stuck ({}). The process halts with status {}, and"
                + " the next start parks these messages. The note is {}", call.entry, limit, EXIT_STATUS, note, call);
    }

    /** A call with the stack of its worker, for the log. */
    private static final class Stuck extends Throwable {

        private static final long serialVersionUID = 1L;

        private final String entry;

        Stuck(String entry, StackTraceElement[] stack) {
            super("the stack of the handler", null, false, true);
            this.entry = entry;
            setStackTrace(stack);
        }
    }
}
