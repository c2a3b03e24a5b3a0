package io.kay.internal.query.pass;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.InspectionException;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.access.IdLookup;
import io.kay.internal.query.access.Route;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.transaction.EarlierRows;
import io.kay.internal.transaction.ReadView;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Block;

/**
 * How one pass of a query deals with the changes beside it; see {@code WholeRead}. Any thread.
 *
 * @param view the number of its read view in all domains
 * @param cost what that view may cost
 * @param owners if the claims of unique values have led to the candidates, these; else null
 * @param overlap shared by all passes of one attempt in one process
 * @param openings by domain, the {@link ReadView#opening} of the view; shared likewise
 */
public record Sight(Step step, long view, ReadView.Cost cost, @Nullable List<Long> owners, Overlap overlap,
        Map<Integer, Long> openings) {

    /** For a pass that reads each row as it finds it. */
    public static final Sight ANY = new Sight(Step.ANY, 0, ReadView.Cost.SMALL_COPIES, null, 0);

    /** Those from {@link #OPEN} on are the rounds of a read view. */
    public enum Step {
        ANY,
        /** It reads the present rows, and gives up unless there was a moment at which all were as it has read them. */
        CHECK,
        /** It opens the view, and waits until earlier messages are handled. */
        OPEN,
        HOLD,
        FIX,
        RELEASE,
        READ
    }

    /** How changes lie to the time of one attempt, in the partitions that it has read. If the last change of any lies before
     * the first read of any, then all were as they were read in between. A transaction is installed in its partitions at
     * different times, so its changes must lie before the attempt. All times are sequence numbers.
     */
    public static final class Overlap {

        private static final long LONG_AGO = -Long.MAX_VALUE / 8;

        private final long start;
        /** These count from the start. Volatile updates, so that of two readers the later one sees both. */
        private final AtomicLong lastTransaction = new AtomicLong(LONG_AGO);
        private final AtomicLong lastChange = new AtomicLong(LONG_AGO);
        private final AtomicLong firstRead = new AtomicLong(Long.MAX_VALUE);

        Overlap(long start) {
            this.start = start;
        }

        private void add(long transaction, long change, long read) {
            raise(lastTransaction, transaction - start);
            raise(lastChange, change == Block.UNKNOWN ? LONG_AGO : change - start);
            if (read - start < firstRead.get()) {
                firstRead.accumulateAndGet(read - start, Math::min);
            }
        }

        private static void raise(AtomicLong latest, long time) {
            if (time > latest.get()) {
                latest.accumulateAndGet(time, Math::max);
            }
        }

        /** Equal times count, as a clock may be coarse. */
        public boolean exists() {
            return lastTransaction.get() >= 0 || lastChange.get() >= firstRead.get();
        }
    }

    /** For an attempt that begins at a sequence number. */
    public Sight(Step step, long view, ReadView.Cost cost, @Nullable List<Long> owners, long now) {
        this(step, view, cost, owners, new Overlap(now), new ConcurrentHashMap<>());
    }

    public Sight at(Step next) {
        return new Sight(next, view, cost, owners, overlap, openings);
    }

    public Sight among(List<Long> candidates) {
        return new Sight(step, view, cost, candidates, overlap, openings);
    }

    /** Whether it reads, and sees a state that existed. */
    boolean isWhole() {
        return step == Step.CHECK || step == Step.READ;
    }

    /** Whether it has waited for earlier messages already, when its view was opened. */
    public boolean readsView() {
        return step == Step.READ;
    }

    /** Whether its result is used. If not, it needs no commit. */
    boolean reads() {
        return step == Step.ANY || isWhole();
    }

    /** Whether it only tells each domain the next phase of the view. */
    public boolean changesPhase() {
        return step == Step.HOLD || step == Step.FIX || step == Step.RELEASE;
    }

    /** The way to its rows. A transaction may have moved a unique value, and only the partitions know from where. */
    public AccessPath access(AccessPath ofPlan) {
        Route route = owners == null ? ofPlan.route() : new Route.Everywhere();
        if (!reads()) {
            return new AccessPath(route, new IdLookup(List.of()), null);
        }
        return owners == null ? ofPlan : new AccessPath(route, new IdLookup(owners), null);
    }

    /**
     * Precedes the reading of a partition in each turn. Its owner only.
     *
     * @return the rows that take the place of present ones; null if none can
     * @throws Shortage if the query has to begin again
     */
    @Nullable
    EarlierRows enter(QueryHost host, Partition partition) {
        if (!isWhole()) {
            return null;
        }
        long now = host.time.sequence();
        check(partition.turn().changedByTransaction(), partition.changedBefore(now), now);
        if (step == Step.CHECK) {
            return null;
        }
        ReadView found = viewIn(host);
        found.use();
        EarlierRows rows = found.in(partition.mailbox());
        Throwable loss = rows.beginReading();
        if (loss != null && cost == ReadView.Cost.OF_CURSOR) {
            throw lost();
        }
        return switch (loss) {
            case null -> rows;
            case EarlierRows.Outrun _ -> throw Shortage.outrun();
            case Shortage lack when lack.isPassing() -> throw lack;
            case Shortage _ when cost != ReadView.Cost.WAITING -> throw Shortage.outrun();
            case Shortage lack -> throw Shortage
                    .tooLarge("with its copies of the instances that transactions changed meanwhile, "
                            + lack.getMessage());
            case OutOfMemoryError full -> throw full;
            default -> throw lost();
        };
    }

    /** For the asker on another machine: how long ago the last transaction and the last change were, and each domain with its opening. */
    public List<Long> report(long now) {
        List<Long> report = new ArrayList<>();
        if (step != Step.ANY) {
            report.add(now - overlap.start - overlap.lastTransaction.get());
            report.add(now - overlap.start - overlap.lastChange.get());
            openings.forEach((domain, opening) -> report.addAll(List.of((long) domain, opening)));
        }
        return report;
    }

    /** Takes the {@link #report} of another machine. Throws a {@link Shortage} if the query has to begin again. */
    public void heard(List<Long> report, long now) {
        if (isWhole() && !report.isEmpty()) {
            // This clock may be a fifth slower than that one, as for a lease. Of the reads it only knows that they followed the start.
            check(now - report.get(0) / 5 * 4, now - report.get(1) / 5 * 4, overlap.start);
        }
        for (int i = 2; i < report.size(); i += 2) {
            requireSame(Math.toIntExact(report.get(i)), report.get(i + 1));
        }
    }

    private void requireSame(int domain, long opening) {
        if (openings.computeIfAbsent(domain, _ -> opening) != opening) {
            throw lost();
        }
    }

    private void check(long transaction, long change, long read) {
        overlap.add(transaction, change, read);
        if (step == Step.CHECK && overlap.exists()) {
            throw Shortage.ofView();
        }
    }

    /** Throws a {@link Shortage} if the domain has lost it. */
    ReadView viewIn(QueryHost host) {
        ReadView found = host.views().find(view);
        if (found == null) {
            throw lost();
        }
        requireSame(host.registry.domain(), found.opening);
        return found;
    }

    /** Other queries begin again, and so does a cursor that has no page yet. */
    public RuntimeException lost() {
        if (cost == ReadView.Cost.OF_CURSOR && step == Step.READ) {
            return new InspectionException(
                    "A stream has lost the state that it has shown so far: too many instances have"
                            + " changed, a domain has moved, or no page was asked for within the query's timeout. Read it again,"
                            + " or let it show each instance as it finds it, by mayBeStale or @MayBeStale");
        }
        return Shortage.busy("Domains have moved, restarted or not responded each time that it read beside changes");
    }
}
