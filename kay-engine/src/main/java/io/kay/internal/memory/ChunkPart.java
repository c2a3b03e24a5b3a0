package io.kay.internal.memory;

import org.jspecify.annotations.Nullable;

/**
 * A chunk as a snapshot sees it. The owner of the chunk creates it during a cut. The thread that takes snapshots writes
 * where it is saved; that is read during the next cut, which orders the two.
 */
public final class ChunkPart {

    /** Means that the name has no number. */
    private static final int NONE = -1;

    private final String name;
    private final int number;
    private final long capacity;
    private final long used;
    private final boolean full;
    private @Nullable SavedChunk saved;
    /** Volatile: set by the owner of the chunk, read by the thread that takes snapshots. */
    private volatile boolean outdated;
    /** Of the used bytes at the cut; only if assertions are enabled. */
    int checksum;

    /**
     * One of the chunks of a store that has not been saved yet. Its name is put together when somebody needs it: a cut
     * makes one of these for every chunk, while all workers wait.
     *
     * @param prefix the same for all chunks of the store
     * @param number the number of the chunk
     */
    ChunkPart(String prefix, int number, long capacity, long used, boolean full) {
        this.name = prefix;
        this.number = number;
        this.capacity = capacity;
        this.used = used;
        this.full = full;
    }

    /**
     * A chunk that has not been saved yet.
     *
     * @param name unique among the chunks of a system and the same in every snapshot
     * @param capacity size of the chunk in bytes
     * @param used number of meaningful bytes from the start of the chunk
     * @param full whether the chunk has its final size, so that it has a file of its own
     */
    public ChunkPart(String name, long capacity, long used, boolean full) {
        this(name, NONE, capacity, used, full);
    }

    /** The same chunk for the next snapshot, still saved in the same location. */
    ChunkPart again() {
        ChunkPart next = new ChunkPart(name, number, capacity, used, full);
        next.saved = saved;
        return next;
    }

    public String name() {
        return number == NONE ? name : name + "-" + number;
    }

    public long capacity() {
        return capacity;
    }

    public long used() {
        return used;
    }

    public boolean isFull() {
        return full;
    }

    /** Where the chunk is saved; null if it is not. */
    public @Nullable SavedChunk saved() {
        return saved;
    }

    /** Sets where the chunk was written, linked, or taken over from a snapshot; null if it is no longer there. */
    public void saved(@Nullable SavedChunk where) {
        saved = where;
    }

    /** Whether the chunk has been written to since the cut. */
    public boolean isOutdated() {
        return outdated;
    }

    void outdate() {
        outdated = true;
    }

    @Override
    public String toString() {
        return name();
    }
}
