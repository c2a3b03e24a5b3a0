package io.kay.internal.timer;

import static io.kay.internal.timer.SystemTime.MILLISECOND;
import static io.kay.internal.timer.SystemTime.SECOND;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

import io.kay.internal.commit.Commits;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.door.Durability;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Routing;

/**
 * Measures the time in which calls are refused, as that is not idle time. Each actor type with idle expiry has a
 * <em>grace period</em>. It grows during an outage, up to the type's idle time, and runs down afterwards. No instance
 * expires before it is over. Partitions learn it only from their {@linkplain Tick ticks}, so a replay decides as the
 * run did.
 *
 * <p>The time between two checks counts as an outage if either of them finds one. So a mistake only delays an expiry.
 * Any thread; no lock of the engine is taken under its own. Times are in nanoseconds.
 *
 * <pre>
 * stored  | for each type with idle expiry: int number | long grace period |
 * </pre>
 */
public final class Outages {

    /** The time between two regular checks. A commit that takes longer is stalled. */
    static final long PERIOD = SECOND;

    /** If checks are so far apart, the process has been frozen. */
    private static final long FROZEN = 5 * PERIOD;
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final SystemTime time;
    private final Durability durability;
    private final Commits commits;
    private final BlockPool blocks;
    /** By the number of the type. Never changes; its values are guarded by this object, as are the fields below. */
    private final Map<Integer, Grace> types = new LinkedHashMap<>();
    /** The last time of the expiry clock at which the previous run is known to have served. */
    private long stopped = UNKNOWN;
    private boolean started;
    /** The last durable commit, and the uptime since which a later one has been awaited. */
    private long durable;
    private long awaitedSince = UNKNOWN;

    private static final class Grace {
        final RegisteredType<?> type;
        final long idleTime;
        long left;
        /** What the last check found, and its uptime. */
        boolean refusing;
        long refusals;
        long checked;

        Grace(RegisteredType<?> type, AlarmDefinition idle) {
            this.type = type;
            this.idleTime = Math.min(idle.period(), SystemTime.NEVER / 4000) * 1000; // sums must not overflow
        }

        void add(long nanos) {
            left = Math.clamp(left + Math.min(nanos, idleTime), 0, idleTime);
        }
    }

    Outages(Routing routing, Durability durability, Commits commits, SystemTime time) {
        this.time = time;
        this.durability = durability;
        this.commits = commits;
        this.blocks = routing.blocks();
        for (RegisteredType<?> type : routing.registry().types()) {
            for (AlarmDefinition alarm : type.definition().alarms()) {
                if (alarm.idle()) {
                    types.put(type.number(), new Grace(type, alarm));
                }
            }
        }
    }

    /** Whether any actor type has idle expiry. */
    boolean areMeasured() {
        return !types.isEmpty();
    }

    /** Notes when the previous run ended, by the expiry clock. Only the first call counts. Before the start. */
    public synchronized void stoppedAt(long expiryTime) {
        if (stopped == UNKNOWN) {
            stopped = expiryTime;
        }
    }

    /** The system begins to serve: the downtime ends. */
    synchronized void start() {
        long downtime = stopped == UNKNOWN ? 0 : Math.max(0, time.now() - time.jumps().latest().lag - stopped);
        for (Grace grace : types.values()) {
            grace.add(downtime);
            grace.checked = time.uptime();
        }
        started = true;
        check();
    }

    /** The grace period of a type in milliseconds, for a tick that is sent now. */
    public long graceMillis(RegisteredType<?> type) {
        Grace grace = types.get(type.number());
        if (grace == null) {
            return 0;
        }
        synchronized (this) {
            check(grace);
            return grace.left / MILLISECOND;
        }
    }

    /** Continues from the grace period in a tick of the journal. Before the start. */
    synchronized void replayed(RegisteredType<?> type, long graceMillis) {
        Grace grace = types.get(type.number());
        if (grace != null) {
            grace.left = 0;
            grace.add(graceMillis * MILLISECOND);
        }
    }

    /** Checks all types. A check just before a change and one just after it make its time exact. */
    synchronized void check() {
        for (Grace grace : types.values()) {
            check(grace);
        }
    }

    private void check(Grace grace) {
        if (!started) {
            return;
        }
        long now = time.uptime();
        long passed = now - grace.checked;
        long refusals = refusals(grace.type);
        boolean refusing = isCommitStalled(now) || durability.storageFault() != null || grace.type.isPaused();
        boolean frozen = passed >= FROZEN && !time.source().isVirtual();
        grace.add(refusing || grace.refusing || refusals != grace.refusals || frozen ? passed : -passed);
        grace.refusing = refusing;
        grace.refusals = refusals;
        grace.checked = now;
    }

    /** Counts the calls that found an inbox full, or no memory. Births do not count: only expiry may make room for them. */
    private long refusals(RegisteredType<?> type) {
        long refusals = blocks.failures();
        for (Mailbox mailbox : type.mailboxes()) {
            refusals += mailbox.counters().rejected();
        }
        return refusals;
    }

    private boolean isCommitStalled(long now) {
        boolean awaited = commits.isWanted();
        if (!awaited || awaitedSince == UNKNOWN || commits.durable() != durable) {
            durable = commits.durable();
            awaitedSince = awaited ? now : UNKNOWN;
            return false;
        }
        return now - awaitedSince >= PERIOD;
    }

    /** The stored form, at a cut; empty if no type has idle expiry. */
    public synchronized byte[] save() {
        check();
        ByteBuffer out = ByteBuffer.allocate(types.size() * (Integer.BYTES + Long.BYTES));
        types.forEach((number, grace) -> out.putInt(number).putLong(grace.left));
        return out.array();
    }

    /** Continues from what {@link #save} returned. Before the start. */
    public synchronized void restore(ByteBuffer in) {
        while (in.hasRemaining()) {
            Grace grace = types.get(in.getInt());
            long left = in.getLong();
            if (grace != null) {
                grace.left = Math.min(left, grace.idleTime);
            }
        }
    }
}
