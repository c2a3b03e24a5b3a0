package io.kay.browser;

import java.util.ArrayDeque;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.RowAlarm;

/** Says when a page looks at its alarms. A tick waits in the inbox, so no alarm overtakes a message or starves. */
final class PageTicks {

    /** Time-outs of a browser stand still while its device sleeps, and do not notice that the clock is set. */
    private static final long LONGEST_PAUSE_MICROS = 1_000_000;
    private static final long NANOS_PER_MICRO = 1_000;

    private final List<PageType> types;
    private final PageMail mail;
    private final PageClock clock;
    /** The types that the tick under way has not finished. */
    private final ArrayDeque<PageType> left = new ArrayDeque<>();
    private boolean waits;
    private long time;

    PageTicks(List<PageType> types, PageMail mail, PageClock clock) {
        this.types = types;
        this.mail = mail;
        this.clock = clock;
    }

    /** Nanoseconds until {@link #post} is to be called, or {@link PageTimers#NEVER}. Between handlers. */
    long next() {
        long earliest = RowAlarm.NEVER;
        for (PageType type : types) {
            earliest = Math.min(earliest, type.alarms().earliest());
        }
        clock.release();
        return earliest == RowAlarm.NEVER ? PageTimers.NEVER
                : Math.max(0, Math.min(earliest - clock.micros(), LONGEST_PAUSE_MICROS)) * NANOS_PER_MICRO;
    }

    /** Puts a tick into the inbox, if an alarm may be due and there is no tick yet. */
    void post() {
        if (!waits && left.isEmpty() && next() == 0) {
            waits = true;
            time = clock.micros();
            mail.tick();
        }
    }

    /** The tick was taken from the inbox. */
    void begin() {
        waits = false;
        for (PageType type : types) {
            if (type.alarms().earliest() <= time) {
                type.alarms().tick(time);
                left.add(type);
            }
        }
    }

    /** The type that has found the next alarm to fire; null if no tick is under way any longer. */
    @Nullable
    PageType findDue() {
        while (!left.isEmpty() && !left.element().alarms().findDue()) {
            left.remove();
        }
        return left.peek();
    }
}
