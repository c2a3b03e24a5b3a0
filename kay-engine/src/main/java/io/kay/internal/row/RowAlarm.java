package io.kay.internal.row;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

import io.kay.Alarm;

/** An alarm as microseconds since 1970. Generated code says where they lie, and remembers what it overwrites. */
public abstract class RowAlarm implements Alarm {
    /** The value of an alarm that is not set. */
    public static final long UNSET = 0;
    /** Later than every alarm. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final int NANOS_PER_MICRO = 1_000;
    private static final long MAX_SECONDS = NEVER / MICROS_PER_SECOND - 1;
    private static final long LATEST = MAX_SECONDS * MICROS_PER_SECOND;

    /** For generated code. */
    protected RowAlarm() {}

    /** The clock of the row's runtime. */
    protected abstract AlarmClock clock();

    /** The bits of the id in the row. */
    protected abstract long instance();

    /** The value in the row. Throws outside a handler, so each operation begins with it. */
    protected abstract long read();

    /** Replaces the value in the row. */
    protected abstract void write(long due);

    @Override
    public final void at(Instant time) {
        Objects.requireNonNull(time, "The time of an alarm is null; use cancel() for none");
        replace(read(), micros(time.getEpochSecond(), time.getNano()));
    }

    @Override
    public final void after(Duration delay) {
        Objects.requireNonNull(delay, "The delay of an alarm is null; use cancel() for none");
        long before = read();
        long now = clock().startOfDelay();
        long micros = micros(delay.getSeconds(), delay.getNano());
        replace(before, micros > 0 && now > LATEST - micros ? LATEST : now + micros);
    }

    private void replace(long before, long wanted) {
        long due = Math.max(UNSET + 1, wanted);
        if (isEarlier(due, before)) {
            clock().dueEarlier(instance(), due);
        }
        write(due);
    }

    @Override
    public final void cancel() {
        if (isSet()) {
            write(UNSET);
        }
    }

    @Override
    public final boolean isSet() {
        return read() != UNSET;
    }

    @Override
    public final Instant due() {
        return instant(read());
    }

    /** Whether a time comes before the value of an alarm, which may be unset. */
    public static boolean isEarlier(long due, long value) {
        return value == UNSET || due < value;
    }

    static Instant instant(long micros) {
        return Instant.ofEpochSecond(micros / MICROS_PER_SECOND, micros % MICROS_PER_SECOND * NANOS_PER_MICRO);
    }

    /** Rounds up, so that no alarm fires early. */
    private static long micros(long seconds, int nanos) {
        if (seconds >= MAX_SECONDS || seconds <= -MAX_SECONDS) {
            return seconds > 0 ? LATEST : -LATEST;
        }
        return seconds * MICROS_PER_SECOND + (nanos + NANOS_PER_MICRO - 1) / NANOS_PER_MICRO;
    }
}
