package io.kay.commit;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** The base of a snapshot and the commits after it, by section. Valid while the system is built. One thread. */
public final class StoredCommits {

    private final List<ByteBuffer> buffers = new ArrayList<>();
    /** By kind and key. */
    private final TreeMap<Long, Places> index = new TreeMap<>();

    /** For each section, the number of its buffer and its offset there. A log may have millions. */
    private static final class Places {

        long[] all = new long[4];
        int count;

        void add(long place) {
            if (count == all.length) {
                all = Arrays.copyOf(all, 2 * count);
            }
            all[count++] = place;
        }
    }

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
            Places places = index.computeIfAbsent(pair(buffer.get(at), buffer.getInt(at + 1)), _ -> new Places());
            at += CommitOutput.SECTION_HEADER;
            places.add(pair(buffers.size() - 1, at));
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
        Places places = index.get(pair(kind.code(), key));
        return places == null ? List.of() : new AbstractList<>() {
            @Override
            public ByteBuffer get(int i) {
                long place = places.all[Objects.checkIndex(i, places.count)];
                ByteBuffer buffer = buffers.get((int) (place >>> Integer.SIZE));
                return buffer.slice((int) place, buffer.getInt((int) place - Integer.BYTES));
            }

            @Override
            public int size() {
                return places.count;
            }
        };
    }
}
