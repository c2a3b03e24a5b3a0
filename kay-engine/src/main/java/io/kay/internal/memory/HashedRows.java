package io.kay.internal.memory;

import java.util.function.IntConsumer;

/** Finds rows by a {@link ValueHash}. Owner only. */
public interface HashedRows {

    /** How many rows {@link #rows} gives. */
    int count(int hash);

    /** Gives each row with a hash at least once, in no order. */
    void rows(int hash, IntConsumer found);
}
