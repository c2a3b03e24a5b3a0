package io.kay.internal.timer;

import static io.kay.internal.timer.TimerTable.NONE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.Timer;
import io.kay.internal.commit.CommitOutput;
import io.kay.internal.memory.ChunkSink;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.TimerTableImage;
import io.kay.internal.memory.TrackingBudget;
import io.kay.internal.route.Mailbox;

/**
 * The timers of one partition: all to its instances, and some to many instances or to other domains. Any thread sets
 * and cancels them; only the owner fires them.
 *
 * <p>There are three tables, and the low bits of a timer's number say which one has it. Journaled timers have their
 * own, so a replay can give them their numbers again, in whatever order handlers set others.
 *
 * <p>The lock of this object guards the tables. It is taken after those of an outbox and of {@link NamedTimers}, and
 * before that of the {@link Ticker}.
 */
public final class PartitionTimers {

    static final int UNNAMED = 0;
    static final int JOURNALED = 1;
    static final int NAMED = 2;
    private static final int TABLE_MASK = 3;

    /** Rows compacted for each cancellation, which keeps pace with a thread that does nothing else. */
    private static final int ROWS_PER_CANCEL = 32;
    private static final int ROWS_PER_TURN = 4096;

    final TimerHost system;
    final Mailbox mailbox;
    final Ticker ticker;
    final TimerTable[] tables;
    /** What the ticker knows. */
    private long unnamedDue = SystemTime.NEVER;
    private long namedDue = SystemTime.NEVER;
    private long shortestPeriod = SystemTime.NEVER;
    /** Volatile, as are the next: written under the lock, read without it to spare the lock. */
    private volatile boolean untidy;
    private volatile boolean hadNames;
    private volatile boolean used;

    PartitionTimers(TimerHost system, Mailbox mailbox, ChunkStorage storage) {
        this.system = system;
        this.mailbox = mailbox;
        this.ticker = system.ticks().of(mailbox);
        this.tables = new TimerTable[] {new TimerTable(storage, false), new TimerTable(storage, false),
                new TimerTable(storage, true)};
    }

    /** Whether it has ever had a timer. */
    public boolean isUsed() {
        return used;
    }

    static int tableOf(long number) {
        return Math.min(NAMED, (int) number & TABLE_MASK);
    }

    TimerTable table(long number) {
        return tables[tableOf(number)];
    }

    /** A number above all others. Needs the lock. */
    long nextNumber(int table) {
        long last = Math.max(tables[UNNAMED].lastNumber(),
                Math.max(tables[JOURNALED].lastNumber(), tables[NAMED].lastNumber()));
        return (last | TABLE_MASK) + 1 + table;
    }

    /** The name under which an unnamed timer is listed. */
    public String name(long number) {
        return new TimerNames.Generated(system.registry.domain(), mailbox.type().number(), mailbox.index(), number)
                .toString();
    }

    /** Adds a timer, which must then be {@linkplain #start started}. Nothing has changed if this throws. */
    synchronized TimerHandle add(TimerSpec spec, long due) {
        long number = nextNumber(spec.name() != null ? NAMED : UNNAMED);
        table(number).reserve(spec);
        TimerHandle timer = insert(spec, number, due);
        if (spec.name() != null) {
            tables[NAMED].rows.downtime(timer.row(), system.ticks().downtime());
        }
        if (system.probe != null) {
            system.probe.set(name(number));
        }
        return timer;
    }

    private TimerHandle insert(TimerSpec spec, long number, long due) {
        if (spec.name() != null) {
            hadNames = true;
        }
        if (!used) {
            used = true;
        }
        return new TimerHandle(this, number, table(number).add(spec, number, due));
    }

    /** Adds and starts a timer of an earlier run. It keeps its number if that is still free. */
    synchronized void restore(StoredTimer stored) {
        TimerTable table = table(stored.number());
        long number = stored.number() > table.lastNumber() ? stored.number() : nextNumber(tableOf(stored.number()));
        table.reserve(stored.spec());
        int row = insert(stored.spec(), number, stored.due()).row();
        table.rows.lag(row, stored.lag());
        table.rows.downtime(row, stored.downtime());
        if (stored.ending()) {
            table.endAfterFiring(row);
        }
        table.schedule(row, stored.due());
        announce();
    }

    /** Gives out no number again that a table of a snapshot has used. After its timers are restored. */
    public synchronized void continueAfter(StoredTable stored) {
        tables[stored.table].lastNumber(stored.lastNumber());
    }

    /** Lets a timer fire, and tells the clock. */
    synchronized void start(TimerHandle timer) {
        schedule(timer, 0);
        announce();
    }

    /** Lets a timer fire, an unnamed one later by a delay, unless it has ended or is scheduled. Needs the lock. */
    void schedule(TimerHandle timer, long delay) {
        TimerTable table = table(timer.number());
        int row = row(timer);
        if (row != NONE && table.rows.due(row) < 0) {
            table.schedule(row, SystemTime.plus(table.rows.deadline(row), table.isNamed() ? 0 : delay));
        }
    }

    private int row(TimerHandle timer) {
        TimerTable table = table(timer.number());
        return table.has(timer.row(), timer.number()) ? timer.row() : table.find(timer.number());
    }

    /** Tells the clock what is due next, and the owner whether memory can be freed. Needs the lock. */
    void announce() {
        long unnamed = Math.min(tables[UNNAMED].earliest(), tables[JOURNALED].earliest());
        long named = tables[NAMED].earliest();
        long period = SystemTime.NEVER;
        boolean sparse = false;
        for (TimerTable table : tables) {
            period = Math.min(period, table.shortestPeriod());
            sparse |= table.needsCompaction();
        }
        if (unnamed != unnamedDue || named != namedDue || period != shortestPeriod) {
            unnamedDue = unnamed;
            namedDue = named;
            shortestPeriod = period;
            ticker.timersDue(unnamed, named, period);
        }
        if (sparse != untidy) {
            untidy = sparse;
            if (sparse) { // a task, as a turn that is about to end would miss the flag
                mailbox.executeSoon(this::compact, _ -> {
                });
            }
        }
    }

    /** The wall clock has gone back. Under a right clock, no named timer is further ahead than its delay or period. */
    synchronized void pullBack(Tick tick) {
        long now = tick.now();
        TimerTable table = tables[NAMED];
        TimerRows rows = table.rows;
        for (int row = table.ceiling(0); row < rows.count(); row = table.after(row)) {
            long due = rows.due(row);
            if (due < 0 || rows.isFree(row)) {
                continue;
            }
            rows.downtime(row, Math.min(rows.downtime(row), now - tick.uptime())); // or it catches up the next jump
            long interval = rows.interval(row);
            if (rows.repeat(row) != Repeat.ONCE) {
                table.schedule(row, ClockEpoch.pulledBack(due, interval, now));
            } else if ((due - now) / 2 > interval) {
                table.schedule(row, now + interval);
            }
        }
    }

    /** Ends a timer whose message found its recipient dead. */
    public void cancel(long number) {
        cancel(new TimerHandle(this, number, 0), false);
    }

    /**
     * Ends a timer.
     *
     * @param journaled whether that is in the journal, behind all ticks sent so far. A replay handles those first, so
     *     a timer that is due by one of them must still fire
     */
    synchronized void cancel(TimerHandle timer, boolean journaled) {
        TimerTable table = table(timer.number());
        int row = row(timer);
        if (row == NONE) {
            return;
        }
        long due = table.rows.due(row);
        if (journaled && due >= 0 && ticker.isCovered(due, table.isNamed())) {
            table.endAfterFiring(row);
        } else {
            table.remove(row);
            table.compact(ROWS_PER_CANCEL);
            announce();
        }
    }

    /**
     * Repeats a journaled cancellation. A timer that a replayed handler has set may have another number now, so the
     * nearest one with the same arguments is taken.
     */
    synchronized void replayCancel(long number, TimerSpec spec) {
        TimerTable table = table(number);
        TimerRows rows = table.rows;
        int expected = table.ceiling(number);
        boolean exact = tableOf(number) == JOURNALED;
        for (int step = 0; step <= (exact ? 0 : 2 * rows.count()); step++) {
            int row = step % 2 == 0 ? expected + step / 2 : expected - step / 2 - 1;
            if (row >= 0 && row < rows.count() && !rows.isFree(row) && rows.to(row) == spec.to()
                    && (exact ? rows.number(row) == number
                            : rows.spec(row).isSameAs(spec, system.registry.messages()))) {
                cancel(new TimerHandle(this, rows.number(row), row), true);
                return;
            }
        }
    }

    @Nullable
    TimerHandle find(String name, int hash) {
        if (!hadNames) {
            return null;
        }
        synchronized (this) {
            int row = tables[NAMED].find(name, hash);
            return row == NONE ? null : new TimerHandle(this, tables[NAMED].rows.number(row), row);
        }
    }

    /** Null if the timer has ended. */
    synchronized @Nullable StoredTimer read(TimerHandle timer) {
        TimerRows rows = table(timer.number()).rows;
        int row = row(timer);
        return row == NONE || rows.isEnding(row) ? null : StoredTimer.at(rows, row);
    }

    @Nullable
    TimerSpec spec(TimerHandle timer) {
        StoredTimer stored = read(timer);
        return stored == null ? null : stored.spec();
    }

    /** The numbers of the timers in a table. */
    synchronized long[] numbers(int table) {
        TimerRows rows = tables[table].rows;
        long[] numbers = new long[tables[table].live() - tables[table].ending()];
        for (int row = 0, found = 0; found < numbers.length; row++) {
            if (!rows.isFree(row) && !rows.isEnding(row)) {
                numbers[found++] = rows.number(row);
            }
        }
        return numbers;
    }

    /** The timers without a name whose messages have a tag, the oldest first. */
    public synchronized Map<Timer, TimerSpec> unnamed(short tag) {
        Map<Timer, TimerSpec> found = new LinkedHashMap<>();
        TimerRows rows = tables[UNNAMED].rows;
        for (int row = 0; row < rows.count(); row++) {
            if (!rows.isFree(row) && rows.spec(row).tag() == tag) {
                found.put(new TimerHandle(this, rows.number(row), row), rows.spec(row));
            }
        }
        return found;
    }

    synchronized List<String> names() {
        TimerTable table = tables[NAMED];
        return Arrays.stream(numbers(NAMED)).mapToObj(number -> table.rows.name(table.find(number))).toList();
    }

    /** Number of timers, with or without those that have ended but for a last message. */
    synchronized long count(boolean withEnding) {
        long count = 0;
        for (TimerTable table : tables) {
            count += table.live() - (withEnding ? 0 : table.ending());
        }
        return count;
    }

    public synchronized long bytes() {
        return Arrays.stream(tables).mapToLong(TimerTable::bytes).sum();
    }

    /** Frees some memory of timers that have ended. Returns whether more remains to be done. */
    public boolean compact() {
        if (untidy) {
            synchronized (this) {
                for (TimerTable table : tables) {
                    table.compact(ROWS_PER_TURN);
                }
                announce();
            }
        }
        return untidy;
    }

    /** The tables that were ever used, at a cut. */
    public synchronized List<TimerTableImage> image(String partition, ChunkSink sink) {
        List<TimerTableImage> images = new ArrayList<>();
        for (int table = 0; table < tables.length; table++) {
            TimerTableImage image = tables[table].rows.image(partition, table, tables[table].lastNumber(), sink);
            if (image.lastNumber() > 0) {
                images.add(image);
            }
        }
        return images;
    }

    /** Gives the current snapshot one more chunk. Returns whether there was one. */
    public synchronized boolean saveNext() {
        return Arrays.stream(tables).anyMatch(table -> table.rows.saveNext());
    }

    /** Forgets all changes, and tracks them from here. At a cut. */
    public synchronized void track(TrackingBudget budget) {
        for (TimerTable table : tables) {
            table.rows.track(budget);
        }
    }

    /** Writes the tables that have changed since the last cut, under the key of their partition. */
    public synchronized void writeChanges(CommitOutput out, int partition) {
        for (int table = 0; table < tables.length; table++) {
            tables[table].rows.writeChanges(out, StoredTable.key(partition, table), tables[table].lastNumber());
        }
    }
}
