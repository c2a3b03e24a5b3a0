package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.commit.CommitOutput;
import io.kay.internal.guard.UserCode;
import io.kay.internal.row.Columns;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.Tails;

/**
 * The instances of one partition, in rows without gaps, in order of birth. When an instance dies, the last row moves to
 * its place. Only the owner of the partition may use the store.
 *
 * <p>An id is checked against the id stored in the row. This needs no table of versions and saves a cache miss.
 */
public final class InstanceStore implements Rows {

    /** Returned instead of a row when an id is not alive. */
    public static final int NONE = -1;

    /** So many slots are prefetched at once. A processor waits for about that many cache lines at a time. */
    public static final int SLOTS_AHEAD = 16;

    private static final int CACHE_LINE = 64;
    private static final VarHandle WRITES;

    static {
        try {
            WRITES = MethodHandles.lookup().findVarHandle(InstanceStore.class, "writes", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final StateLayout layout;
    private final boolean columnar;
    /** Offset of the last word of a row that is prefetched. Even a short row may lie in two cache lines. */
    private final long ahead;
    private final int partitionBits;
    final Chunks rows;
    final SlotMap slots;
    private final SlotReservations reservations;
    final TailStore tails;
    private final boolean grows;
    /** Null if the type has no key. */
    private final @Nullable KeyedRows keys;
    private final AlarmIndex alarms;
    private final FieldIndexes indexes;
    /** Whether all unused bytes of rows and tails are zero; see {@link Leftovers}. */
    boolean cleared = true;

    private @Nullable IntConsumer beforeRemoval;
    /** Null unless changes are tracked. */
    private @Nullable StoreChanges changes;
    /** Null unless answers wait for commits. */
    private @Nullable RecentRows recent;
    /** Null unless a query reads the rows as they were. */
    private @Nullable Observer observer;
    private final List<UnreadRows> readers = new ArrayList<>();
    private int count;
    private long deaths;
    /** The owner counts with plain writes, which the end of its turn publishes. Other threads read it opaquely. */
    private long writes;
    private long[] freed = new long[SlotReservations.RANGE];
    private int freedCount;
    /** A sum of what was read only to prefetch it. Without it the JIT would leave the reads out. */
    @SuppressWarnings("UnusedVariable") private long prefetched;

    /** Learns of changes while the rows still are as before. */
    public interface Observer {
        /** The instance in a row is about to change or die. */
        void changes(int row);

        void isBorn(int row);

        /** A broadcast is about to change consecutive rows. */
        void changes(int first, int number);
    }

    /**
     * An empty store.
     *
     * @param partitionBits number of low bits of a slot that hold its partition number
     */
    public InstanceStore(ChunkStorage storage, StateLayout layout, int partitionBits, SlotReservations reservations) {
        this(storage, layout, partitionBits, reservations, null);
    }

    /**
     * An empty store of instances that may have keys.
     *
     * @param partitionBits number of low bits of a slot that hold its partition number
     * @param keyFormat null if the type has no key
     */
    public InstanceStore(ChunkStorage storage, StateLayout layout, int partitionBits, SlotReservations reservations,
            @Nullable KeyFormat keyFormat) {
        this(storage, layout, partitionBits, reservations, keyFormat, "", List.of());
    }

    /**
     * An empty store of instances that may have keys and indexes.
     *
     * @param type the name of their type, for the log
     */
    public InstanceStore(ChunkStorage storage, StateLayout layout, int partitionBits, SlotReservations reservations,
            @Nullable KeyFormat keyFormat, String type, List<IndexDefinition> indexed) {
        this.layout = layout;
        this.columnar = layout.columnar();
        this.ahead = columnar ? 0 : Math.min(layout.stride(), CACHE_LINE) - Long.BYTES;
        this.partitionBits = partitionBits;
        this.rows = new Chunks(storage, layout.stride(), columnar ? Columns.ROWS : 1);
        this.slots = new SlotMap(storage);
        this.reservations = reservations;
        this.tails = new TailStore(storage, layout, this);
        tails.reportWrites(indexed.stream().anyMatch(IndexDefinition::isOfList));
        this.alarms = new AlarmIndex(layout, this);
        this.grows = !layout.growing().isEmpty();
        this.keys = keyFormat == null ? null : new KeyedRows(this, keyFormat, new KeyIndex(storage), partitionBits);
        this.indexes = new FieldIndexes(indexed.stream()
                .map(index -> new FieldIndex(type, index, this, this::count, tails,
                        storage))
                .toList());
    }

    /** The layout of the state in a row. */
    public StateLayout layout() {
        return layout;
    }

    /** Finds instances by key; null if the type has none. */
    public @Nullable KeyedRows keys() {
        return keys;
    }

    /** Where alarms may be due. Whoever overwrites a whole row must have it {@linkplain AlarmIndex#include included}. */
    public AlarmIndex alarms() {
        return alarms;
    }

    /** The indexes of fields; possibly none. Any thread. */
    public FieldIndexes indexes() {
        return indexes;
    }

    /** Has each row shown to a reader before it is {@linkplain #remove removed}. */
    public void beforeRemoval(IntConsumer reader) {
        beforeRemoval = beforeRemoval == null ? reader : beforeRemoval.andThen(reader);
    }

    /** Replaces the observer. Between two batches of messages. */
    public void observe(@Nullable Observer next) {
        observer = next;
    }

    /** The present rows, kept up to date until {@link #endReading}. */
    public UnreadRows beginReading() {
        readers.add(new UnreadRows(count));
        return readers.getLast();
    }

    public void endReading(UnreadRows reader) {
        readers.remove(reader);
    }

    /** The growing values of these instances. */
    public Tails tails() {
        return tails;
    }

    /**
     * Releases memory that growing values no longer need, within the limits of one turn. Not while a handler runs.
     *
     * @return whether more remains to be done
     */
    public boolean tidy() {
        if (grows) {
            tails.dropLargeUndos();
        }
        return grows && tails.tidy();
    }

    /** Whether {@link #closeAbandoned} has anything to do. */
    public boolean hasAbandoned() {
        return grows && tails.companions().hasAbandoned();
    }

    /** Closes companions whose instances have died or replaced them. Not while a handler runs. */
    public void closeAbandoned() {
        AutoCloseable companion;
        while ((companion = tails.companions().pollAbandoned()) != null) {
            close(companion);
        }
    }

    /** Closes a companion, whatever its {@code close} throws. */
    public static void close(AutoCloseable companion) {
        UserCode.run("The companion's close", companion, companion::close);
    }

    /** Hands over the companions of all instances; the caller must close them. */
    public List<AutoCloseable> takeExternals() {
        return tails.companions().takeAll();
    }

    /** Number of live instances; all row numbers are below it. */
    public int count() {
        return count;
    }

    /** Number of instances removed since the start. */
    public long deaths() {
        return deaths;
    }

    /** Bytes taken by rows, slots, growing values and indexes. */
    public long bytes() {
        return rows.bytes() + slots.bytes() + (grows ? tails.bytes() : 0) + (keys == null ? 0 : keys.bytes())
                + indexes.bytes();
    }

    @Override
    public MemorySegment chunk(int row) {
        return rows.chunk(row);
    }

    @Override
    public long offset(int row) {
        if (columnar) {
            int inGroup = row & (Columns.ROWS - 1);
            return rows.offset(row - inGroup) + (long) inGroup * Long.BYTES;
        }
        return rows.offset(row);
    }

    /** Number of rows that follow each other by {@link StateLayout#step}, starting with this one. */
    public int contiguous(int row) {
        return Math.min(columnar ? Columns.ROWS - (row & (Columns.ROWS - 1)) : rows.restOfChunk(row), count - row);
    }

    /**
     * A number that grows whenever instances may change. It grows just before they do, and no query reads in between.
     * So a query that begins after this call sees all that the number stands for. Any thread.
     */
    public long writes() {
        return (long) WRITES.getOpaque(this);
    }

    /** Counts one of the {@link #writes}, for a batch of messages or for a change that touches no row. */
    public void countWrite() {
        writes++;
    }

    /** Announces writes to a row, up to the next cut, {@link #touchOnly} or {@link #settle}. */
    public void touch(int row) {
        countWrite();
        touchInBatch(row);
    }

    /** As {@link #touch}, for a batch that is {@linkplain #countWrite counted} as a whole. */
    public void touchInBatch(int row) {
        if (observer != null) {
            observer.changes(row);
        }
        touchUnobserved(row);
    }

    private void touchUnobserved(int row) {
        noteRecent(row);
        if (!rows.isOpen(row)) {
            touchUnmarked(row);
            if (changes != null) {
                changes.touched.add(row);
            }
        }
    }

    private void noteRecent(int row) {
        if (recent != null) {
            recent.add(row);
        }
    }

    private void touchUnmarked(int row) {
        if (!columnar || !rows.isPending(row)) {
            rows.touchUnmarked(row, offset(row), layout.stride());
            return;
        }
        for (int at = 0; at < layout.stride(); at += Long.BYTES) {
            rows.touchUnmarked(row, offset(row) + layout.distance(at), Long.BYTES);
        }
    }

    /** As {@link #touch}, for a row that is about to get an earlier or a blank state, without its setters. */
    public void touchForRollback(int row) {
        touch(row);
        indexes.markRolledBack(row);
    }

    /**
     * Announces writes to {@linkplain #contiguous contiguous} rows, and ends those to all others.
     *
     * @return how many of them may be written, at least 1
     */
    public int touchOnly(int first, int number) {
        if (observer != null) {
            observer.changes(first, number);
        }
        countWrite();
        if (recent != null) {
            recent.addAll();
        }
        if (number == 1) {
            touchUnmarked(first);
        } else { // a broadcast is about to replace the whole chunk
            rows.touchUnmarked(first);
        }
        return changes == null ? number : changes.touched.replaceBy(first, number);
    }

    /** Announces writes to the row of an instance while its handler runs. All of the row counts as changed. */
    void touchLate(long id) {
        int row = find(id);
        if (row != NONE) {
            countWrite();
            noteRecent(row);
            touchUnmarked(row);
            if (changes != null) {
                changes.touched.markWhole(row);
            }
        }
    }

    /** Announces a write to the reference of a growing value. */
    void touchReference(int row, int field) {
        rows.touch(row, offset(row) + layout.distance(field), Integer.BYTES);
    }

    /** Ends the writes to all touched rows. Between two handlers. */
    public void settle() {
        if (changes != null) {
            changes.touched.settle();
        }
    }

    /** Whether {@link #touch} will copy the chunk of a row for a snapshot. That takes as long as thousands of messages. */
    public boolean willCopy(int row) {
        return rows.willCopy(row, columnar ? 2L * layout.stride() : layout.stride());
    }

    /** The id of the instance in a row. */
    public long id(int row) {
        return StateReader.id(rows.chunk(row), offset(row));
    }

    /** The row of an instance, or {@link #NONE} if it is not alive. */
    public int find(long id) {
        int row = slots.get(slotToSeek(id)) - 1;
        return row >= 0 && id(row) == id ? row : NONE;
    }

    /**
     * As {@link #find(long)} for several ids, and brings the beginnings of their rows into the processor's caches. Each step
     * has a short loop of its own, so that the processor waits for the memory of many ids at once.
     *
     * @param found receives the rows
     * @param number how many ids they are, at least 1
     * @return true only if all are alive, and none of their rows needs a {@link #touch}
     */
    public boolean find(long[] ids, int[] found, int number) {
        for (int i = 0; i < number; i++) {
            found[i] = slotToSeek(ids[i]);
        }
        slots.replaceByRows(found, number);
        if (found[0] >= 0 && rows.areInOneChunk(found, number)) {
            MemorySegment chunk = rows.chunk(found[0]);
            int signs = 0;
            for (int i = 0; i < number; i++) {
                found[i] = verified(chunk, found[i], ids[i]);
                signs |= found[i];
            }
            return signs >= 0 && rows.isOpen(found[0]) && observer == null;
        }
        for (int i = 0; i < number; i++) {
            found[i] = found[i] < 0 ? NONE : verified(rows.chunk(found[i]), found[i], ids[i]);
        }
        return false;
    }

    /** If a key names the instance, a slot beyond all others, which spares two cache misses. */
    private int slotToSeek(long id) {
        return Id.version(id) == 0 ? Integer.MAX_VALUE : localSlot(id);
    }

    private int verified(MemorySegment chunk, int row, long id) {
        long offset = offset(row);
        prefetched += chunk.get(RowAccess.LONG, offset + ahead);
        return StateReader.id(chunk, offset) == id ? row : NONE;
    }

    /**
     * The first row at or after {@code from} that belongs to one of these ids; {@link Integer#MAX_VALUE} if none does.
     */
    public int nextRow(Iterable<Long> ids, int from) {
        int next = Integer.MAX_VALUE;
        for (long id : ids) {
            int row = find(id);
            if (row >= from && row < next) {
                next = row;
            }
        }
        return next;
    }

    /** Whether an id is newer than every id that was ever alive in its slot, so that its instance may still be born. */
    public boolean unborn(long id) {
        int entry = slots.get(localSlot(id));
        int lastVersion = entry > 0 ? Id.version(id(entry - 1)) : -entry;
        return Id.version(id) > lastVersion;
    }

    /**
     * Brings the slot of an id into the processor's caches. Used slots are given out again in no order, so each birth and
     * death would otherwise wait for the memory. It only pays in a short loop over several ids.
     */
    public void prefetchSlot(long id) {
        prefetched += slots.get(localSlot(id));
    }

    /** Exclusive upper bound of the slots of this partition that may be alive. */
    public int slotLimit() {
        return slots.size();
    }

    /** The row of the instance in a slot of this partition, or {@link #NONE}. */
    public int rowOfSlot(int localSlot) {
        return Math.max(NONE, slots.get(localSlot) - 1);
    }

    /** The slot, within this partition, of the instance in a row. */
    public int slotOfRow(int row) {
        return localSlot(id(row));
    }

    /** What the {@link SlotMap} has for a slot of this partition. */
    int slotEntry(int localSlot) {
        return slots.get(localSlot);
    }

    /** Creates the row of an unborn instance, with all state zero. The row needs no {@link #touch}. */
    public int spawn(long id) {
        if (!unborn(id)) {
            throw new IllegalStateException("Slot of " + new Id<>(id) + " is taken");
        }
        int row = count;
        rows.ensure(row + 1);
        countWrite();
        noteRecent(row);
        touchUnmarked(row);
        if (changes != null) { // nothing stored has the bytes of new room, so comparing would miss some
            changes.touched.markWhole(row);
        }
        MemorySegment chunk = rows.chunk(row);
        long offset = offset(row);
        clear(chunk, offset);
        chunk.set(RowAccess.LONG, offset + StateLayout.ID_OFFSET, id);
        slots.set(localSlot(id), row + 1);
        count = row + 1;
        indexes.markBorn(row);
        if (observer != null) {
            observer.isBorn(row);
        }
        return row;
    }

    /** Removes the instance in a row. If that is not the last row, the last row takes its place. */
    public void remove(int row) {
        if (observer != null) {
            observer.changes(row);
        }
        if (beforeRemoval != null) {
            beforeRemoval.accept(row);
        }
        if (deaths % SLOTS_AHEAD == 0) { // the last rows will fill the gaps of the next deaths
            for (int last = Math.max(0, count - SLOTS_AHEAD); last < count; last++) {
                prefetchSlot(id(last));
            }
        }
        long id = id(row);
        takeOut(row, true, Id.version(id));
        deaths++;
        retire(id);
    }

    /**
     * Removes a row as if its instance had not been born, so that it can be born later with the same id.
     *
     * @param keyed whether it has been {@linkplain KeyedRows#put put} among the keys; if not, it must be the last row
     */
    public void unspawn(int row, boolean keyed) {
        takeOut(row, keyed, Id.version(id(row)) - 1);
    }

    /** Frees the slot of an id that no instance has or will get. */
    public void retire(long id) {
        free(reservations.successor(id));
    }

    private void takeOut(int row, boolean keyed, int lastVersion) {
        countWrite();
        long id = id(row);
        if (keys != null && keyed) {
            keys.remove(row);
        }
        if (grows) {
            tails.remove(rows.chunk(row), offset(row));
        }
        int last = count - 1;
        for (int i = 0; i < readers.size(); i++) {
            readers.get(i).replace(row, last);
        }
        if (row != last) {
            touchUnobserved(row); // also for an instance that moves here with a change that is not committed
            copy(rows.chunk(last), offset(last), rows.chunk(row), offset(row));
            slots.set(localSlot(id(row)), row + 1);
            alarms.include(row);
            indexes.markMoved(row);
        }
        slots.set(localSlot(id), -lastVersion);
        count = last;
        rows.trim(count);
    }

    /** Takes back an id whose instance is not born after all. */
    public void decline(long id) {
        free(reservations.unborn(id));
    }

    private void free(long next) {
        if (next == SlotReservations.RETIRED) {
            return; // versions never wrap around
        }
        freed[freedCount++] = next;
        if (freedCount == freed.length) {
            reservations.recycle(freed);
            freed = new long[SlotReservations.RANGE];
            freedCount = 0;
        }
    }

    // Commits

    /** Forgets all changes, and tracks them from here. At a cut. */
    public void track(TrackingBudget budget) {
        if (changes == null) {
            changes = new StoreChanges(this, budget);
        }
        changes.reset();
    }

    /** Notes from here on in which commit each row changes. Messages in batches may write to rows without a note. */
    public RecentRows trackRows(LongSupplier openCommit) {
        recent = new RecentRows(openCommit);
        return recent;
    }

    /** Whether anything has changed since the last cut; true if that is not tracked. Also while a handler runs. */
    public boolean hasChanged() {
        return changes == null || !changes.isEmpty();
    }

    /** Writes the changes since the last cut, if any, as the section with a key. */
    public void writeChanges(CommitOutput out, int key) {
        Objects.requireNonNull(changes).write(out, key);
    }

    // Snapshots

    /**
     * Captures the current instances. Later writes do not change what the snapshot gets.
     *
     * @param name prefix of the names of all parts
     */
    public StoreImage image(String name, ChunkSink snapshot) {
        List<TailImage> tailImages = grows ? tails.image("tails-" + name, snapshot) : List.of();
        return new StoreImage(count, tails.companions().limit(), rows.image("rows-" + name, count, snapshot),
                slots.image("slots-" + name, snapshot), tailImages,
                keys == null ? null : keys.image(name, snapshot), cleared, mayHavePages());
    }

    /** Whether any collection of the domain has ever had pages. */
    public boolean mayHavePages() {
        return tails.pages().isUsed();
    }

    /**
     * Gives the snapshot one more part of the image.
     *
     * @return whether there was one
     */
    public boolean saveNext() {
        return rows.saveNext() || slots.saveNext() || (grows && tails.saveNext()) || (keys != null && keys.saveNext());
    }

    /** The freed ids that are waiting for reuse, as of the same cut. */
    public long[] freed() {
        return Arrays.copyOf(freed, freedCount);
    }

    /** Loads the contents of a snapshot. Only while the store is empty. Does not restore freed ids. */
    public void restore(StoreImage image, ChunkLoader loader) {
        restore(image, loader, List.of());
    }

    /** Loads a snapshot, and applies the sections that later commits have for this store. */
    public void restore(StoreImage image, ChunkLoader loader, List<ByteBuffer> sections) {
        rows.restore(image.rows(), loader);
        slots.restore(image.slots(), loader);
        tails.restore(image.tails(), loader);
        tails.companions().limit(image.externals());
        count = image.count();
        if (keys != null) {
            keys.restore(image.keys(), loader);
        }
        for (ByteBuffer section : sections) {
            StoreChanges.apply(section, this);
        }
        count = StoreChanges.count(image, sections);
        alarms.loaded(count);
        cleared = image.cleared();
        if (image.paged()) {
            tails.pages().use();
        }
    }

    /**
     * Takes over the instances of a store with another layout; each keeps its row and id. Only while this store is
     * empty.
     *
     * @param conversion fills a blank row of this store from the same row of the other
     */
    public void takeOver(InstanceStore before, IntConsumer conversion) {
        cleared = before.cleared; // a conversion may copy unused bytes with the values
        if (before.mayHavePages()) {
            tails.pages().use();
        }
        for (int slot = 0; slot < before.slots.size(); slot++) {
            int entry = before.slots.get(slot);
            if (entry != 0) {
                slots.set(slot, entry);
            }
        }
        for (int row = 0; row < before.count; row++) {
            rows.ensure(row + 1);
            MemorySegment chunk = rows.chunk(row);
            long offset = offset(row);
            clear(chunk, offset);
            long id = before.id(row);
            chunk.set(RowAccess.LONG, offset + StateLayout.ID_OFFSET, id);
            count = row + 1;
            conversion.accept(row);
            alarms.include(row);
        }
        if (keys != null) {
            keys.rebuild();
        }
    }

    private void clear(MemorySegment chunk, long row) {
        for (int at = StateLayout.FIRST_FIELD; at < layout.stride(); at += Long.BYTES) {
            chunk.set(RowAccess.LONG, row + layout.distance(at), 0);
        }
    }

    private void copy(MemorySegment source, long from, MemorySegment target, long to) {
        if (columnar) {
            for (int at = 0; at < layout.stride(); at += Long.BYTES) {
                long distance = layout.distance(at);
                target.set(RowAccess.LONG, to + distance, source.get(RowAccess.LONG, from + distance));
            }
        } else {
            MemorySegment.copy(source, from, target, to, layout.stride());
        }
    }

    /** The slot, within this partition, of the instance in a row. */
    int localSlot(MemorySegment chunk, long row) {
        return localSlot(StateReader.id(chunk, row));
    }

    private int localSlot(long id) {
        return Id.slot(id) >>> partitionBits;
    }

    /** For a copy, in which a death has no consequences. */
    public void stopReportingRemovals() {
        beforeRemoval = null;
    }
}
