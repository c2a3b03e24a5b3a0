package io.kay.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The off-heap memory of one system. Released chunks are reused for the same size. Of the large ones only a reserve is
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

    /** Bytes of released large chunks kept for reuse. */
    private static final long RESERVE_BYTES = CHUNK_BYTES;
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
    private final AtomicLong reservedBytes = new AtomicLong();
    /** Bytes of the copies for a snapshot. */
    private final AtomicLong copyBytes = new AtomicLong();
    /** Volatile: written by the thread that takes snapshots, read when a chunk is released. */
    private volatile long reserve = RESERVE_BYTES;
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
                return Math.max(0, allocatedBytes.get() - reservedBytes.get() - copyBytes.get());
            }

            @Override
            public void trim() {
                shrinkReserve(0);
            }
        };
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
        if (share != null && sharesWithCopies()) {
            long all = machineLimit();
            if (share.heldWithOthers() + share.budget().copyBytes() + bytes > all - all / LAST_PART) {
                throw refuse(share, bytes, "");
            }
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
            long needed = Math.max(bytes, LARGE_BYTES);
            long held = allocatedBytes.get() - reservedBytes.get() - copyBytes.get();
            if (isBudgetNearlyFull(needed)
                    || ((share == null || share.hasOwnLimit()) && held + needed > nearlyFull(limit()))) {
                throw noRoom(bytes, machineBytes(), machineLimit(), ", and indexes leave the last 28 % to others");
            }
        }
        return allocateForInstances(bytes);
    }

    private static long nearlyFull(long limit) {
        return limit / 32 * 23;
    }

    private MemorySegment allocate(long bytes, boolean sparing) {
        asked.accept(bytes);
        MemorySegment recycled = free(bytes).poll();
        if (recycled != null) {
            if (bytes >= LARGE_BYTES) {
                reservedBytes.addAndGet(-bytes);
            }
            return recycled;
        }
        MemorySegment chunk = bytes >= LARGE_BYTES ? allocateLarge(bytes, sparing) : allocateSmall(bytes, sparing);
        allocatedBytes.addAndGet(bytes);
        return chunk;
    }

    private synchronized MemorySegment allocateSmall(long bytes, boolean sparing) {
        if (cut + bytes > uncut.byteSize()) {
            requireRoom(LARGE_BYTES, sparing);
            uncut = BLANK.allocate(LARGE_BYTES, small);
            cut = 0;
        }
        MemorySegment chunk = uncut.asSlice(cut, bytes);
        cut += (bytes + ALIGNMENT - 1) & -ALIGNMENT;
        return chunk;
    }

    @SuppressWarnings("MustBeClosedChecker") // closed when the chunk is released
    private MemorySegment allocateLarge(long bytes, boolean sparing) {
        requireRoom(bytes, sparing);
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

    /** Refuses what exceeds the limit. Two threads at once may exceed it by a chunk. */
    private void requireRoom(long bytes, boolean sparing) {
        if (share == null || share.hasOwnLimit()) {
            requireOwnRoom(bytes, sparing);
        }
        if (share != null) {
            requireSharedRoom(share, bytes, sparing);
        }
    }

    private void requireOwnRoom(long bytes, boolean sparing) {
        long all = limit();
        long usable = sparing ? all - all / SPARE_PART : all;
        if (allocatedBytes.get() + bytes > usable) {
            shrinkReserve(0); // of chunks of other sizes
            long taken = allocatedBytes.get();
            if (taken + bytes > usable) {
                refusedTotal = taken + bytes;
                throw noRoom(bytes, taken, all, sparing ? SPARED : "");
            }
        }
    }

    /** The snapshot or the dry run of another domain must not fail a birth, so instances ignore what these take. */
    private void requireSharedRoom(MemoryBudget.Share own, long bytes, boolean sparing) {
        MemoryBudget budget = own.budget();
        long all = budget.limit();
        if (budget.allocatedBytes() + bytes > all - all / LAST_PART) {
            budget.trim();
        }
        if (budget.allocatedBytes() + bytes > all
                || (sparing && own.heldWithOthers() + bytes > all - all / SPARE_PART)) {
            throw refuse(own, bytes, sparing ? SPARED : "");
        }
    }

    private OutOfMemoryError refuse(MemoryBudget.Share own, long bytes, String detail) {
        own.refuse(own.heldBytes() + bytes);
        refusedTotal = allocatedBytes.get() + bytes;
        return noRoom(bytes, machineBytes(), machineLimit(), " by all domains of this machine" + detail);
    }

    private static OutOfMemoryError noRoom(long bytes, long taken, long all, String detail) {
        return new OutOfMemoryError("No room for " + bytes + " more bytes outside the heap: " + taken + " of " + all
                + " are taken" + detail + ADVICE);
    }

    /** Releases a chunk. The caller must not touch it afterwards. */
    public void release(MemorySegment chunk) {
        long bytes = chunk.byteSize();
        if (bytes >= LARGE_BYTES && reservedBytes.addAndGet(bytes) > reserve) {
            giveUp(chunk);
            return;
        }
        free(bytes).add(chunk);
    }

    /** Returns a large chunk from the reserve to the operating system. */
    private void giveUp(MemorySegment chunk) {
        reservedBytes.addAndGet(-chunk.byteSize());
        Arena own = large.remove(chunk.address());
        if (own != null) {
            own.close();
            allocatedBytes.addAndGet(-chunk.byteSize());
        }
    }

    /**
     * Switches between a larger reserve and the usual one. Copies for a snapshot come and go, and fresh memory from the
     * operating system costs more than the copying itself.
     */
    public void reserveForCopies(boolean wanted) {
        reserve = wanted ? Math.max(RESERVE_BYTES, COPIES * chunkBytes) : RESERVE_BYTES;
        shrinkReserve(reserve);
    }

    private void shrinkReserve(long kept) {
        freeBySize.forEach((bytes, chunks) -> {
            while (bytes >= LARGE_BYTES && reservedBytes.get() > kept) {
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
        large.values().forEach(Arena::close);
        large.clear();
        allocatedBytes.set(0);
    }
}
