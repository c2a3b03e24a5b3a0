package io.kay.internal.space;

/** Two ints in a long, so that a method returns both without an object even if the JIT does not inline it. */
public final class Pair {

    private Pair() {}

    public static long of(int first, int second) {
        return ((long) first << Integer.SIZE) | Integer.toUnsignedLong(second);
    }

    public static int first(long pair) {
        return (int) (pair >>> Integer.SIZE);
    }

    public static int second(long pair) {
        return (int) pair;
    }
}
