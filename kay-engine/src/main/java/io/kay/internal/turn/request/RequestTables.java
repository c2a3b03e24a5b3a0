package io.kay.internal.turn.request;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.turn.TurnState;

/**
 * The request tables in the instances of one partition, or in its tombstones. A hidden alarm compacts each, so that an instance which hears nothing
 * more still gives its memory back. Owner only.
 */
public final class RequestTables {

    private static final int ABSENT = -1;

    /** Delays the alarm, so that requests with a short keep do not have a large table compacted all the time. */
    private static final long MICROS_PER_ENTRY = 100;

    /** Compacting an empty table, and removing its tombstone, takes as long as so many entries. */
    private static final int ENTRIES_PER_ROW = 16;

    private final TurnState turn;
    private final InstanceStore store;
    private final int table;
    private final int alarm;
    /** The alarm's number; it is the last one. */
    private final int alarmNumber;

    public RequestTables(TurnState turn) {
        this(turn, turn.store());
    }

    RequestTables(TurnState turn, InstanceStore store) {
        this.turn = turn;
        this.store = store;
        this.table = offset(store.layout(), RequestTable.FIELD);
        this.alarm = offset(store.layout(), RequestTable.ALARM);
        this.alarmNumber = alarm == ABSENT ? ABSENT : turn.type().definition().alarms().size() - 1;
    }

    private static int offset(StateLayout layout, String name) {
        return layout.fields()
                .stream()
                .filter(field -> field.name().equals(name))
                .mapToInt(StateField::offset)
                .findFirst()
                .orElse(ABSENT);
    }

    /** Whether the rows have tables. */
    boolean exist() {
        return table != ABSENT;
    }

    /** The time of the running or next handler, in microseconds of the expiry clock. */
    long now() {
        return turn.time().expiryMicros();
    }

    /** Reads no clock: during a restore, that would give a replay the present time. */
    boolean isEmpty(int row) {
        return new RequestTable(store.tails(), store.chunk(row), store.offset(row), table, 0).bytes() == 0;
    }

    /** Whether a row has the id of a request, for a look between turns. */
    boolean has(int row, RequestTable.Request request) {
        long now = turn.time().peekExpiryMicros();
        return new RequestTable(store.tails(), store.chunk(row), store.offset(row), table, now).find(request) != null;
    }

    RequestTable of(int row) {
        return new RequestTable(store.tails(), store.chunk(row), store.offset(row), table, now());
    }

    /** Begins a new call on a row: an undo goes back no further than this. */
    void beginChange(int row) {
        if (store.equals(turn.store())) {
            store.touch(row);
            turn.dispatcher().at(store.chunk(row), store.offset(row));
        } else {
            store.settle();
            store.touch(row);
            store.tails().enter();
            turn.watermark().raise(); // it notices only changes of instances by itself
        }
    }

    /** A touched row is about to get an entry that expires at a time. */
    void expect(int row, long expiry) {
        long due = expiry + MICROS_PER_ENTRY * of(row).entries();
        if (RowAlarm.isEarlier(due, store.chunk(row).get(RowAccess.LONG, alarmAt(row)))) {
            setAlarm(row, due);
        }
    }

    /** Whether an alarm is the one that calls for {@link #compact}. */
    public boolean isAlarm(int number) {
        return number == alarmNumber;
    }

    /** Drops the expired requests of a row. Returns whether any remain. */
    public boolean compact(int row) {
        beginChange(row);
        turn.spend(ENTRIES_PER_ROW + of(row).entries());
        long due = of(row).compact();
        setAlarm(row, due == RequestTable.NOTHING_LEFT ? RowAlarm.UNSET : due);
        return due != RequestTable.NOTHING_LEFT;
    }

    private void setAlarm(int row, long due) {
        store.chunk(row).set(RowAccess.LONG, alarmAt(row), due);
        store.alarms().include(row);
    }

    private long alarmAt(int row) {
        return store.offset(row) + store.layout().distance(alarm);
    }
}
