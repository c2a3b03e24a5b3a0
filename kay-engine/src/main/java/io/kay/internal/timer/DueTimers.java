package io.kay.internal.timer;

import static io.kay.internal.timer.SystemTime.MILLISECOND;
import static io.kay.internal.timer.SystemTime.plus;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.internal.door.Overload;
import io.kay.internal.extension.StoredQueue;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.memory.Words;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.Origin;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.message.Block;

/**
 * Fires the timers of one partition that are due by a tick, a block at a time. Messages to the partition's own
 * instances are read before the tick, so they take its place in the inbox. All others are sent. Owner only.
 */
public final class DueTimers {

    private static final Logger LOG = LoggerFactory.getLogger(DueTimers.class);
    private static final int FIRINGS_PER_STEP = 256;
    /** A fired message cannot wait any more, so few of them may be on their way when their handlers fill a queue. */
    private static final int FIRINGS_OF_PUBLISHERS = 16;
    /** Without a limit, a timer that is faster than its handler would make each tick longer than the one before. */
    private static final int CATCH_UPS_PER_TICK = 1 << 16;
    /** If the wall clock has gained more than this on the uptime, the system was down or the clock has jumped. */
    private static final long MIN_DOWNTIME = 100 * MILLISECOND;
    /** How often timers that wait for room in a queue look for it. */
    private static final long WHILE_FULL = 100 * MILLISECOND;

    private final PartitionTimers timers;
    private final TimerHost system;
    private final Registry registry;
    private final InboxReader inbox;
    private final PartitionTime time;
    /** The epoch for which the named timers were last pulled back. */
    private @Nullable ClockEpoch pulledBack;
    /** The tick under way, and the first number that was set after it began: those timers wait for the next one. */
    private @Nullable Tick current;
    private long firstNew;
    private int caughtUp;
    private int left;
    private @Nullable Block fired;
    private boolean lackedMemory;

    public DueTimers(PartitionTimers timers, InboxReader inbox, PartitionTime time) {
        this.time = time;
        this.timers = timers;
        this.system = timers.system;
        this.registry = system.registry;
        this.inbox = inbox;
    }

    /** Fires some timers. Returns whether none was left. */
    public boolean fire(Tick tick, Outbox outbox) {
        if (time.isRevoked(tick.now())) {
            return true;
        }
        if (time.epoch() != pulledBack && time.epoch().followsJumpBack() && time.isOfEpoch(tick)) {
            pulledBack = time.epoch();
            timers.pullBack(tick);
        }
        int most = timers.mailbox.type().publishes() ? FIRINGS_OF_PUBLISHERS : FIRINGS_PER_STEP;
        left = most;
        try {
            StoredTimer other;
            while ((other = fireOwn(tick, outbox)) != null) {
                send(other, tick, outbox);
            }
            lackedMemory = false;
        } catch (OutOfMemoryError e) { // the timer stays due
            if (!lackedMemory) {
                LOG.warn("The messages of timers in {} are delayed: there is no memory for them", timers.mailbox, e);
            }
            lackedMemory = true;
            timers.ticker.backOff();
        } finally {
            if (fired != null) {
                fired.origin(Origin.TIMER);
                outbox.tap().publishes(timers.mailbox.lane(), fired);
                inbox.inbox.bypassed(fired.messages(), fired.end());
                inbox.readFirst(List.of(fired));
                fired = null;
            }
        }
        return left == most;
    }

    /** The tick has ended. */
    public void done() {
        current = null;
        synchronized (timers) {
            timers.announce();
        }
    }

    /** Fires up to a timer that must be sent, and returns that: sending may run user code, so it needs no lock held. */
    private @Nullable StoredTimer fireOwn(Tick tick, Outbox outbox) {
        synchronized (timers) {
            if (!tick.equals(current)) {
                current = tick;
                firstNew = timers.nextNumber(PartitionTimers.UNNAMED);
                caughtUp = 0;
            }
            TimerTable table;
            while (left > 0 && (table = mostOverdue(tick)) != null) {
                int row = table.firstToFire(timeOf(tick, table));
                if (table.rows.number(row) >= firstNew) {
                    return null;
                }
                if (isPaused(table.rows, row, tick)) {
                    advance(table, row, tick, true);
                } else if (waitsForQueue(table.rows.tag(row))) {
                    timers.ticker.backOff(WHILE_FULL);
                    return null;
                } else if (tick.paused() || !isOwn(table.rows, row)) {
                    return StoredTimer.at(table.rows, row);
                } else if (append(table.rows, row, outbox)) {
                    advance(table, row, tick, false);
                } else {
                    return null;
                }
            }
            return null;
        }
    }

    private @Nullable TimerTable mostOverdue(Tick tick) {
        TimerTable best = null;
        long most = 0;
        for (TimerTable table : timers.tables) {
            long late = table.live() == 0 ? -1 : timeOf(tick, table) - table.earliest();
            if (late > most || (late == most
                    && (best == null || table.rows.number(table.first()) < best.rows.number(best.first())))) {
                best = table;
                most = late;
            }
        }
        return best;
    }

    private static long timeOf(Tick tick, TimerTable table) {
        return table.isNamed() ? tick.now() : tick.uptime();
    }

    /** Whether a repeating timer skips this time. In a replay, only the tick tells that there was a panic. */
    private boolean isPaused(TimerRows rows, int row, Tick tick) {
        return rows.repeat(row) != Repeat.ONCE
                && (system.panics.reason(rows.to(row)) != null || whyBlocked(rows.tag(row)) != null
                        || (tick.paused() && timers.mailbox.type().equals(registry.typeOf(rows.to(row)))));
    }

    /**
     * Whether a message would add events or tasks to a full queue. Its timer stays due, and the later ones stay behind it to keep
     * their order. No timer waits for a full memory, as it may be what makes room.
     */
    private boolean waitsForQueue(short tag) {
        String reason = whyBlocked(tag);
        return reason != null && reason.contains(StoredQueue.PUBLISHES_FOR);
    }

    private @Nullable String whyBlocked(short tag) {
        Overload overload = system.ingress.overload();
        return overload.isActive() ? overload.whyBlocked(registry.messages().of(tag).codec().type()) : null;
    }

    private boolean isOwn(TimerRows rows, int row) {
        long to = rows.to(row);
        return registry.lane(to, registry.messages().of(rows.tag(row))) == timers.mailbox.lane()
                && (!KeySuffix.isNamedBy(to) || registry.isAlone() || system.recipientNow(rows.spec(row)) == to);
    }

    /** Returns false if the block is full. */
    private boolean append(TimerRows rows, int row, Outbox outbox) {
        long to = rows.to(row);
        byte kind = endsWithRecipient(rows.repeat(row), to) ? Envelope.TIMED : Envelope.MESSAGE;
        int payload = rows.length(row);
        int padded = Envelope.size(kind) + Words.forBytes(payload) * Long.BYTES;
        Block block = fired;
        if (block == null) {
            block = outbox.shelf().acquire(padded);
            block.fill(system.ticks().time().source().nanoTime());
            fired = block;
        } else if (block.free() < padded) {
            return false;
        }
        int start = block.end();
        int length = Envelope.size(kind) + payload;
        Envelope.write(block, start, length, rows.tag(row), kind, to, rows.number(row), 0);
        if (kind == Envelope.MESSAGE && Id.slot(to) != Id.ALL_SLOTS) {
            Envelope.markFromTimer(block, start);
        }
        rows.copyMessage(row, payload, block, start + Envelope.size(kind));
        block.append(start + length, false);
        if (system.probe != null) {
            system.probe.fires(timers.name(rows.number(row)), to, system.message(rows.spec(row)), true);
        }
        return true;
    }

    private static boolean endsWithRecipient(Repeat repeat, long to) {
        return repeat != Repeat.ONCE && Id.version(to) != 0;
    }

    private void send(StoredTimer timer, Tick tick, Outbox outbox) {
        Repeat repeat = timer.spec().repeat();
        EncodedMessage message = system.message(timer.spec());
        long to = system.recipientNow(timer.spec());
        boolean room = repeat == Repeat.ONCE || system.ingress.hasRoom(to, message.type());
        if (room && system.probe != null) {
            system.probe.fires(timers.name(timer.number()), to, message, false);
        }
        if (room && endsWithRecipient(repeat, to)) {
            outbox.sendTimed(to, message, timer.number());
        } else if (room && Id.slot(to) != Id.ALL_SLOTS) {
            outbox.sendFromTimer(to, message);
        } else if (room) {
            outbox.send(to, message);
        }
        synchronized (timers) {
            TimerTable table = timers.table(timer.number());
            int row = table.find(timer.number());
            if (row == TimerTable.NONE) { // cancelled meanwhile
                left--;
            } else if (room || repeat == Repeat.SKIPPING) {
                advance(table, row, tick, false);
            } else {
                left--;
                postpone(table, row, timer.due() - timer.lag(), plus(timeOf(tick, table), MILLISECOND));
            }
        }
    }

    /** Ends a timer that has fired, or gives it its next time. */
    private void advance(TimerTable table, int row, Tick tick, boolean skipMissed) {
        TimerRows rows = table.rows;
        left--;
        if (rows.repeat(row) == Repeat.ONCE || rows.isEnding(row)) {
            table.remove(row);
            return;
        }
        long now = timeOf(tick, table);
        long period = rows.interval(row);
        long next = plus(rows.due(row) - rows.lag(row), period);
        long downtime = tick.now() - tick.uptime();
        boolean catchesUp = rows.repeat(row) == Repeat.CATCHING_UP && !skipMissed
                && !(table.isNamed() && downtime - rows.downtime(row) > MIN_DOWNTIME);
        rows.downtime(row, downtime);
        if (next <= now && !catchesUp) {
            next = plus(now - (now - next) % period, period);
        }
        postpone(table, row, next, next <= now && ++caughtUp > CATCH_UPS_PER_TICK ? now + 1 : next);
    }

    private static void postpone(TimerTable table, int row, long planned, long until) {
        long due = Math.max(0, until); // a timer of snapshot format 1 or 2 may have missed times before uptime 0
        table.rows.lag(row, due - planned);
        table.schedule(row, due);
    }
}
