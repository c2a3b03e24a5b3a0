package io.kay.internal.memory;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The numbers that must not become generated keys of one actor type in one domain, because an instance may have had
 * them. The counter that hands out numbers cannot know these: it is restored with the state, and keys from an import
 * never pass it. So the domain in which an instance would be born has the last word. Any thread.
 *
 * <p>All numbers up to a limit are spent. A birth with a key that its caller has chosen raises the limit. A birth with
 * a generated key does so only for later processes, because other domains still draw from lower blocks.
 */
public final class SpentKeys {

    /** How far the note on disk is at least ahead of a key, so that few births wait for the disk. */
    private static final long AHEAD = 1000;

    /** Keeps a number beyond the life of the process, and beyond a return to an older snapshot. */
    public interface Note {

        /** Returns whether the number is on disk. */
        boolean save(long highest);
    }

    private final long from;
    private final long highestChosen;
    /** Only ever raised. A partition reads what it has written for its own keys, and needs no other order. */
    private final AtomicLong limit = new AtomicLong();
    /** Likewise only a figure, which orders nothing. */
    private final AtomicLong generated = new AtomicLong();
    /** Volatile: written under this object's lock once it is on disk, read before each birth. */
    private volatile long noted;

    // This object guards the fields below.
    private Note note = _ -> true;
    private long firstChosen = Long.MAX_VALUE;

    /**
     * The spent numbers of a new system.
     *
     * @param from the lowest generated key
     * @param max the highest generated key
     */
    public SpentKeys(long from, long max) {
        this.from = Math.max(1, from);
        this.highestChosen = max / 2;
    }

    /** Takes over what earlier processes may have used. Call it before the first birth. */
    public synchronized void restore(long highest, Note here) {
        limit.set(highest);
        noted = highest;
        note = here;
    }

    /** The highest spent number; 0 if there is none. */
    public long limit() {
        return limit.get();
    }

    /** Whether a key that a caller has chosen spends numbers. One in the upper half does not, or it could use up all. */
    public boolean counts(long key) {
        return key >= from && key <= highestChosen;
    }

    /** An instance is about to be born with a key that its caller has chosen. */
    public void chosen(long key) {
        if (counts(key) && key > limit.get()) {
            limit.accumulateAndGet(key, Math::max);
            if (key > noted) {
                noteChosen(key);
            }
        }
    }

    /** Ascending keys may be far apart. So the note is ahead by the distance that they have covered in this process. */
    private synchronized void noteChosen(long key) {
        firstChosen = Math.min(firstChosen, key);
        note(key, Math.min(key - firstChosen, highestChosen - key));
    }

    /** An instance is about to be born with a generated key. */
    public void generated(long key) {
        long births = generated.getAndIncrement();
        if (key > noted) {
            note(key, births);
        }
    }

    /** If the disk does not take the note, it says so, and the next birth tries again. */
    private synchronized void note(long key, long ahead) {
        long highest = key + Math.max(AHEAD - 1, ahead);
        if (key > noted && note.save(highest)) {
            noted = highest;
        }
    }
}
