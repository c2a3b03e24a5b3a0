package io.kay.timer;

import io.kay.Timer;

/**
 * Names a timer. The engine keeps no handle beyond the turn that has set the timer.
 *
 * @param row where the timer was; it may have moved
 */
record TimerHandle(PartitionTimers home, long number, int row) implements Timer {

    @Override
    public void cancel() {
        home.system.outside().cancel(this);
    }

    @Override
    public String toString() {
        return home.name(number);
    }
}
