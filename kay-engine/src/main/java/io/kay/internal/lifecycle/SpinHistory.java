package io.kay.internal.lifecycle;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Whether it has paid lately to spin before sleeping. It does not if what is waited for comes late, and does harm if the
 * thread that brings it waits for this processor. After a few failures, only one of many waits tries again. Any thread.
 */
public final class SpinHistory {

    /** How many times in a row spinning may fail. */
    public static final int PATIENCE = 8;
    /**
     * How many waits begin with sleep before the next attempt. Few waits of an idle system may spin in vain, and a busy one
     * must notice within milliseconds that it is worth it.
     */
    public static final int REST = 200;

    /**
     * How often spinning may still fail; below 1, how many waits have begun with sleep since. Opaque and not counted exactly
     * by several threads, as it is a guess.
     */
    private final AtomicInteger left = new AtomicInteger(PATIENCE);

    /** Whether a wait that begins now should spin first. */
    public boolean isPromising() {
        int now = left.getOpaque();
        if (now <= 0) {
            left.setOpaque(now == -REST ? 1 : now - 1);
        }
        return now > 0;
    }

    /** A wait that spun has ended. */
    public void ended(boolean inTime) {
        left.setOpaque(inTime ? PATIENCE : left.getOpaque() - 1);
    }
}
