package io.kay.simulation;

import java.util.function.LongConsumer;

import io.kay.internal.door.Lease;
import io.kay.internal.door.Lease.Moment;

/**
 * The monotonic clock and the wall clock of one simulated process, as its leases see them. Both follow the time of the
 * simulation, which is the true time, until they are disturbed. Timers of the engine keep the true time.
 */
final class ProcessClocks implements Lease.Clocks {

    /** The rate of a clock that keeps the true time, in thousandths. */
    static final int EXACT = 1000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final VirtualTime time;
    private LongConsumer passTime;
    private long updatedAt;
    private long monotonicNanos;
    private long wallNanos;
    private int monotonicRate = EXACT;
    private int wallRate = EXACT;
    private boolean suspended;

    ProcessClocks(VirtualTime time) {
        this.time = time;
        this.updatedAt = time.nanos();
        this.passTime = nanos -> time.moveTo(time.nanos() + nanos);
    }

    /** Has the rest of the simulation go on while this process sleeps. The action may let less time pass than it is given. */
    void sleepBy(LongConsumer action) {
        passTime = action;
    }

    /** The monotonic clock of a process begins anywhere. Call this before the first claim. */
    void beginAt(long nanos) {
        monotonicNanos = nanos;
    }

    /** Sets the rates of both clocks, in thousandths of the true time. */
    void drift(int monotonic, int wall) {
        update();
        monotonicRate = monotonic;
        wallRate = wall;
    }

    /** Sets the wall clock ahead, or back if the time is negative. */
    void jump(long nanos) {
        wallNanos += nanos;
    }

    /** Lets the monotonic clock stand still, as on a suspended machine, or lets it go on. */
    void suspend(boolean value) {
        update();
        suspended = value;
    }

    @Override
    public Moment now() {
        update();
        return new Moment(monotonicNanos, Math.floorDiv(wallNanos, NANOS_PER_MILLI));
    }

    @Override
    public void sleep(long nanos) {
        passTime.accept(Math.ceilDiv(nanos * EXACT, monotonicRate));
    }

    private void update() {
        long passed = time.nanos() - updatedAt;
        updatedAt = time.nanos();
        monotonicNanos += suspended ? 0 : passed * monotonicRate / EXACT;
        wallNanos += passed * wallRate / EXACT;
    }
}
