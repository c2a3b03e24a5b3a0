package io.kay.internal.storage.save;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.save.Pacer.Load;
import io.kay.internal.storage.save.SnapshotProgress.Phase;

/**
 * The pace of one snapshot, from its first copy to its last removal. After each step it rests, unless the changes are
 * catching up with it. It hurries if it is urgent, or if no handler of the process runs. Only the snapshot's thread,
 * except for {@link #progress} and {@link #restedNanos}.
 *
 * <table class="striped">
 * <caption>When a snapshot rests and hurries</caption>
 * <tr><th>when</th> <th>the snapshot</th></tr>
 * <tr><td>handlers run in any domain of the process</td> <td>rests four times as long as each step took, and has each
 *     step reach the disk</td></tr>
 * <tr><td>a commit has taken more than 100 ms within the last minute</td> <td>rests sixteen times as long</td></tr>
 * <tr><td>it has done less than eight bytes for each byte logged since it began, or replaced words fill their room
 *     faster than it copies</td> <td>makes the same steps without a rest</td></tr>
 * <tr><td>a start, stop, move or commit waits for it; the log has twice its budget; forced copies pile up; no handler
 *     has run for a second</td> <td>hurries: it writes many files at once, and waits for no other snapshot</td></tr>
 * </table>
 *
 * <p>A caller of {@code snapshot()} does not hurry it, because that may be a schedule.
 */
final class SnapshotPace implements Pace, AutoCloseable {

    /** A rest is so many times as long as the step before it. A step is slow when the disk or the cores are busy. */
    static final int REST_FACTOR = 4;
    /**
     * The same for a while after a commit was slow. The steps themselves may not show that: the operating system collects
     * what they make a database write, and writes it at once much later.
     */
    static final int YIELDING_REST_FACTOR = 16;
    static final long YIELD_FOR_NANOS = 60_000_000_000L;
    /** A snapshot works through at least so many bytes for each byte that changes meanwhile. */
    static final int LEAD = 8;
    /** A step may also have waited for a lock, or the process may have stood still. */
    static final long LONGEST_REST_NANOS = 500_000_000;
    static final long IDLE_AFTER_NANOS = 1_000_000_000;
    private static final long LOOK_EVERY_NANOS = 10_000_000;

    private final Pacer pacer;
    private final Supplier<Urgency> urgency;
    private long calls;
    private long idleFrom;
    private long slowCommits;
    private long yieldsUntil;
    private long loggedBefore;
    private long worked;
    private long workingSince;
    /** Volatile: written by the snapshot's thread, read by any. */
    private volatile SnapshotProgress progress = new SnapshotProgress(Phase.WAITING, 0, 0, false);
    private final AtomicLong restedNanos = new AtomicLong();

    /** How soon a snapshot is needed. */
    enum Urgency {
        NONE,
        /** What writes have replaced is filling its room. The steps stay small, but there is no rest between them. */
        BEHIND,
        /** Somebody waits for it, or the memory or the log is running out. */
        URGENT
    }

    SnapshotPace(Pacer pacer, Supplier<Urgency> urgency) {
        this.pacer = pacer;
        this.urgency = urgency;
        this.calls = pacer.total(Load::calls);
        this.loggedBefore = pacer.total(Load::loggedBytes);
        this.workingSince = pacer.clock.getAsLong();
        this.idleFrom = workingSince;
        this.slowCommits = pacer.total(Load::slowCommits);
        this.yieldsUntil = workingSince;
    }

    /** Waits until the snapshots of other domains have ended, unless this one cannot wait. */
    void awaitOthers() {
        if (!mayWork()) {
            SnapshotProgress before = progress;
            progress = new SnapshotProgress(Phase.WAITING, 0, 0, false);
            while (!mayWork()) {
                sleep(LOOK_EVERY_NANOS);
            }
            progress = before;
            worked = 0; // the snapshots that came first have kept up with the changes until now
            loggedBefore = pacer.total(Load::loggedBytes);
            workingSince = pacer.clock.getAsLong();
        }
    }

    private boolean mayWork() {
        return pacer.isFirst(this) || urgency.get() != Urgency.NONE || Thread.currentThread().isInterrupted();
    }

    void begin(Phase phase) {
        progress = new SnapshotProgress(phase, 0, 0, isHurried());
    }

    SnapshotProgress progress() {
        return progress;
    }

    @Override
    public boolean isHurried() {
        long now = pacer.clock.getAsLong();
        long before = calls;
        calls = pacer.total(Load::calls);
        if (calls != before) {
            idleFrom = now + IDLE_AFTER_NANOS;
        }
        return now - idleFrom >= 0 || urgency.get() == Urgency.URGENT;
    }

    @Override
    public void expect(long bytes) {
        SnapshotProgress last = progress;
        progress = new SnapshotProgress(last.phase(), last.done(), last.total() + bytes, last.hurried());
    }

    @Override
    public void step(long bytes) {
        SnapshotProgress last = progress;
        long done = last.done() + bytes;
        progress = new SnapshotProgress(last.phase(), done, Math.max(done, last.total()), isHurried());
        worked += bytes;
        long now = pacer.clock.getAsLong();
        long end = now + Math.min(restFactor(now) * (now - workingSince), LONGEST_REST_NANOS);
        while (end - now > 0 && mayRest()) {
            sleep(Math.min(end - now, LOOK_EVERY_NANOS));
            now = pacer.clock.getAsLong();
        }
        workingSince = now;
        awaitOthers();
    }

    private int restFactor(long now) {
        long before = slowCommits;
        slowCommits = pacer.total(Load::slowCommits);
        if (slowCommits > before) {
            yieldsUntil = now + YIELD_FOR_NANOS;
        }
        return yieldsUntil - now > 0 ? YIELDING_REST_FACTOR : REST_FACTOR;
    }

    private void sleep(long nanos) {
        long begin = pacer.clock.getAsLong();
        pacer.sleep.accept(nanos);
        restedNanos.addAndGet(pacer.clock.getAsLong() - begin);
    }

    /** How long the snapshot has been held back for the sake of calls. */
    long restedNanos() {
        return restedNanos.get();
    }

    private boolean mayRest() {
        return !isHurried() && urgency.get() == Urgency.NONE
                && worked > LEAD * (pacer.total(Load::loggedBytes) - loggedBefore);
    }

    @Override
    public void close() {
        pacer.leave(this);
    }
}
