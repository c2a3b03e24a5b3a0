package io.kay.internal.guard;

/** Writes numbers for people. Any thread. */
public final class Digits {

    private static final int GROUP = 3;

    private Digits() {}

    /** A number with digits in groups of three, such as {@code 27,000,000}. Zero or more. */
    public static String grouped(long number) {
        StringBuilder digits = new StringBuilder(Long.toString(number));
        for (int i = digits.length() - GROUP; i > 0; i -= GROUP) {
            digits.insert(i, ',');
        }
        return digits.toString();
    }
}
