package io.kay.inspect;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Instance;
import io.kay.internal.query.heap.HeapSize;
import io.kay.internal.query.pass.BackgroundScan;
import io.kay.internal.query.result.RowSink;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.Tails;
import io.kay.internal.turn.run.Partition;

/**
 * Keeps the instances with the highest or lowest values of a field. Equal values are ordered as in a page of instances:
 * by partition, then by slot.
 */
final class TopInstances extends RowSink {

    private final BackgroundScan scan;
    private final NumericField field;
    private final int limit;
    private final int sign;
    private final int partitions;

    /** The candidate to drop next comes first. */
    private final PriorityQueue<Candidate> kept = new PriorityQueue<>(Comparator.reverseOrder());
    private final List<Candidate> withoutImage = new ArrayList<>();
    /** Heap that the scan has taken for images which were dropped since. */
    private long spareBytes;

    private static final class Candidate implements Comparable<Candidate> {

        final double rank;
        /** Orders values that were rounded to the same rank; zero if the rank is exact. */
        final BigDecimal exactRank;
        final long position;
        final long id;
        @Nullable Instance<?> image;
        long imageBytes;
        boolean dropped;

        Candidate(double rank, BigDecimal exactRank, long position, long id) {
            this.rank = rank;
            this.exactRank = exactRank;
            this.position = position;
            this.id = id;
        }

        @Override
        public int compareTo(Candidate other) {
            return compareTo(other.rank, other.exactRank, other.position);
        }

        /** Negative if this one is the better. */
        int compareTo(double otherRank, BigDecimal otherExactRank, long otherPosition) {
            int byRank = otherRank == rank ? otherExactRank.compareTo(exactRank) : Double.compare(otherRank, rank);
            return byRank != 0 ? byRank : Long.compare(position, otherPosition);
        }
    }

    TopInstances(BackgroundScan scan, NumericField field, int limit, Order order, int partitions) {
        this.scan = scan;
        this.field = field;
        this.limit = limit;
        this.sign = order == Order.HIGHEST ? 1 : -1;
        this.partitions = partitions;
    }

    CompletableFuture<List<Instance<?>>> read() {
        return scan.pass(this)
                .thenApply(_ -> kept.stream()
                        .sorted()
                        .<Instance<?>>map(candidate -> Objects.requireNonNull(candidate.image))
                        .toList());
    }

    @Override
    protected void accept(MemorySegment chunk, long row, Tails tails) {
        if (field.isAbsent(chunk, row)) {
            return;
        }
        double value = field.read(chunk, row, tails);
        double rank = sign * value;
        if (Double.isNaN(rank) || (kept.size() == limit && rank < kept.element().rank)) {
            return;
        }
        BigDecimal exact = field.exact(chunk, row, tails, value);
        BigDecimal exactRank = exact == null ? BigDecimal.ZERO : exact.multiply(BigDecimal.valueOf(sign));
        long id = StateReader.id(chunk, row);
        long position = ((long) (Id.slot(id) % partitions) << Integer.SIZE) | Id.slot(id);
        if (kept.size() == limit) {
            if (kept.element().compareTo(rank, exactRank, position) <= 0) {
                return;
            }
            Candidate worst = kept.remove();
            worst.dropped = true;
            spareBytes += worst.imageBytes;
        }
        Candidate candidate = new Candidate(rank, exactRank, position, id);
        kept.add(candidate);
        withoutImage.add(candidate);
    }

    /** Reads the chosen instances while they still have the values for which they were chosen. */
    @Override
    public void endSlice(Partition partition) {
        for (Candidate candidate : withoutImage) {
            if (!candidate.dropped) {
                Instance<?> image = partition.image(new Id<>(candidate.id)).orElseThrow();
                candidate.image = image;
                candidate.imageBytes = HeapSize.of(image.state());
                takeHeap(candidate.imageBytes);
            }
        }
        withoutImage.clear();
    }

    private void takeHeap(long bytes) {
        if (bytes > spareBytes) {
            scan.takeHeap(bytes - spareBytes, "ask for fewer instances");
        }
        spareBytes = Math.max(0, spareBytes - bytes);
    }
}
