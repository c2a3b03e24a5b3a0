package io.kay.internal.transaction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.Edits;
import io.kay.internal.turn.Bytes;

/** What commits and snapshots contain of the transactions of one partition. Owner only, or at a cut. */
public final class StoredEntries {

    // The first byte of each entry.
    public static final byte MESSAGE = 1;
    public static final byte PREPARED = 2;
    public static final byte COMMITTED = 3;
    public static final byte DECISION = 4;
    public static final byte CLAIMED = 5;

    /** The entries form a list in the order of their numbers. Each call of a handler adds one, so that must be cheap. */
    private @Nullable Entry first;
    private @Nullable Entry last;
    /** The numbers of those with changes that are prepared or committed, but not installed. */
    private final SequencedSet<Long> uninstalled = new LinkedHashSet<>();
    private final List<Long> removed = new ArrayList<>();
    private long numbers;
    private boolean changed;

    /** What waits for an entry, so that it sees all that was sent or answered before it. */
    public enum Delays {
        NOTHING, QUERIES,
        /** The entry creates an instance, at whose lock a broadcast could not queue. */
        QUERIES_AND_BROADCASTS;

        static Delays of(boolean birth) {
            return birth ? QUERIES_AND_BROADCASTS : QUERIES;
        }
    }

    /** Most entries end before the next cut, so their bytes are made only there. */
    public static final class Entry {

        private final long number;
        private final Delays delays;
        private final Bytes.Writer content;
        private boolean inCommit;
        private @Nullable Entry previous;
        private @Nullable Entry next;

        private Entry(long number, Delays delays, Bytes.Writer content) {
            this.number = number;
            this.delays = delays;
            this.content = content;
        }
    }

    /** Adds anything but a message. If that delays queries, it has changes that they must not miss. */
    public Entry add(Delays delays, Bytes.Writer content) {
        Entry entry = put(delays, content);
        if (delays != Delays.NOTHING) {
            uninstalled.add(entry.number);
        }
        return entry;
    }

    Entry addMessage(boolean birth, Bytes.Writer content) {
        return put(Delays.of(birth), content);
    }

    private Entry put(Delays delays, Bytes.Writer content) {
        Entry entry = new Entry(++numbers, delays, content);
        entry.previous = last;
        if (last == null) {
            first = entry;
        } else {
            last.next = entry;
        }
        last = entry;
        changed = true;
        return entry;
    }

    /** The content of an entry has changed. */
    public void rewrite(Entry entry) {
        if (entry.inCommit) {
            entry.inCommit = false;
            removed.add(entry.number);
            changed = true;
        }
    }

    public void remove(Entry entry) {
        rewrite(entry);
        unlink(entry);
        if (!uninstalled.isEmpty()) {
            uninstalled.remove(entry.number);
        }
    }

    private void unlink(Entry entry) {
        if (entry.previous != null) {
            entry.previous.next = entry.next;
        } else if (first == entry) {
            first = entry.next;
        }
        if (entry.next != null) {
            entry.next.previous = entry.previous;
        } else if (last == entry) {
            last = entry.previous;
        }
        entry.previous = null;
        entry.next = null;
    }

    long lastNumber() {
        return numbers;
    }

    /** The number of the oldest entry with changes; {@link Long#MAX_VALUE} if there is none. */
    long oldestUninstalled() {
        return uninstalled.isEmpty() ? Long.MAX_VALUE : uninstalled.getFirst();
    }

    /** The number of the oldest entry that delays so much; {@link Long#MAX_VALUE} if none does. */
    long oldest(Delays atLeast) {
        for (Entry entry = first; entry != null; entry = entry.next) {
            if (entry.delays.compareTo(atLeast) >= 0) {
                return entry.number;
            }
        }
        return Long.MAX_VALUE;
    }

    /** Writes the changes since the last cut, a queue for each entry. Without edits, a snapshot has them. */
    public void commit(@Nullable Edits edits) {
        if (!changed) {
            return;
        }
        if (edits != null) {
            removed.forEach(edits::clear);
        }
        for (Entry entry = first; entry != null; entry = entry.next) {
            if (edits != null && !entry.inCommit) {
                edits.append(entry.number, Bytes.of(entry.content));
            }
            entry.inCommit = true;
        }
        removed.clear();
        changed = false;
    }

    /** All entries by their numbers, for a snapshot. */
    public Map<Long, byte[]> image() {
        Map<Long, byte[]> image = new LinkedHashMap<>();
        for (Entry entry = first; entry != null; entry = entry.next) {
            image.put(entry.number, Bytes.of(entry.content));
        }
        return image;
    }
}
