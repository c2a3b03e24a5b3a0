package io.kay.inspect;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Instance;
import io.kay.KeyAddress;
import io.kay.api.Internal;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.Spelling;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.memory.SlotScan;
import io.kay.internal.query.filter.RowFilter;
import io.kay.internal.row.StateField;
import io.kay.internal.sample.Ranking;
import io.kay.internal.turn.run.Backlog;
import io.kay.query.Condition;

/**
 * Reads the instances of one actor type by slot or by rank, between turns, also while the system is panicked. Any thread.
 */
@SuppressWarnings("doclint:missing")
@Internal
public final class RowReader {

    /** Each slice waits for a turn, so shorter ones would make a picture of a busy system late. */
    private static final long SLICE_NANOS = 1_000_000;
    /** Instances between two clock reads. */
    private static final int STEP = 256;
    private static final Duration LONGEST_SCAN = Duration.ofMinutes(1);

    private final Inspection inspection;
    private final ActorTypeDefinition<?> type;
    private final int partitions;

    /**
     * Reads nothing yet.
     *
     * @throws IllegalArgumentException if there is no such type
     */
    public RowReader(Inspector inspector, String name) {
        inspection = inspector.inspection();
        type = inspector.named(name);
        partitions = inspection.partitions(type).size();
    }

    /** The fields that the application has declared. */
    public List<StateField> fields() {
        return type.layout().fields().stream().filter(field -> !field.isHidden()).toList();
    }

    /**
     * The field of a column.
     *
     * @throws IllegalArgumentException if there is none of this name
     */
    public StateField withColumn(String name) {
        List<StateField> possible = fields().stream().filter(ColumnSweep::supports).toList();
        List<String> names = possible.stream().map(StateField::name).toList();
        return possible.stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(type.name() + " has no column " + name
                        + Spelling.hint(name, names) + "; its numbers, times, enums and booleans are " + names));
    }

    /** Prepares a sweep whose bytes 1 to 255 are the values in a range, or ordinals plus one. */
    public ColumnSweep column(String field, double from, double to) {
        return new ColumnSweep(type.layout(), withColumn(field), null, from, to);
    }

    /** Prepares a sweep whose byte is 2 for a match, and 1 for any other instance. */
    public ColumnSweep population(@Nullable Condition<?> matches) {
        return new ColumnSweep(type.layout(), null, matches == null ? null : new RowFilter(type, matches), 0, 0);
    }

    /**
     * Adds the next slice of instances to a sweep.
     *
     * @param cursor as in {@link io.kay.AnswerPage}
     * @return the next cursor
     */
    public CompletableFuture<Long> sweep(ColumnSweep sweep, long cursor) {
        SlotCursor from = SlotCursor.decode(cursor, partitions);
        return inspection.read(type, from.partition(), owner -> {
            long start = inspection.nanoTime();
            InstanceStore store = owner.store();
            SlotScan slots = new SlotScan(store, from.slot());
            int seen = 0;
            for (int row = slots.next(); row != InstanceStore.NONE; row = slots.next()) {
                sweep.add(store.chunk(row), store.offset(row), store.tails());
                if (++seen % STEP == 0 && inspection.nanoTime() - start >= SLICE_NANOS) {
                    break;
                }
            }
            sweep.took(inspection.nanoTime() - start);
            return slots.cursor(from, partitions).encoded();
        });
    }

    /** The instance of this domain with a key. It overtakes queued messages. */
    public <A> CompletableFuture<Optional<Id<A>>> withKey(KeyAddress<A> key) {
        return inspection.find(key);
    }

    /** The instances that got the most messages and questions lately. It starts the sampling, or prolongs it. */
    public Ranking.Calls hottest(int limit) {
        return inspection.sampler().hottest(type, limit);
    }

    /** The instances of a partition for which the most messages wait. */
    public CompletableFuture<Ranking> backlog(int partition, int limit) {
        return inspection.read(type, partition, owner -> Backlog.of(owner, inspection.nanoTime(), limit));
    }

    /** The fields by which instances differ in size. */
    public List<StateField> growing() {
        return fields().stream().filter(LargestInstances::grows).toList();
    }

    /** The instances with the most bytes in their row and some {@link #growing} fields. Cancelling ends the scan. */
    public CompletableFuture<Ranking> largest(List<StateField> measured, int limit) {
        LargestInstances sink = new LargestInstances(type.layout().stride(), measured, limit);
        return inspection.scan(type, scan -> scan.pass(sink).thenApply(LargestInstances::ranking), LONGEST_SCAN);
    }

    /** The key and the status of a ranked instance. */
    public CompletableFuture<Ranking.Label> label(long id) {
        return inspection.read(type, Id.slot(id) % partitions, owner -> {
            int row = owner.store().find(id);
            KeyedRows keys = owner.store().keys();
            String key = keys == null || row == InstanceStore.NONE ? null : keys.showKeyOf(row);
            if (owner.turn().paused().reason(id) != null) { // also after a failed birth, which leaves no row
                return new Ranking.Label(key, Ranking.Status.PAUSED);
            }
            return new Ranking.Label(key, row == InstanceStore.NONE ? Ranking.Status.DEAD
                    : owner.mailbox().isPaused() ? Ranking.Status.PAUSED : null);
        });
    }

    /** The instance in a slot, which must not be negative. */
    public CompletableFuture<Optional<Instance<?>>> inSlot(int slot) {
        return inspection.read(type, slot % partitions, owner -> {
            int local = slot / partitions;
            int row = local < owner.store().slotLimit() ? owner.store().rowOfSlot(local) : InstanceStore.NONE;
            return row == InstanceStore.NONE ? Optional.empty() : Optional.of(owner.image(row));
        });
    }
}
