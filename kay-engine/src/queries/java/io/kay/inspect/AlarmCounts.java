package io.kay.inspect;

import java.lang.foreign.MemorySegment;
import java.util.List;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.query.result.RowSink;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.row.Tails;
import io.kay.internal.sample.DueCounts;
import io.kay.internal.timer.SystemTime;
import io.kay.internal.turn.run.Partition;

/** Counts the alarms of an actor type by due time. */
final class AlarmCounts extends RowSink {

    private static final long UNREAD = Long.MIN_VALUE;

    private final String type;
    private final SystemTime time;
    private final List<Counted> alarms;
    /** In microseconds; read for each slice, as a scan can take seconds. */
    private long now = UNREAD;
    private long expiryNow;

    private record Counted(AlarmDefinition alarm, long distance, DueCounts counts) {}

    AlarmCounts(ActorTypeDefinition<?> type, SystemTime time) {
        this.type = type.name();
        this.time = time;
        this.alarms = type.alarms()
                .stream()
                .filter(alarm -> alarm.idle() || !alarm.name().startsWith("#")) // the others are the engine's
                .map(alarm -> new Counted(alarm, type.layout().distance(alarm.offset()), new DueCounts()))
                .toList();
    }

    boolean isNeeded() {
        return !alarms.isEmpty();
    }

    @Override
    protected void accept(MemorySegment chunk, long row, Tails tails) {
        if (now == UNREAD) {
            now = time.now() / 1000;
            expiryNow = now - time.jumps().latest().lagMicros();
        }
        for (Counted each : alarms) {
            long due = chunk.get(RowAccess.LONG, row + each.distance());
            if (due != RowAlarm.UNSET) {
                each.counts().add(due - (each.alarm().idle() ? expiryNow : now));
            }
        }
    }

    @Override
    public void endSlice(Partition partition) {
        now = UNREAD;
    }

    List<DueView.Group> groups() {
        return alarms.stream()
                .map(each -> DueView.Group.of(type, each.alarm().idle() ? DueView.Kind.IDLE : DueView.Kind.ALARM,
                        each.alarm().name(), each.counts()))
                .toList();
    }
}
