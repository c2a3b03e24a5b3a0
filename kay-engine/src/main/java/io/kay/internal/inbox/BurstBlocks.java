package io.kay.internal.inbox;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.ChunkStorage;
import io.kay.message.Block;

/**
 * The blocks that a pool needs beyond its stock. They are cut from slabs that can return to the operating system, and a
 * slab goes back to the storage with its last block. So the memory of a burst serves instances again. Any thread.
 *
 * <p>The storage keeps such slabs for a second, unless something else needs their memory: fresh pages cost more than
 * the messages that fill them, and a fast sender makes one burst after another.
 */
final class BurstBlocks {

    private static final Duration KEPT = Duration.ofSeconds(1);

    private final ChunkStorage storage;
    private final int blockBytes;

    // Guarded by this object.
    /** By the size of their blocks, the slabs that have a free one. Only the first may be wholly unused. */
    private final Map<Integer, SequencedSet<Slab>> open = new HashMap<>();
    /** The most bytes that were taken since the last review. */
    private long peak;
    private boolean reviewDue;
    private @Nullable BiConsumer<Duration, Runnable> clock;

    /** The bytes of all slabs. Volatile: written under the lock of this object, read by any thread. */
    private volatile long bytes;
    /** Volatile: set by the thread that takes a slab, cleared by any that has found room since. */
    private volatile boolean mayBeTight;

    /** For a pool whose full blocks have a size. */
    BurstBlocks(ChunkStorage storage, int blockBytes) {
        this.storage = storage;
        this.blockBytes = blockBytes;
    }

    /** Sets what runs an action after a delay. Without it, the storage keeps no slabs beyond its usual spare ones. */
    synchronized void reviewBy(BiConsumer<Duration, Runnable> after) {
        clock = after;
    }

    boolean isInUse() {
        return bytes != 0;
    }

    /** Whether the slabs take more than is left for new state. */
    boolean isTight() {
        if (!mayBeTight) {
            return false;
        }
        boolean tight = bytes > storage.room(); // this asks the JVM, so it is not done for each block
        mayBeTight = tight;
        return tight;
    }

    /** An empty block of a size that is a power of two, or at least that of a slab. */
    synchronized Block acquire(int size) {
        SequencedSet<Slab> slabs = open.get(size);
        Slab slab = slabs == null || slabs.isEmpty() ? take(size) : slabs.getFirst();
        Block block = slab.next();
        if (slab.used == slab.capacity) {
            if (slabs != null) {
                slabs.remove(slab);
            }
        } else if (slab.used == 1) {
            open.computeIfAbsent(size, _ -> new LinkedHashSet<>()).add(slab);
        }
        return block;
    }

    private synchronized Slab take(int size) {
        Slab slab = new Slab(storage.allocate(Math.max(size, storage.returnableBytes())), size);
        bytes += slab.memory.byteSize();
        peak = Math.max(peak, bytes);
        mayBeTight = true;
        return slab;
    }

    private synchronized void release(Slab slab, Block block) {
        slab.free.push(block);
        slab.used--;
        if (slab.capacity == 1) {
            giveBack(slab);
            return;
        }
        SequencedSet<Slab> slabs = open.computeIfAbsent(slab.size, _ -> new LinkedHashSet<>());
        if (slab.used == slab.capacity - 1) {
            slabs.add(slab);
        } else if (slab.used == 0 && (slab.size > blockBytes || !slab.equals(slabs.getFirst()))) {
            slabs.remove(slab);
            giveBack(slab);
        } else if (slab.used == 0) {
            reviewLater(); // it stays, or an ordinary block that comes and goes would take a slab each time
        }
    }

    private synchronized void giveBack(Slab slab) {
        bytes -= slab.memory.byteSize();
        if (clock == null) {
            storage.release(slab.memory);
        } else {
            storage.keepSpare(slab.memory);
            reviewLater();
        }
    }

    private void reviewLater() {
        if (!reviewDue && clock != null) {
            reviewDue = true;
            clock.accept(KEPT, this::review);
        }
    }

    /** Returns to the operating system what was not needed since the last review. */
    private void review() {
        long needed;
        synchronized (this) {
            for (SequencedSet<Slab> slabs : open.values()) {
                if (!slabs.isEmpty() && slabs.getFirst().used == 0) {
                    giveBack(slabs.removeFirst());
                }
            }
            needed = peak - bytes;
            peak = bytes;
            reviewDue = false;
            if (needed > 0) {
                reviewLater();
            }
        }
        storage.trimSpare(needed);
    }

    private final class Slab implements Block.Home {

        private final MemorySegment memory;
        private final int size;
        private final int capacity;
        private final ArrayDeque<Block> free = new ArrayDeque<>();
        private int used;

        Slab(MemorySegment memory, int size) {
            this.memory = memory;
            this.size = size;
            this.capacity = (int) (memory.byteSize() / size);
        }

        /** Blocks are cut off one by one, so all that were cut are in use if none is free. */
        Block next() {
            Block block = free.isEmpty() ? new Block(memory.asSlice((long) used * size, size), this) : free.pop();
            used++;
            return block;
        }

        @Override
        public void takeBack(Block block) {
            release(this, block);
        }
    }
}
