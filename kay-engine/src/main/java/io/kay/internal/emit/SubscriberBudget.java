package io.kay.internal.emit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.kay.internal.door.QueueLimit;
import io.kay.internal.timer.Timers;

/**
 * Bounds the heap that waits for all subscribers of a process together: for its own, for other pods, and for pages. An
 * actor never waits for a subscriber, so room is made by ending those that are furthest behind. Any thread.
 *
 * <p>Only what is added is reported. What still waits is counted anew whenever a small part of the limit has been
 * added. So a delivery costs nothing here, and no way in which a subscription ends can leave bytes charged.
 */
public final class SubscriberBudget {

    private static final SubscriberBudget OF_PROCESS = new SubscriberBudget();

    /** The backlogs are counted whenever this part of the common limit has been added. */
    private static final int STEP = 64;

    /** The smallest backlogs are spared while they fit into this part of the budget, as their end would free little. */
    private static final int SPARED = 8;

    private static final Duration RECOUNT = Duration.ofSeconds(1);

    private final List<Account> accounts = new CopyOnWriteArrayList<>();
    private final AtomicLong uncounted = new AtomicLong();

    /**
     * Something that waits for a subscriber, or for several.
     *
     * @param waited the nanoseconds for which its oldest part has waited
     * @param end ends those subscribers; it must not block
     */
    public record Backlog(long bytes, long waited, Runnable end) {}

    /** A place where values wait. */
    public interface Holder {

        /** Adds what waits there at present. Bytes that several backlogs share are in only one of them. */
        void addBacklogs(List<Backlog> all);
    }

    /** The budget that all systems on real threads share, as they share the heap. */
    public static SubscriberBudget ofProcess() {
        return OF_PROCESS;
    }

    /** Opens the account of a system, and charges it to that system's common limit of the heap. */
    public Account open(QueueLimit limit, Timers timers) {
        Account account = new Account(limit, timers);
        limit.count(account::reserved);
        return account;
    }

    /** Those who add much wait for this lock, so they cannot fill the heap while another thread makes room. */
    private synchronized void makeRoom(QueueLimit limit) {
        uncounted.set(0);
        List<Backlog> waiting = count();
        long ofOtherQueues = Math.max(0, limit.bytes() - accounts.stream().mapToLong(Account::reserved).sum());
        long allowed = Math.max(limit.share(1), limit.total() / 2 - ofOtherQueues);
        // A backlog may free less than its bytes, if a subscriber that was spared needs the same values.
        for (int before = Integer.MAX_VALUE; sum(waiting) > allowed && waiting.size() < before; waiting = count()) {
            before = waiting.size();
            endFurthestBehind(waiting, allowed);
        }
    }

    private List<Backlog> count() {
        List<Backlog> all = new ArrayList<>();
        accounts.forEach(account -> all.addAll(account.count()));
        return all;
    }

    private static long sum(List<Backlog> backlogs) {
        return backlogs.stream().mapToLong(Backlog::bytes).sum();
    }

    /** The order is by time and not by size, as a burst gives the largest backlog to a subscriber that keeps up. */
    static void endFurthestBehind(List<Backlog> waiting, long allowed) {
        List<Backlog> candidates = new ArrayList<>(waiting);
        candidates.sort(Comparator.comparingLong(Backlog::bytes).reversed());
        for (long spared = 0; candidates.size() > 1 && spared + candidates.getLast().bytes <= allowed / SPARED;) {
            spared += candidates.removeLast().bytes;
        }
        candidates.sort(Comparator.comparingLong(Backlog::waited).reversed());
        long excess = sum(waiting) - allowed;
        for (int i = 0; excess > 0 && i < candidates.size(); i++) {
            candidates.get(i).end.run();
            excess -= candidates.get(i).bytes;
        }
    }

    /** The part of one system. */
    public final class Account {

        private final QueueLimit limit;
        private final Timers timers;
        private final List<Holder> holders = new CopyOnWriteArrayList<>();
        private final AtomicBoolean recountPlanned = new AtomicBoolean();

        /** Volatile: written by whoever counts, and read by the other queues of the system. */
        private volatile long counted;

        /** Whether it has had a charge, or is closed. Volatile: written under the lock of this object. */
        private volatile boolean begun;

        private Account(QueueLimit limit, Timers timers) {
            this.limit = limit;
            this.timers = timers;
        }

        public void add(Holder holder) {
            holders.add(holder);
        }

        /**
         * At most so many bytes have begun to wait. This may end subscribers, so the caller must have no lock that a
         * holder takes.
         */
        public void charge(long bytes) {
            if (!begun) {
                begin();
            }
            if (uncounted.addAndGet(bytes) >= limit.total() / STEP) {
                makeRoom(limit);
            }
        }

        private synchronized void begin() {
            if (!begun) {
                accounts.add(this);
                begun = true;
            }
        }

        /** What other queues must leave to it. The rest gives way, so no call is refused for a stalled client. */
        private long reserved() {
            return Math.min(counted, limit.share(1));
        }

        /** Counts again until nothing waits, so that the other queues get back what subscribers have taken. */
        private List<Backlog> count() {
            List<Backlog> own = new ArrayList<>();
            holders.forEach(holder -> holder.addBacklogs(own));
            counted = sum(own);
            if (!own.isEmpty() && recountPlanned.compareAndSet(false, true)) {
                timers.after(RECOUNT, this::recount);
            }
            return own;
        }

        private void recount() {
            recountPlanned.set(false);
            if (sum(count()) > limit.share(1)) {
                makeRoom(limit);
            }
        }

        /** The system has ended its subscriptions. */
        public synchronized void close() {
            begun = true;
            accounts.remove(this);
            counted = 0;
        }
    }
}
