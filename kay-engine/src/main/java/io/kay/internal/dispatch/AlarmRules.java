package io.kay.internal.dispatch;

import java.lang.foreign.MemorySegment;
import java.util.List;

import io.kay.Fate;
import io.kay.World;
import io.kay.internal.row.AlarmClock;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.row.StateLayout;

/**
 * Which alarm of a row fires, and what becomes of it: the same on servers and in pages. Alarms are numbered by their
 * index in {@link ActorTypeDefinition#alarms()}, and times are microseconds since 1970. Owner only.
 */
public final class AlarmRules {
    /** Instead of the number of an alarm. */
    public static final int NONE = -1;

    /** Idle deadlines are multiples of this part of the idle time, so that most messages leave them as they are. */
    private static final int IDLE_STEPS = 16;

    private final List<AlarmDefinition> alarms;
    private final long[] distances;
    private final AlarmClock clock;
    private final int idle;
    /** The last idle deadline, and the time for which it was computed: that takes a division. */
    private long deadline;
    private long deadlineAsOf = RowAlarm.NEVER;

    /** The rules for the rows of one type that one owner holds. */
    public AlarmRules(ActorTypeDefinition<?> type, AlarmClock clock) {
        this.alarms = type.alarms();
        this.clock = clock;
        this.distances = new long[alarms.size()];
        int found = NONE;
        for (int alarm = 0; alarm < distances.length; alarm++) {
            distances[alarm] = type.layout().distance(alarms.get(alarm).offset());
            if (alarms.get(alarm).idle()) {
                found = alarm;
            }
        }
        this.idle = found;
    }

    /** What panics and watches show in place of a message. */
    public String subject(int alarm) {
        return "alarm " + alarms.get(alarm).name();
    }

    /** When an alarm of a row is due; {@link RowAlarm#UNSET} if it is not set. */
    public long due(int alarm, MemorySegment chunk, long row) {
        return chunk.get(RowAccess.LONG, row + distances[alarm]);
    }

    /**
     * The earliest alarm of a row that is due at a time, or {@link #NONE}.
     *
     * @param except a bit for each alarm to leave out. A handler may set its alarm into the past; firing it again for
     *     the same tick would never let a message in
     */
    public int firstDue(MemorySegment chunk, long row, long time, long except) {
        int first = NONE;
        long latest = time;
        for (int alarm = distances.length - 1; alarm >= 0; alarm--) {
            long stored = due(alarm, chunk, row);
            long due = stored + lag(alarm);
            if (stored != RowAlarm.UNSET && due <= latest && (except & (1L << alarm)) == 0) {
                first = alarm;
                latest = due;
            }
        }
        return first;
    }

    /** Whether an alarm is one of the engine's, which expire something. They follow a clock of their own. */
    private boolean isHidden(int alarm) {
        return alarm == idle || alarms.get(alarm).name().charAt(0) == '#';
    }

    private long lag(int alarm) {
        long lag = clock.expiryLag();
        return lag != 0 && isHidden(alarm) ? lag : 0;
    }

    /** Clears or advances an alarm that is due and calls its handler, as one call that can be undone. */
    public Fate fire(int alarm, MemorySegment chunk, long row, Dispatcher dispatcher, World world) {
        advance(alarm, chunk, row, dispatcher);
        return dispatcher.alarm(alarm, world);
    }

    /** Clears or advances an alarm that is due, without calling its handler. */
    public void advance(int alarm, MemorySegment chunk, long row, Dispatcher dispatcher) {
        dispatcher.at(chunk, row);
        dispatcher.setAlarm(alarm, next(alarm, due(alarm, chunk, row)));
    }

    private long next(int alarm, long due) {
        long period = alarms.get(alarm).period();
        if (period == 0) {
            return RowAlarm.UNSET;
        }
        long now = Math.max(due, clock.now() - lag(alarm));
        return alarm == idle ? idleDeadline(now) : now - (now - due) % period + period;
    }

    /** Whether the type has {@code @ExpireWhenIdle}. */
    public boolean expires() {
        return idle != NONE;
    }

    /** Whether an alarm is that of {@code @ExpireWhenIdle}. */
    public boolean isIdle(int alarm) {
        return alarm == idle;
    }

    /** The first of the user's alarms that is set in a row and repeats, or fires once; else {@link #NONE}. */
    public int firstSet(MemorySegment chunk, long row, boolean repeating) {
        for (int alarm = 0; alarm < distances.length; alarm++) {
            if (due(alarm, chunk, row) != RowAlarm.UNSET && !isHidden(alarm)
                    && (alarms.get(alarm).period() > 0) == repeating) {
                return alarm;
            }
        }
        return NONE;
    }

    /**
     * Restarts the idle time of a row; only if the type {@link #expires}. Call it before the handler: it is no part of
     * that call, so it also holds if the handler refuses.
     */
    public void renew(MemorySegment chunk, long row, long now) {
        long due = idleDeadline(now);
        long before = due(idle, chunk, row);
        if (due != before) {
            if (RowAlarm.isEarlier(due, before)) {
                clock.dueEarlier(chunk.get(RowAccess.LONG, row + StateLayout.ID_OFFSET), due);
            }
            chunk.set(RowAccess.LONG, row + distances[idle], due);
        }
    }

    /** Whether a row comes from a build in which its type did not yet {@linkplain #expires expire}. */
    public boolean lacksDeadline(MemorySegment chunk, long row) {
        return due(idle, chunk, row) == RowAlarm.UNSET;
    }

    private long idleDeadline(long now) {
        if (now != deadlineAsOf) {
            long idleTime = alarms.get(idle).period();
            long step = idleTime / IDLE_STEPS;
            deadline = (now + idleTime + step - 1) / step * step;
            deadlineAsOf = now;
        }
        return deadline;
    }
}
