package io.kay.internal.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.internal.transaction.EarlierRows;
import io.kay.internal.transaction.ReadView;
import io.kay.internal.turn.run.Partition;

/**
 * How one pass of a query deals with the transactions that run beside it; see {@link WholeRead}. Any thread.
 *
 * @param view the number of its read view in all domains
 * @param copiesLargeValues whether that view does
 * @param owners if the claims of unique values have led to the candidates, these; else null
 * @param overlap shared by all passes of one attempt in one process
 * @param openings by domain, the {@link ReadView#opening} of the view; shared likewise
 */
record Sight(Step step, long view, boolean copiesLargeValues, @Nullable List<Long> owners, Overlap overlap,
        Map<Integer, Long> openings) {

    /** For a pass that reads each row as it finds it. */
    static final Sight ANY = new Sight(Step.ANY, 0, false, null, 0);

    /** The last three are the rounds of a read view. */
    enum Step {
        ANY,
        /** It reads the present rows, and gives up if a transaction has changed any since the attempt began. */
        CHECK,
        /** It opens the view, and waits until earlier messages are handled. */
        OPEN,
        FIX,
        READ
    }

    /** How the changes of transactions lie to the time of one attempt, in the partitions that it has read. */
    static final class Overlap {

        private final long start;
        /** The nanoseconds from the start to the latest change. */
        private final AtomicLong latest = new AtomicLong(-Long.MAX_VALUE / 8);

        Overlap(long start) {
            this.start = start;
        }

        private void add(long change) {
            if (change - start > latest.get()) {
                latest.accumulateAndGet(change - start, Math::max);
            }
        }

        /** Equal times count, as a clock may be coarse, or stand still in a simulation. */
        boolean exists() {
            return latest.get() >= 0;
        }

        /** The nanoseconds since the latest change. */
        long quiet(long now) {
            return now - start - latest.get();
        }
    }

    /** For an attempt that begins at a time in nanoseconds. */
    Sight(Step step, long view, boolean copiesLargeValues, @Nullable List<Long> owners, long now) {
        this(step, view, copiesLargeValues, owners, new Overlap(now), new ConcurrentHashMap<>());
    }

    Sight at(Step next) {
        return new Sight(next, view, copiesLargeValues, owners, overlap, openings);
    }

    Sight among(List<Long> candidates) {
        return new Sight(step, view, copiesLargeValues, candidates, overlap, openings);
    }

    /** Whether it reads, and sees each transaction whole or not at all. */
    boolean isWhole() {
        return step == Step.CHECK || step == Step.READ;
    }

    /** Whether it has waited for earlier messages already, when its view was opened. */
    boolean readsView() {
        return step == Step.READ;
    }

    /** Whether its result is used. If not, it needs no commit. */
    boolean reads() {
        return step != Step.OPEN && step != Step.FIX;
    }

    /** The way to its rows. A transaction may have moved a unique value, and only the partitions know from where. */
    AccessPath access(AccessPath ofPlan) {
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
        check(partition.turn().changedByTransaction());
        if (step == Step.CHECK) {
            return null;
        }
        EarlierRows rows = viewIn(host).in(partition.mailbox());
        return switch (rows.beginReading()) {
            case null -> rows;
            case Shortage lack when lack.isPassing() -> throw lack;
            case Shortage lack -> throw Shortage
                    .tooLarge("with its copies of the instances that transactions changed meanwhile, "
                            + lack.getMessage());
            case OutOfMemoryError full -> throw full;
            default -> throw lost();
        };
    }

    /** For the asker on another machine: the nanoseconds since the latest change, and each domain with its opening. */
    List<Long> report(long now) {
        List<Long> report = new ArrayList<>();
        if (step != Step.ANY) {
            report.add(overlap.quiet(now));
            openings.forEach((domain, opening) -> report.addAll(List.of((long) domain, opening)));
        }
        return report;
    }

    /** Takes the {@link #report} of another machine. Throws a {@link Shortage} if the query has to begin again. */
    void heard(List<Long> report, long now) {
        if (isWhole() && !report.isEmpty()) {
            long quiet = report.getFirst();
            check(now - (quiet - quiet / 5)); // this clock may be a fifth slower than that one, as for a lease
        }
        for (int i = 1; i < report.size(); i += 2) {
            requireSame(Math.toIntExact(report.get(i)), report.get(i + 1));
        }
    }

    private void requireSame(int domain, long opening) {
        if (openings.computeIfAbsent(domain, _ -> opening) != opening) {
            throw lost();
        }
    }

    private void check(long change) {
        overlap.add(change);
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

    private static Shortage lost() {
        return Shortage.busy("Domains have moved or restarted each time that it read beside transactions");
    }
}
