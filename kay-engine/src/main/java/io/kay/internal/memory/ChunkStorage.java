package io.kay.internal.memory;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The off-heap memory of one system. Released chunks are reused for the same size. Of the large ones only a few are
 * kept; the others return to the operating system. Any thread may use it.
 *
 * <p>Each large chunk has its own arena; small chunks share one. Closing an arena halts every thread of the process for
 * a moment. That takes a tenth of a millisecond, far less than filling or emptying a large chunk.
 *
 * <p>All chunks are mapped, even small ones; those of a snapshot are mapped anyway. Segments of two classes at one call
 * site keep HotSpot from moving its checks out of a loop. A broadcast then takes four times as long.
 */
public final class ChunkStorage implements AutoCloseable {

    static final int ALIGNMENT = 64;
    private static final long LARGE_BYTES = 1 << 20;

    /** With a lower limit, nothing can be allocated. */
    public static final long MIN_LIMIT = LARGE_BYTES;

    /** Default size of a full chunk, in bytes. */
    public static final int CHUNK_BYTES = 4 << 20;

    /** The least default size of a full chunk. */
    private static final int MIN_CHUNK_BYTES = 64 << 10;
    /** A small limit gets smaller chunks, or a single one would take the whole way between two watermarks. */
    private static final int CHUNKS_IN_LIMIT = 256;
    /** Number of full chunks kept while a snapshot copies one after the other. */
    private static final long COPIES = 16;
    /** Instances leave 1/4 of the limit to messages and copies. A system full of instances can so still save them. */
    private static final int SPARE_PART = 4;
    /** A restored system, and the copies of several, leave at least 1/8 of a budget to messages. */
    private static final int LAST_PART = 8;
    private static final String SPARED = ", and instances leave a quarter to messages and snapshots";
    private static final String ADVICE =
            ". Give the machine or container more memory, reduce the heap (-Xmx), or set kay.memory-limit";

    private static final BlankFile BLANK = new BlankFile();

    private final int chunkBytes;
    /** From this size on, a chunk can return to the operating system. */
    private final long largeBytes;
    /** Bytes of released large chunks kept for reuse. */
    private final long usualSpare;
    private final MemoryWarning warning;
    private final PageUse pages = new PageUse();
    /** Volatile: set by the thread that builds the system. */
    private volatile LongPredicate reserve = _ -> false;
    private final LongConsumer asked;
    private final LongSupplier limit;
    private final MemoryBudget.@Nullable Share share;
    private final Arena small = Arena.ofShared();
    /** Memory that small chunks are cut from. Guarded by this object, as is the amount already cut off. */
    private MemorySegment uncut = MemorySegment.NULL;
    private long cut;
    private final ConcurrentMap<Long, Arena> large = new ConcurrentHashMap<>(); // by address of the chunk
    private final AtomicLong allocatedBytes = new AtomicLong();
    /** Bytes of free large chunks. Only a limit, so two threads at once may exceed it. */
    private final AtomicLong spareBytes = new AtomicLong();
    /** Bytes of the copies for a snapshot. */
    private final AtomicLong copyBytes = new AtomicLong();
    /** Bytes in use of what was {@linkplain #reserve reserved}. */
    private final AtomicLong replacedBytes = new AtomicLong();
    /** Volatile: written by the thread that takes snapshots, read when a chunk is released. */
    private volatile long maxSpare;
    /** Volatile: written by the thread that is refused, read by any thread. */
    private volatile long refusedTotal;
    private final ConcurrentMap<Long, Queue<MemorySegment>> freeBySize = new ConcurrentHashMap<>();

    public ChunkStorage() {
        this(CHUNK_BYTES);
    }

    /**
     * A storage with another size of full chunks.
     *
     * @param chunkBytes maximum size of a full chunk
     */
    public ChunkStorage(int chunkBytes) {
        this(chunkBytes, _ -> {
        }, () -> Long.MAX_VALUE);
    }

    /**
     * A storage that reports each allocation, and has a limit.
     *
     * @param chunkBytes maximum size of a full chunk
     * @param asked receives the size of each allocation before it is made, on the allocating thread. It may refuse with
     *     an {@link OutOfMemoryError}, as the operating system does when it has no more memory
     * @param limit gives the bytes that it may take from the operating system, at each time that it takes some. In a
     *     container the operating system refuses nothing: it kills the process that takes too much. Chunks of a
     *     snapshot are mapped all the same; whoever restores it checks their sum
     */
    public ChunkStorage(int chunkBytes, LongConsumer asked, LongSupplier limit) {
        this(chunkBytes, asked, limit, null);
    }

    /** As {@link #ChunkStorage(int, LongConsumer, LongSupplier)}, within a budget until it is closed. */
    public ChunkStorage(int chunkBytes, LongConsumer asked, LongSupplier limit, MemoryBudget.@Nullable Share share) {
        this.chunkBytes = chunkBytes;
        this.asked = asked;
        this.limit = limit;
        this.share = share;
        this.usualSpare = chunkBytesFor(limit.getAsLong());
        this.maxSpare = usualSpare;
        this.largeBytes = usualSpare / (CHUNK_BYTES / LARGE_BYTES);
        this.warning = share == null ? new MemoryWarning() : share.budget().warning;
        if (share != null) {
            share.open(account());
        }
    }

    MemoryBudget.Account account() {
        return new MemoryBudget.Account() {

            @Override
            public long allocatedBytes() {
                return allocatedBytes.get();
            }

            @Override
            public long copyBytes() {
                return copyBytes.get();
            }

            @Override
            public long heldBytes() {
                return held();
            }

            @Override
            public void trim() {
                shrinkSpare(0);
            }
        };
    }

    /** The default size of a full chunk under a limit. */
    public static int chunkBytesFor(long limit) {
        return Math.clamp(Long.highestOneBit(limit / CHUNKS_IN_LIMIT), MIN_CHUNK_BYTES, CHUNK_BYTES);
    }

    /** Sets who decides, on the allocating thread, whether so many bytes may be taken above {@link Watermark#NEW_WORK}. */
    public void grantReserveBy(LongPredicate decision) {
        reserve = decision;
    }

    /** The bytes that will not come free by themselves. */
    private long held() {
        return Math.max(0, allocatedBytes.get() - spareBytes.get() - copyBytes.get() - replacedBytes.get());
    }

    /** Whether so many more bytes would pass a mark. Copies do not count, as a snapshot must not fail a birth. */
    public boolean exceeds(Watermark mark, long bytes) {
        return exceedsOwn(mark, bytes) || (share != null && share.heldWithOthers() + bytes > mark.of(machineLimit()));
    }

    private boolean exceedsOwn(Watermark mark, long bytes) {
        return (share == null || share.hasOwnLimit()) && held() + bytes > mark.of(limit());
    }

    /** The bytes that new work can still take. */
    public long room() {
        long own = share == null || share.hasOwnLimit() ? Watermark.NEW_WORK.of(limit()) - held() : Long.MAX_VALUE;
        return Math.max(0,
                share == null ? own : Math.min(own, Watermark.NEW_WORK.of(machineLimit()) - share.heldWithOthers()));
    }

    /** Whether new work would not get another full chunk. */
    public boolean isFull() {
        return room() < Math.min(chunkBytes, usualSpare);
    }

    /** The most memory that a pool should take in advance. */
    public long slabBytes() {
        return usualSpare;
    }

    /** The least size of a chunk that can return to the operating system. A power of two. */
    public long returnableBytes() {
        return largeBytes;
    }

    /** Maximum size of a full chunk, in bytes. */
    public int chunkBytes() {
        return chunkBytes;
    }

    /** The bytes that it may take now. */
    public long limit() {
        return limit.getAsLong();
    }

    /** The bytes that it may take together with the other systems and the links of its machine. */
    public long machineLimit() {
        return share == null ? limit() : share.budget().limit();
    }

    /** The bytes that these have taken. */
    public long machineBytes() {
        return share == null ? allocatedBytes() : share.budget().allocatedBytes();
    }

    /** Whether it shares a budget in which so many more bytes would leave instances less than 1/32 to grow. */
    public boolean isBudgetNearlyFull(long bytes) {
        return share != null && share.heldWithOthers() + bytes > nearlyFull(machineLimit());
    }

    /**
     * Why what it has restored, or has tried to, does not fit beside the other systems of its machine.
     *
     * @param needed what that is known to take at least
     */
    public Optional<String> whyNotInBudget(long needed) {
        if (share == null) {
            return Optional.empty();
        }
        long all = machineLimit();
        long others = share.heldWithOthers() - share.heldBytes();
        if (share.refusedBytes() == 0 && share.heldWithOthers() <= all - all / LAST_PART) {
            return Optional.empty();
        }
        share.refuse(Math.max(needed, share.refusedBytes()));
        return Optional.of("it takes " + share.refusedBytes() + " bytes or more, and the other domains and the links"
                + " of this machine have " + others + " of its limit of " + all + ADVICE);
    }

    /** The limit under which instances may take a number of bytes. */
    public static long limitFor(long instanceBytes) {
        return instanceBytes + instanceBytes / (SPARE_PART - 1);
    }

    /** The bytes that would be taken with the last allocation that the limit refused; 0 if it has refused none. */
    public long refusedTotal() {
        return refusedTotal;
    }

    /**
     * A chunk with the contents of a file. Writes to the chunk never reach the file.
     *
     * @throws IOException if the file cannot be mapped
     */
    @SuppressWarnings("MustBeClosedChecker") // closed when the chunk is released
    public MemorySegment map(FileChannel file, long bytes) throws IOException {
        asked.accept(bytes);
        if (share != null && share.heldWithOthers() + bytes > machineLimit() - machineLimit() / LAST_PART) {
            throw refuse(share, bytes, ""); // at once, as the other systems would find no room meanwhile
        }
        Arena own = Arena.ofShared();
        try {
            MemorySegment chunk = file.map(FileChannel.MapMode.PRIVATE, 0, bytes, own);
            large.put(chunk.address(), own);
            allocatedBytes.addAndGet(bytes);
            return chunk;
        } catch (IOException | OutOfMemoryError e) {
            own.close();
            throw e;
        }
    }

    /**
     * A chunk with unspecified contents, for messages and copies.
     *
     * @throws OutOfMemoryError if the limit is reached, or the operating system has no more memory
     */
    public MemorySegment allocate(long bytes) {
        return allocate(bytes, false);
    }

    /** Like {@link #allocate(long)}, for a copy of a snapshot. Give it back by {@link #releaseCopy}. */
    public MemorySegment allocateCopy(long bytes) {
        long needed = replacedBytes.get() + bytes;
        if (share != null && sharesWithCopies()) {
            long all = machineLimit();
            if (share.heldWithOthers() + share.budget().copyBytes() + needed > all - all / LAST_PART) {
                throw refuse(share, bytes, "");
            }
        }
        if (share == null && copyBytes.get() > 0 && held() + copyBytes.get() + needed > limit() - limit() / LAST_PART) {
            throw noRoom(bytes, allocatedBytes.get(), limit(), "");
        }
        MemorySegment copy = allocate(bytes);
        copyBytes.addAndGet(bytes);
        return copy;
    }

    /** Releases a copy. */
    public void releaseCopy(MemorySegment copy) {
        release(copy);
        copyBytes.addAndGet(-copy.byteSize());
    }

    /**
     * Addresses for {@link ReplacedWords}. The operating system gives memory only to the pages that are written, so each
     * must be {@linkplain #countReserved counted} before that.
     */
    MemorySegment reserve(long bytes) {
        asked.accept(bytes);
        return mapBlank(bytes);
    }

    /** Counts more bytes of what was reserved, unless that would leave too little for the copies that release them. */
    boolean countReserved(long bytes) {
        if (machineBytes() + bytes > machineLimit() / 16 * 13 || allocatedBytes() + bytes > limit() / 16 * 13) {
            return false;
        }
        replacedBytes.addAndGet(bytes);
        allocatedBytes.addAndGet(bytes);
        return true;
    }

    void releaseReserved(MemorySegment reserved, long counted) {
        Arena own = large.remove(reserved.address());
        if (own != null) {
            own.close();
            allocatedBytes.addAndGet(-counted);
            replacedBytes.addAndGet(-counted);
        }
    }

    /** The bytes that are kept because writes have replaced them since the cut of a snapshot. */
    public long replacedBytes() {
        return replacedBytes.get();
    }

    /** Whether the memory of its budget has copies, of any system. They come free when they are written. */
    public boolean sharesWithCopies() {
        return share != null && share.budget().copyBytes() > 0;
    }

    /** Like {@link #allocate(long)}, for instances and timers: leaves room for messages and copies. */
    public MemorySegment allocateForInstances(long bytes) {
        return allocate(bytes, true);
    }

    /**
     * Like {@link #allocateForInstances}, but leaves the instances some room to grow. A system works without its indexes,
     * so this refusal does not count as one of the limit.
     */
    MemorySegment allocateForIndex(long bytes) {
        if (free(bytes).isEmpty()) {
            long needed = Math.max(bytes, largeBytes);

            if (isBudgetNearlyFull(needed)
                    || ((share == null || share.hasOwnLimit()) && held() + needed > nearlyFull(limit()))) {
                throw noRoom(bytes, machineBytes(), machineLimit(), ", and indexes leave the last 28 % to others");
            }
        }
        return allocateForInstances(bytes);
    }

    /** Whether the collections in this memory have pages. */
    public PageUse pages() {
        return pages;
    }

    private static long nearlyFull(long limit) {
        return limit / 32 * 23;
    }

    private MemorySegment allocate(long bytes, boolean sparing) {
        asked.accept(bytes);
        if (sparing && bytes >= largeBytes) { // also for a spare chunk, which may have been a copy
            requireRoomForState(bytes);
        }
        MemorySegment recycled = free(bytes).poll();
        if (recycled != null) {
            if (bytes >= largeBytes) {
                spareBytes.addAndGet(-bytes);
            }
            return recycled;
        }
        MemorySegment chunk = bytes >= largeBytes ? allocateLarge(bytes) : allocateSmall(bytes, sparing);
        allocatedBytes.addAndGet(bytes);
        return chunk;
    }

    private synchronized MemorySegment allocateSmall(long bytes, boolean sparing) {
        if (cut + bytes > uncut.byteSize()) {
            if (sparing) {
                requireRoomForState(largeBytes);
            }
            requireRoom(largeBytes);
            uncut = BLANK.allocate(largeBytes, small);
            cut = 0;
        }
        MemorySegment chunk = uncut.asSlice(cut, bytes);
        cut += (bytes + ALIGNMENT - 1) & -ALIGNMENT;
        return chunk;
    }

    private MemorySegment allocateLarge(long bytes) {
        requireRoom(bytes);
        return mapBlank(bytes);
    }

    @SuppressWarnings("MustBeClosedChecker") // closed when the chunk is released
    private MemorySegment mapBlank(long bytes) {
        Arena own = Arena.ofShared();
        try {
            MemorySegment chunk = BLANK.allocate(bytes, own);
            large.put(chunk.address(), own);
            return chunk;
        } catch (OutOfMemoryError e) {
            own.close();
            throw e;
        }
    }

    private void requireRoomForState(long bytes) {
        warning.check((share == null ? held() : share.heldWithOthers()) + bytes, machineLimit());
        if (exceeds(Watermark.NEW_WORK, bytes) && !reserve.test(bytes)) {
            throw share == null || exceedsOwn(Watermark.NEW_WORK, bytes) ? refuse(bytes, SPARED)
                    : refuse(share, bytes, SPARED);
        }
    }

    /** Refuses what exceeds the limit. Two threads at once may exceed it by a chunk. */
    private void requireRoom(long bytes) {
        if ((share == null || share.hasOwnLimit()) && allocatedBytes.get() + bytes > Watermark.NEW_WORK.of(limit())) {
            shrinkSpare(0); // of chunks of other sizes
            if (allocatedBytes.get() + bytes > limit()) {
                throw refuse(bytes, "");
            }
        }
        if (share != null) {
            long all = machineLimit();
            if (machineBytes() + bytes > all - all / LAST_PART) {
                share.budget().trim();
            }
            if (machineBytes() + bytes > all) {
                throw refuse(share, bytes, "");
            }
        }
    }

    private OutOfMemoryError refuse(long bytes, String detail) {
        refusedTotal = allocatedBytes.get() + bytes;
        return noRoom(bytes, allocatedBytes.get(), limit(), detail);
    }

    private OutOfMemoryError refuse(MemoryBudget.Share own, long bytes, String detail) {
        own.refuse(own.heldBytes() + bytes);
        refusedTotal = allocatedBytes.get() + bytes;
        return noRoom(bytes, machineBytes(), machineLimit(), " by all domains of this machine" + detail);
    }

    private static OutOfMemoryError noRoom(long bytes, long taken, long all, String detail) {
        return NoRoom.error(bytes, taken + " of " + all
                + " are taken" + detail + ADVICE);
    }

    /** Releases a chunk. The caller must not touch it afterwards. */
    public void release(MemorySegment chunk) {
        long bytes = chunk.byteSize();
        if (bytes < largeBytes && large.containsKey(chunk.address())) { // a small chunk that maps a snapshot's file
            spareBytes.addAndGet(bytes);
            giveUp(chunk);
            return;
        }
        if (bytes >= largeBytes && spareBytes.addAndGet(bytes) > maxSpare) {
            giveUp(chunk);
            return;
        }
        free(bytes).add(chunk);
    }

    /** Releases a large chunk, and keeps it for reuse until {@link #trimSpare}, or until its memory is needed. */
    public void keepSpare(MemorySegment chunk) {
        spareBytes.addAndGet(chunk.byteSize());
        free(chunk.byteSize()).add(chunk);
    }

    /** Returns spare chunks to the operating system, except for the usual ones and so many more bytes. */
    public void trimSpare(long kept) {
        shrinkSpare(maxSpare + kept);
    }

    /** Returns a spare large chunk to the operating system. */
    private void giveUp(MemorySegment chunk) {
        spareBytes.addAndGet(-chunk.byteSize());
        Arena own = large.remove(chunk.address());
        if (own != null) {
            own.close();
            allocatedBytes.addAndGet(-chunk.byteSize());
        }
    }

    /**
     * Switches between more spare chunks and the usual number. Copies for a snapshot come and go, and fresh memory from the
     * operating system costs more than the copying itself.
     */
    public void reserveForCopies(boolean wanted) {
        maxSpare = wanted ? Math.max(usualSpare, COPIES * chunkBytes) : usualSpare;
        shrinkSpare(maxSpare);
    }

    private void shrinkSpare(long kept) {
        freeBySize.forEach((bytes, chunks) -> {
            while (bytes >= largeBytes && spareBytes.get() > kept) {
                MemorySegment chunk = chunks.poll();
                if (chunk == null) {
                    return;
                }
                giveUp(chunk);
            }
        });
    }

    private Queue<MemorySegment> free(long bytes) {
        return freeBySize.computeIfAbsent(bytes, _ -> new ConcurrentLinkedQueue<>());
    }

    /** Bytes allocated from the operating system. */
    public long allocatedBytes() {
        return allocatedBytes.get();
    }

    /** Returns all memory. A thread that still touches it gets an {@link IllegalStateException}. */
    @Override
    public void close() {
        if (share != null) {
            share.close();
        }
        small.close();
        // Each is removed first, as the clock may be trimming the spare ones.
        large.keySet().stream().map(large::remove).filter(Objects::nonNull).forEach(Arena::close);
        allocatedBytes.set(0);
    }
}
