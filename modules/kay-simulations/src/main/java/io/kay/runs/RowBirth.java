package io.kay.runs;

import io.kay.sim.SeededRandom;

/**
 * As {@link Birth}, for a population that has one instance for each row of a file or another source.
 *
 * @param <A> the actor type, which is a plain class
 * @param <R> a row
 */
@FunctionalInterface
public interface RowBirth<A, R> {

    /**
     * Calls one {@code @Spawn} method, or any one handler if the class has a key and no such method.
     *
     * @param instance a stand-in without state, which records the call
     * @param row what the instance is made of
     * @param random the instance's own generator, as that of a {@link Birth} whose index is the number of the row
     */
    void give(A instance, R row, SeededRandom random);
}
