package io.kay.inspect;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.LongFunction;

import org.jspecify.annotations.Nullable;

import io.kay.Instance;
import io.kay.state.StateReader;
import io.kay.state.Tails;

/** Keeps the instances with the highest or lowest values of a field. Among equal values it keeps those seen first. */
final class TopScan implements ScanVisitor<List<Instance<?>>> {

    private final NumericField field;
    private final int limit;
    private final int sign;

    /** The candidate to drop next comes first. */
    private final PriorityQueue<Candidate> kept = new PriorityQueue<>(Comparator.reverseOrder());
    private final List<Candidate> withoutPicture = new ArrayList<>();
    private long seen;

    private static final class Candidate implements Comparable<Candidate> {

        final double rank;
        /** Orders values that were rounded to the same rank; zero if the rank is exact. */
        final BigDecimal exactRank;
        final long number;
        final long id;
        @Nullable Instance<?> picture;
        boolean dropped;

        Candidate(double rank, BigDecimal exactRank, long number, long id) {
            this.rank = rank;
            this.exactRank = exactRank;
            this.number = number;
            this.id = id;
        }

        @Override
        public int compareTo(Candidate other) {
            int byRank = other.rank == rank ? other.exactRank.compareTo(exactRank) : Double.compare(other.rank, rank);
            return byRank != 0 ? byRank : Long.compare(number, other.number);
        }
    }

    TopScan(NumericField field, int limit, Order order) {
        this.field = field;
        this.limit = limit;
        this.sign = order == Order.HIGHEST ? 1 : -1;
    }

    @Override
    public void visit(MemorySegment chunk, long row, Tails tails) {
        double value = field.read(chunk, row, tails);
        double rank = sign * value;
        if (Double.isNaN(rank) || (kept.size() == limit && rank < kept.element().rank)) {
            return;
        }
        BigDecimal exact = field.exact(chunk, row, tails, value);
        BigDecimal exactRank = exact == null ? BigDecimal.ZERO : exact.multiply(BigDecimal.valueOf(sign));
        if (kept.size() == limit) {
            if (rank == kept.element().rank && exactRank.compareTo(kept.element().exactRank) <= 0) {
                return;
            }
            kept.remove().dropped = true;
        }
        Candidate candidate = new Candidate(rank, exactRank, seen++, StateReader.id(chunk, row));
        kept.add(candidate);
        withoutPicture.add(candidate);
    }

    /** Reads the chosen instances while they still have the values for which they were chosen. */
    @Override
    public void pause(LongFunction<Optional<Instance<?>>> pictures) {
        for (Candidate candidate : withoutPicture) {
            if (!candidate.dropped) {
                candidate.picture = pictures.apply(candidate.id).orElseThrow();
            }
        }
        withoutPicture.clear();
    }

    @Override
    public int keptPictures() {
        return limit;
    }

    @Override
    public List<Instance<?>> finish() {
        return kept.stream().sorted().<Instance<?>>mapMulti((candidate, next) -> {
            if (candidate.picture != null) {
                next.accept(candidate.picture);
            }
        }).toList();
    }
}
