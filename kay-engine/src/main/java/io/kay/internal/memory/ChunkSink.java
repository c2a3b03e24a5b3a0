package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;

import org.jspecify.annotations.Nullable;

/** Receives the chunks that a snapshot needs as they were at its cut. Any thread. */
public interface ChunkSink {

    /** For stores of which no snapshot has ever been taken. */
    ChunkSink NONE = new ChunkSink() {

        @Override
        public boolean isWanted() {
            return false;
        }

        @Override
        public MemorySegment memory(long bytes) {
            throw new IllegalStateException("No snapshot is under way");
        }

        @Override
        public void save(ChunkPart part, MemorySegment copy) {
            throw new IllegalStateException("No snapshot is under way");
        }

        @Override
        public void fail(Throwable reason) {
            throw new IllegalStateException("No snapshot is under way", reason);
        }
    };

    /** The earlier image that a thin snapshot keeps of a partition's instances; null if they are to be saved anew. */
    default @Nullable StoreImage kept(int type, int partition) {
        return null;
    }

    /** Whether the snapshot is still in progress. */
    boolean isWanted();

    /**
     * Memory for a copy. May wait until others are written.
     *
     * @throws OutOfMemoryError if there is none
     */
    MemorySegment memory(long bytes);

    /** Takes a copy, whose memory is released once it has been written. */
    void save(ChunkPart part, MemorySegment copy);

    /**
     * Offers the chunk itself instead of a copy.
     *
     * @return whether it is taken. If so, its owner must call {@link #awaitReturn} before it changes or releases the chunk
     */
    default boolean borrow(ChunkPart part, MemorySegment chunk) {
        return false;
    }

    /** Waits until nobody reads a borrowed chunk any longer. */
    default void awaitReturn(ChunkPart part) {}

    /** Reports that a copy could not be made. */
    void fail(Throwable reason);
}
