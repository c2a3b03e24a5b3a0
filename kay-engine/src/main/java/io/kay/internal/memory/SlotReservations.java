package io.kay.internal.memory;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;

/**
 * The slots of one actor type that are free for new instances. Producers take them in ranges, so that a spawn costs no
 * atomic operation. Slots of dead instances come back in batches with their next version. Any thread, without locks
 * unless something must reach the disk first.
 *
 * <p>With {@link IdLimits} no id is given out twice, even if the process ends without a snapshot. Fresh slots are
 * reserved on disk long before they are needed. Ids of dead instances wait until a snapshot contains the death, or
 * until a limit is raised on disk: the number of versions that a slot may have gone through. Within one such number, no
 * slot is used twice. So the next process knows the first slot and version that are safe.
 */
public final class SlotReservations {

    /** Returned instead of an id: the slot is never used again. */
    static final long RETIRED = 0;
    /** Slots in a range or batch. */
    static final int RANGE = 256;
    /** Slots reserved on disk at once, or as many as were used if that is more; unused slots cost nothing. */
    private static final int RESERVED_AHEAD = 1 << 20;
    /** Minimum number of waiting ids of dead instances before the number of versions is raised for them. */
    private static final int MANY = 1 << 18;
    /** Nothing of this process is on disk yet. */
    private static final int NOT_BEGUN = Integer.MIN_VALUE;

    private final int domain;
    private final int type;
    private final String name;
    /** By how many partitions the free ids are kept apart, a power of two. */
    private final int partitions;
    private final int reservedAhead;
    private final int many;
    /** First slot never handed out. A getAndAdd claims a range and makes the caller its owner; no other pairing. */
    private final AtomicInteger fresh = new AtomicInteger();
    /** Batches of ids to be given out. Partitions fill them, producers empty them; each queue orders both. */
    private final List<ConcurrentLinkedQueue<Batch>> recycled;
    /** Approximate number of batches: opaque is enough. */
    private final AtomicInteger batches = new AtomicInteger();

    /** Null if nothing outlives the process. Written before any ids are taken. */
    private @Nullable IdLimits limits;
    private GivenIds before = GivenIds.NONE;
    /** By how many versions {@link #goOn} has advanced the free ids. */
    private int skipped;
    /** How many versions a slot freed now may have gone through. Raised before {@link #durable}: opaque. */
    private final AtomicInteger versions = new AtomicInteger(GivenIds.NONE.versions());
    /** The number that is on disk. Release once it is there, acquire before ids of dead instances are given out. */
    private final AtomicInteger durable = new AtomicInteger(NOT_BEGUN);
    /** The number of the snapshot that began last. Only the thread that takes it. */
    private int cut;
    /**
     * Slots below this are reserved on disk. Volatile: read by threads that take slots, written under this object's
     * lock.
     */
    private volatile int reserved = Integer.MAX_VALUE;

    /** Ids, and the number of versions when they became free. */
    private static final class Batch {

        static final int RESTORED = -1;

        final long[] ids;
        final int versions;

        Batch(long[] ids, int versions) {
            this.ids = ids;
            this.versions = versions;
        }
    }

    public SlotReservations(int domain, int type, String name) {
        this(domain, type, name, 1);
    }

    /**
     * The slots of a type whose instances cannot live in any partition.
     *
     * @param partitions number of partitions that take ids of their own
     */
    public SlotReservations(int domain, int type, String name, int partitions) {
        this(domain, type, name, partitions, RESERVED_AHEAD, MANY);
    }

    SlotReservations(int domain, int type, String name, int partitions, int reservedAhead, int many) {
        this.domain = domain;
        this.type = type;
        this.name = name;
        this.partitions = partitions;
        this.recycled = Stream.generate(ConcurrentLinkedQueue<Batch>::new).limit(partitions).toList();
        this.reservedAhead = reservedAhead;
        this.many = many;
    }

    /** The next id in the slot of an instance that died, or {@link #RETIRED}. */
    long successor(long id) {
        return later(id, 1 + (Id.slot(id) < before.penaltyBelow() ? before.penalty() : 0));
    }

    private static long later(long id, int versions) {
        return Id.version(id) + (long) versions > Id.MAX_VERSION ? RETIRED : id + versions;
    }

    /**
     * The next id in the slot of one that was given to an instance which is not born after all. If there is a journal or
     * a snapshot to go on from, it may contain the old id.
     */
    long unborn(long id) {
        return limits == null ? id : successor(id);
    }

    /** Takes back ids that user code has seen, but whose instances are never born. Their slots get the next version. */
    public void retire(long[] ids) {
        long[] next = Arrays.stream(ids).map(this::successor).filter(id -> id != RETIRED).toArray();
        for (int at = 0; at < next.length; at += RANGE) {
            recycle(Arrays.copyOfRange(next, at, Math.min(next.length, at + RANGE)));
        }
    }

    /** Takes back a batch of ids with versions never used before. The array is not copied. */
    void recycle(long[] ids) {
        add(ids, versions.getOpaque());
    }

    private void add(long[] ids, int afterVersions) {
        if (partitions == 1) {
            add(0, ids, afterVersions);
            return;
        }
        if (ids.length > 0 && areOfOnePartition(ids)) { // as all are that a partition frees
            add(Id.slot(ids[0]) & partitions - 1, ids, afterVersions);
            return;
        }
        for (int partition = 0; partition < partitions; partition++) {
            long[] own = of(partition, ids);
            if (own.length > 0) {
                add(partition, own, afterVersions);
            }
        }
    }

    private boolean areOfOnePartition(long[] ids) {
        int differences = 0;
        for (long id : ids) {
            differences |= Id.slot(id) ^ Id.slot(ids[0]);
        }
        return (differences & partitions - 1) == 0;
    }

    private void add(int partition, long[] ids, int afterVersions) {
        recycled.get(partition).add(new Batch(ids, afterVersions));
        batches.getAndIncrement();
    }

    private long[] of(int partition, long[] ids) {
        int count = 0;
        for (long id : ids) {
            count += (Id.slot(id) & partitions - 1) == partition ? 1 : 0;
        }
        long[] own = new long[count];
        for (int from = 0, to = 0; to < count; from++) {
            if ((Id.slot(ids[from]) & partitions - 1) == partition) {
                own[to++] = ids[from];
            }
        }
        return own;
    }

    /** The first slot never handed out. */
    public int fresh() {
        return fresh.get();
    }

    /** The batches to be given out, not copied; callers must not change them. */
    public List<long[]> recycled() {
        return recycled.stream().flatMap(Collection::stream).map(batch -> batch.ids).toList();
    }

    // Snapshots

    /** Restores the contents of a snapshot. Call before any ids are taken. */
    public void restore(int firstFresh, List<long[]> ids) {
        fresh.set(firstFresh);
        ids.forEach(batch -> add(batch, Batch.RESTORED));
    }

    /**
     * Excludes all ids that may have been given out since the snapshot. Call after {@link #restore}.
     *
     * @param given from the snapshot
     * @param slots number of slots, as last noted by any process
     * @param noted number of versions, as last noted by any process
     * @param starts number of earlier processes that started after the snapshot, from it or from a newer one
     * @param here where this process makes its notes
     */
    public void goOn(GivenIds given, int slots, int noted, int starts, IdLimits here) {
        int since = Math.max(0, noted - given.versions());
        int left = since + starts + 1;
        // The slot of an instance that lives in the snapshot was used again only if the number of versions was raised.
        // But then it may have been free in a newer snapshot, and each start from that one skipped a version.
        int penalty = since > 0 ? since + starts : 0;
        List<long[]> free = recycled();
        clear();
        free.forEach(ids -> add(later(ids, left), Batch.RESTORED));
        int renewedBelow = Math.max(given.renewedBelow(), slots);
        int renewed = given.renewedVersion() + left;
        if (renewed > Id.MAX_VERSION) {
            fresh.set(Math.max(fresh.get(), renewedBelow));
            renewed = 1;
        }
        versions.set(Math.max(given.versions(), noted));
        before = new GivenIds(versions.get(), renewedBelow, renewed, given.penalty() + penalty,
                since > 0 ? Math.max(given.penaltyBelow(), slots) : given.penaltyBelow());
        skipped = left;
        limits = here;
        reserved = 0;
    }

    private static long[] later(long[] ids, int versions) {
        return Arrays.stream(ids).map(id -> later(id, versions)).filter(id -> id != RETIRED).toArray();
    }

    private void clear() {
        recycled.forEach(Collection::clear);
        batches.set(0);
    }

    /**
     * Removes the slots of instances that will be born again under ids given out since the snapshot. Call after
     * {@link #goOn}.
     */
    public void exclude(BitSet slots) {
        revise(slots.length(), id -> slots.get(Id.slot(id)) ? RETIRED : id);
    }

    /** Replaces each free id below a slot, fresh ones included, and each recycled one. {@link #RETIRED} removes it. */
    void revise(int end, LongUnaryOperator revision) {
        List<long[]> free = recycled();
        clear();
        free.forEach(ids -> release(Arrays.stream(ids).map(revision).toArray()));
        while (fresh.get() < end) {
            release(Arrays.stream(range(fresh.getAndAdd(RANGE))).map(revision).toArray());
        }
    }

    /** Adds ids that no process has given out, and ignores {@link #RETIRED}. */
    void release(long[] ids) {
        long[] usable = Arrays.stream(ids).filter(id -> id != RETIRED).toArray();
        for (int at = 0; at < usable.length; at += RANGE) {
            add(Arrays.copyOfRange(usable, at, Math.min(usable.length, at + RANGE)), Batch.RESTORED);
        }
    }

    /** The first safe id of a slot that had a version in the snapshot or since, or {@link #RETIRED}. */
    long after(int slot, int version) {
        long next = successor(Id.bits(domain, type, slot, version));
        return next == RETIRED ? RETIRED : later(next, skipped);
    }

    /** A snapshot begins: nothing is running, and what is free now is free in the snapshot. */
    public void cut() {
        cut = versions.getOpaque() + step();
        versions.setOpaque(cut);
    }

    private int step() {
        return 1 + before.penalty();
    }

    /** The data that a snapshot stores. Call after its {@link #cut}. */
    public GivenIds given() {
        return new GivenIds(cut, before.renewedBelow(), before.renewedVersion(), before.penalty(),
                before.penaltyBelow());
    }

    /** The snapshot that began last is complete and will be noted as complete. */
    public synchronized void noteCut() {
        if (limits != null) {
            limits.note(type, reserved, Math.max(cut, durable.getPlain()));
        }
    }

    /** The snapshot that began last is complete, and that is noted on disk. */
    public synchronized void settle() {
        durable.setRelease(Math.max(cut, durable.getPlain()));
    }

    // Giving out

    /**
     * Ids for one producer to give out.
     *
     * @param partition whose ids they are; 0 if the instances can live in any partition
     * @throws IllegalStateException if all slots of the type are in use
     */
    long[] take(int partition) {
        if (limits != null && durable.getOpaque() == NOT_BEGUN) {
            begin();
        }
        Batch oldest = recycled.get(partition).peek();
        if (oldest != null && !isFree(oldest) && batches.getOpaque() * RANGE >= many()) {
            raise(partition);
        }
        if (oldest == null || !isFree(oldest)) {
            return takeFresh(partition);
        }
        return takeRecycled(partition);
    }

    private int many() {
        return Math.max(many, fresh.get() / 4);
    }

    private boolean isFree(Batch batch) {
        return limits == null || batch.versions < durable.getAcquire();
    }

    private long[] takeRecycled(int partition) {
        Batch batch = recycled.get(partition).poll();
        if (batch == null) {
            return takeFresh(partition);
        }
        if (!isFree(batch)) { // another producer has taken the oldest one
            recycled.get(partition).add(batch);
            return takeFresh(partition);
        }
        batches.getAndDecrement();
        return batch.ids.length == 0 ? takeFresh(partition) : batch.ids;
    }

    private long[] takeFresh(int partition) {
        int first = fresh.getAndAdd(RANGE);
        if (first < 0 || first > Id.ALL_SLOTS - RANGE) {
            fresh.addAndGet(-RANGE);
            if (raise(partition)) {
                Batch batch = recycled.get(partition).poll();
                if (batch != null && batch.ids.length > 0) {
                    batches.getAndDecrement();
                    return batch.ids;
                }
            }
            throw new IllegalStateException(name + ": all " + Id.ALL_SLOTS + " slots are in use");
        }
        if (first + RANGE > reserved) {
            reserve(first + RANGE);
        }
        return partitions == 1 ? range(first) : shared(range(first), partition);
    }

    /** What one partition gets of fresh ids. The others find theirs when they need some. */
    private long[] shared(long[] ids, int partition) {
        for (int other = 0; other < partitions; other++) {
            if (other != partition) {
                add(other, of(other, ids), Batch.RESTORED);
            }
        }
        return of(partition, ids);
    }

    private long[] range(int first) {
        long[] ids = new long[RANGE];
        for (int i = 0; i < RANGE; i++) {
            int slot = first + i;
            ids[i] = Id.bits(domain, type, slot, slot < before.renewedBelow() ? before.renewedVersion() : 1);
        }
        return ids;
    }

    // Writes what must be on disk before ids are given out. If the disk does not take it, ids are given out all the
    // same.

    private synchronized void begin() {
        if (durable.getPlain() == NOT_BEGUN) {
            reserve(fresh.get());
            durable.setRelease(before.versions());
        }
    }

    private synchronized void reserve(int slots) {
        if (limits != null && slots >= reserved) {
            int wanted = (int) Math.min(Id.ALL_SLOTS, slots + (long) Math.max(reservedAhead, slots));
            limits.note(type, wanted, Math.max(before.versions(), durable.getPlain()));
            if (limits.save()) {
                reserved = wanted;
            }
        }
    }

    private synchronized boolean raise(int partition) {
        if (limits == null) {
            return false;
        }
        Batch oldest = recycled.get(partition).peek();
        if (oldest == null || isFree(oldest)) {
            return oldest != null; // another thread was faster
        }
        int raised = versions.getOpaque() + step();
        limits.note(type, reserved, raised);
        if (!limits.save()) {
            return false;
        }
        versions.setOpaque(raised);
        durable.setRelease(raised);
        return true;
    }
}
