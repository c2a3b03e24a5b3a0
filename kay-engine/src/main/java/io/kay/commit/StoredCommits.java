package io.kay.commit;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/** The base of a snapshot and the commits after it, by section. Valid until it is closed. One thread. */
public final class StoredCommits implements AutoCloseable {

    private final List<ByteBuffer> buffers = new ArrayList<>();
    /** By kind and key: for each section, the number of its buffer and its offset there. A log may have millions. */
    private final TreeMap<Long, LongDeque> index = new TreeMap<>();
    private @Nullable Arena arena;

    /** Appends what {@link CommitOutput#finish} gave, without copying it. */
    public void add(ByteBuffer commit) {
        add(commit, commit.position(), commit.limit());
    }

    /** Appends a commit that lies in a part of a buffer. */
    @SuppressWarnings("ReferenceEquality") // equals would compare the bytes
    public void add(ByteBuffer buffer, int from, int to) {
        if (buffers.isEmpty() || buffers.getLast() != buffer) {
            buffers.add(buffer);
        }
        int at = from;
        while (at < to) {
            LongDeque places = index.computeIfAbsent(pair(buffer.get(at), buffer.getInt(at + 1)),
                    _ -> new LongDeque(this::allocate));
            at += CommitOutput.SECTION_HEADER;
            places.addLast(pair(buffers.size() - 1, at));
            at += buffer.getInt(at - Integer.BYTES);
        }
    }

    private static long pair(int high, int low) {
        return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
    }

    /** Whether the snapshot was taken with commits, whether or not any followed. */
    public boolean isPresent() {
        return !buffers.isEmpty();
    }

    /** The keys that sections of a kind have, ascending. */
    public List<Integer> keys(Section kind) {
        return index.subMap(pair(kind.code(), 0), pair(kind.code() + 1, 0))
                .keySet()
                .stream()
                .map(Long::intValue)
                .toList();
    }

    /** The contents of all sections of this kind and key, oldest first. Each access gives a new view. */
    public List<ByteBuffer> sections(Section kind, int key) {
        LongDeque places = index.get(pair(kind.code(), key));
        return places == null ? List.of() : new AbstractList<>() {
            @Override
            public ByteBuffer get(int i) {
                long place = places.get(i);
                ByteBuffer buffer = buffers.get((int) (place >>> Integer.SIZE));
                return buffer.slice((int) place, buffer.getInt((int) place - Integer.BYTES));
            }

            @Override
            public int size() {
                return Math.toIntExact(places.size());
            }
        };
    }

    /** The queues that the sections of this kind and key leave. */
    public StoredQueues queues(Section kind, int key) {
        return new StoredQueues(this).apply(kind, key);
    }

    /** Memory outside the heap, until this is closed. */
    @SuppressWarnings("MustBeClosedChecker") // closed with this
    public MemorySegment allocate(long bytes) {
        if (arena == null) {
            arena = Arena.ofShared();
        }
        return arena.allocate(bytes, Long.BYTES);
    }

    @Override
    public void close() {
        if (arena != null) {
            arena.close();
            arena = null;
        }
    }
}
