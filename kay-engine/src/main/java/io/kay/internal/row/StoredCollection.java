package io.kay.internal.row;

/** What the views of plain classes need of a list or map in a tail, beyond the interface that users know. */
public interface StoredCollection {

    /** Whether it has {@link Pages}, so that no change of one element shifts the others. */
    boolean isPaged();

    /** Removes elements that exist. */
    void removeRange(int from, int to);

    /** Whether it has pages, or is large enough for them. */
    boolean isLarge();

    /** The table of a list that is used as a set, for the hash function with a stamp. */
    PageHashes hashes(long stamp);

    /** The key at an index of a map: a {@code String}, or a {@code Long} for a number or the bits of an id. */
    Object keyAt(int index);
}
