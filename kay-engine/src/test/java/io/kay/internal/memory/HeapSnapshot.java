package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** Keeps the chunks of a snapshot on the heap. */
public final class HeapSnapshot implements ChunkSink {

    private final Map<ChunkPart, MemorySegment> copies = new HashMap<>();

    @Override
    public boolean isWanted() {
        return true;
    }

    @Override
    public MemorySegment memory(long bytes) {
        return MemorySegment.ofArray(new byte[(int) bytes]).fill((byte) 0x55); // unused room must not matter
    }

    @Override
    public void save(ChunkPart part, MemorySegment copy) {
        copies.put(part, copy);
    }

    @Override
    public void fail(Throwable reason) {
        throw new AssertionError(reason);
    }

    /** Saves the remaining chunks, and returns what loads all of them into a storage. */
    public ChunkLoader complete(BooleanSupplier saveNext, ChunkStorage storage) {
        while (saveNext.getAsBoolean()) {
            // one chunk at a time
        }
        return part -> storage.allocate(part.capacity()).copyFrom(Objects.requireNonNull(copies.get(part)));
    }
}
