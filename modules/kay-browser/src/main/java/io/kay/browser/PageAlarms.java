package io.kay.browser;

import io.kay.Fate;
import io.kay.World;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.AlarmRules;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.row.AlarmClock;
import io.kay.internal.row.RowAlarm;

/** The alarms of one actor type in a page. A page has few instances, so a tick looks at all rows. */
final class PageAlarms implements AlarmClock {

    private final PageClock clock;
    private final PageInstances instances;
    private final Dispatcher dispatcher;
    private final AlarmRules rules;
    private final int count;
    /** No alarm is due before this time. A tick makes it exact. */
    private long earliest = RowAlarm.NEVER;

    // The tick under way
    private long time;
    private int row;
    private int alarm;
    /** A bit for each alarm of the row that has fired. */
    private long fired;

    PageAlarms(ActorTypeDefinition<?> type, PageInstances instances, Dispatcher dispatcher, PageClock clock) {
        this.clock = clock;
        this.instances = instances;
        this.dispatcher = dispatcher;
        this.count = type.alarms().size();
        this.rules = new AlarmRules(type, this);
        dispatcher.alarmClock(this);
    }

    @Override
    public long now() {
        return clock.micros();
    }

    @Override
    public void dueEarlier(long id, long due) {
        earliest = Math.min(earliest, due);
    }

    long earliest() {
        return earliest;
    }

    /** An instance is born or addressed alone, so its idle time begins again. */
    void renew(int used) {
        if (rules.expires()) {
            rules.renew(instances.chunk(used), instances.offset(used), now());
        }
    }

    /** Begins a tick. No message may be handled until {@link #findDue} returns false. */
    void tick(long at) {
        time = at;
        row = 0;
        earliest = RowAlarm.NEVER;
    }

    /** Moves to the next alarm that is due. Returns false at the end of the tick. */
    boolean findDue() {
        while (row < instances.count()) {
            alarm = rules.firstDue(instances.chunk(row), instances.offset(row), time, fired);
            if (alarm != AlarmRules.NONE) {
                fired |= 1L << alarm;
                return true;
            }
            for (int each = 0; each < count; each++) {
                long due = rules.due(each, instances.chunk(row), instances.offset(row));
                if (due != RowAlarm.UNSET) {
                    earliest = Math.min(earliest, due);
                }
            }
            row++;
            fired = 0;
        }
        return false;
    }

    /** Calls the handler of the alarm that was found. */
    void fire(World world) {
        if (rules.isIdle(alarm)
                && rules.firstSet(instances.chunk(row), instances.offset(row), false) != AlarmRules.NONE) {
            renew(row); // an instance that waits for an alarm is not idle
        } else if (rules.fire(alarm, instances.chunk(row), instances.offset(row), dispatcher, world) == Fate.DIE) {
            instances.remove(row); // the last row takes its place, and comes next
            fired = 0;
        }
    }

    /** After its handler was rolled back, the alarm would be due again. Skips it, and returns what to call it. */
    String skip() {
        rules.advance(alarm, instances.chunk(row), instances.offset(row), dispatcher);
        return rules.subject(alarm);
    }
}
