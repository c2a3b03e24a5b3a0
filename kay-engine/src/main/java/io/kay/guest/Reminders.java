package io.kay.guest;

import java.util.HashSet;
import java.util.Set;

/**
 * Limits how often instances are told again that a guest is gone: once in ten seconds for each guest, however many messages
 * for it become dead letters. Any thread.
 */
final class Reminders {

    static final long PERIOD_NANOS = 10_000_000_000L;

    /** Guests of which instances were told since {@link #begin}. */
    private final Set<Long> told = new HashSet<>();
    private long begin;

    /** Whether instances are to be told now of a guest, by its domain and incarnation. */
    synchronized boolean isDue(int domain, int incarnation, long now) {
        if (now - begin >= PERIOD_NANOS) {
            told.clear();
            begin = now;
        }
        return told.add((long) domain << Integer.SIZE | incarnation);
    }
}
