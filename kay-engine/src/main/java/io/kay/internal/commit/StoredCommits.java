package io.kay.internal.commit;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/** The base of a snapshot and the commits after it, by section. Valid until it is closed. One thread. */
public final class StoredCommits implements AutoCloseable {

    private final List<ByteBuffer> buffers = new ArrayList<>();
    /** By kind and key: for each section, the number of its buffer and its offset there. A log may have millions. */
    private final TreeMap<Long, LongDeque> index = new TreeMap<>();
    /** By key, how many sections of a store precede the cut of a thin snapshot. */
    private final Map<Integer, Integer> beforeCut = new HashMap<>();
    private @Nullable Arena arena;

    /** Appends what {@link CommitOutput#finish} gave, without copying it. */
    public void add(ByteBuffer commit) {
        add(commit, commit.position(), commit.limit());
    }

    /** Appends a commit that lies in a part of a buffer. */
    public void add(ByteBuffer buffer, int from, int to) {
        add(buffer, from, to, null);
    }

    /**
     * Appends a commit, or only a part of one that precedes the cut of a thin snapshot.
     *
     * @param keptStores the keys of the stores whose sections count; null if the commit follows the cut, so all do
     */
    @SuppressWarnings("ReferenceEquality") // equals would compare the bytes
    public void add(ByteBuffer buffer, int from, int to, @Nullable Set<Integer> keptStores) {
        if (buffers.isEmpty() || buffers.getLast() != buffer) {
            buffers.add(buffer);
        }
        int at = from;
        while (at < to) {
            byte kind = buffer.get(at);
            int key = buffer.getInt(at + 1);
            at += CommitOutput.SECTION_HEADER;
            if (keptStores == null || (kind == Section.STORE.code() && keptStores.contains(key))) {
                index.computeIfAbsent(pair(kind, key), _ -> new LongDeque(this::allocate))
                        .addLast(pair(buffers.size() - 1, at));
                if (keptStores != null) {
                    beforeCut.merge(key, 1, Integer::sum);
                }
            }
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

    /** The sections that bring a store to its state at the snapshot's cut. Only a thin snapshot needs any. */
    public List<ByteBuffer> beforeCut(int store) {
        return sections(Section.STORE, store).subList(0, beforeCut.getOrDefault(store, 0));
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
