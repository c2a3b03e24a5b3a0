package io.kay.imports;

/**
 * The largest file that is imported.
 *
 * @param maxBytes its size
 * @param maxRows the number of its rows
 * @param maxErrors how many errors a result lists; it counts all
 */
public record ImportLimits(long maxBytes, long maxRows, int maxErrors) {

    /** 2 GiB, 20 million rows and 100 errors. */
    public static final ImportLimits DEFAULT = new ImportLimits(2L << 30, 20_000_000, 100);

    /** Checks that each limit is 1 or more. */
    public ImportLimits {
        requirePositive("maxBytes", maxBytes);
        requirePositive("maxRows", maxRows);
        requirePositive("maxErrors", maxErrors);
    }

    private static void requirePositive(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " is " + value + "; use 1 or more");
        }
    }
}
