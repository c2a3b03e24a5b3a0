package io.kay.benchmarks.ordinary;

import java.util.function.LongSupplier;

/** The products and sensors of one side. */
interface Store {

    /** The name that {@link Operation#TEXT_COUNT} looks for. */
    String WANTED = "product-0";

    /** {@link Operation#COUNT} counts the listed products with less stock than this. */
    int LOW_STOCK = 50;

    int TOP = 20;

    /**
     * Carries out an operation to its end.
     *
     * @param run counts the runs of this operation, and varies its arguments
     * @return gives the digest of the result or of the changed state, which is not timed
     */
    LongSupplier run(Operation operation, int run) throws Exception;

    /** Does other work between the turns of the warm-up. */
    default void distract() {}
}
