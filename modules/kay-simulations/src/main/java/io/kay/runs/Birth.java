package io.kay.runs;

import io.kay.sim.SeededRandom;

/**
 * Says how each instance of a population is born. It runs on the thread that drives the run, in the order of the indexes.
 *
 * @param <A> the actor type, which is a plain class
 */
@FunctionalInterface
public interface Birth<A> {

    /**
     * Calls one {@code @Spawn} method, or any one handler if the class has a key and no such method.
     *
     * @param instance a stand-in without state, which records the call
     * @param index the number of the instance in its population, from 0
     * @param random the instance's own generator. It follows from the seed of the run, the position of the population
     *     and the index alone. Draw arguments from it, or pass it on
     */
    void give(A instance, int index, SeededRandom random);
}
