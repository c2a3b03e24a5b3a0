package io.kay.inspect;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.sample.DueCounts;

/**
 * Timers and alarms by the time until they are due.
 *
 * @param within the inclusive upper bounds of the counts of a group; the first is zero, for the overdue
 * @param groups the timers that are set, then all alarms that types declare
 */
public record DueView(List<Duration> within, List<Group> groups) {

    /** What is due. */
    public enum Kind {
        /** A timer. */
        TIMER,
        /** An alarm. */
        ALARM,
        /** Idle expiry. */
        IDLE
    }

    /**
     * The timers with one message class to one type, or one alarm of all instances of a type.
     *
     * @param type name of the actor type; null for a timer to a trait or a browser
     * @param kind what is due
     * @param name class name of the message, or the name of the alarm
     * @param count how many are set
     * @param next the time until the first is due, negative if it is overdue; null if none is set
     * @param due a count for each bound, and one for all later times
     */
    public record Group(@Nullable String type, Kind kind, String name, long count, @Nullable Duration next,
            List<Long> due) {

        static Group of(@Nullable String type, Kind kind, String name, DueCounts counts) {
            return new Group(type, kind, name, counts.total(), counts.next(), counts.counts());
        }
    }
}
