package io.kay.internal.message;

import io.kay.LimitExceededException;

/**
 * Limits how deeply a value is nested whose class can contain itself, as each level takes stack of all code that reads,
 * converts or shows it. Generated code calls this while it measures a value, so before it writes any of it. Any thread.
 */
public final class Nesting {

    /** Marks a thread whose stack has room for what a release without this limit has stored. */
    public interface Unlimited {}

    private Nesting() {}

    /** Checks the level of a record. The outermost one has the level 1. */
    public static void ofRecord(int depth, String type) {
        if (isTooDeep(depth)) {
            throw new LimitExceededException("A " + type + " has more than " + BlockCheck.MAX_DEPTH + " levels; keep"
                    + " its parts in a flat List or Map, each with the key of its parent");
        }
    }

    /** Checks the level of an object, which unlike a record can refer back to the one around it. */
    public static void ofObject(int depth, String type) {
        if (isTooDeep(depth)) {
            throw new IllegalArgumentException("A " + type + " refers back to itself, or has more than "
                    + BlockCheck.MAX_DEPTH + " levels, so it cannot be copied; make the field that points back"
                    + " transient");
        }
    }

    private static boolean isTooDeep(int depth) {
        return depth > BlockCheck.MAX_DEPTH && !(Thread.currentThread() instanceof Unlimited);
    }
}
