package io.kay.simulation;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import io.kay.internal.storage.save.Committer;

/** A thread that makes commits, step by step. It sleeps as long as it was told to, so a lost wake-up stops it for good. */
final class SteppedLoop {

    private final VirtualTime time;
    private final LongSupplier delay;
    private final BooleanSupplier step;
    private long alarm;
    private boolean underWay;

    /** @param step tells whether a further one follows at once */
    SteppedLoop(VirtualTime time, LongSupplier delay, BooleanSupplier step) {
        this.time = time;
        this.delay = delay;
        this.step = step;
    }

    void wake() {
        alarm = 0;
    }

    boolean isAwake() {
        return underWay || alarm <= time.nanos();
    }

    boolean isUnderWay() {
        return underWay;
    }

    void step() {
        if (underWay) {
            underWay = step.getAsBoolean();
            return;
        }
        alarm = Long.MAX_VALUE;
        long nanos = delay.getAsLong();
        underWay = nanos == 0;
        if (nanos != Committer.NEVER) {
            alarm = Math.min(alarm, time.nanos() + nanos);
        }
    }
}
