package io.kay.internal.guard;

import java.util.Collection;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

/** Finds the name that a misspelt one was meant to be. */
public final class Spelling {

    /** The distance takes quadratic time, and the name may come from a request. */
    private static final int MAX_LENGTH = 200;

    private Spelling() {}

    /**
     * {@return the most similar name, null if none is close} It may differ in case and in about one letter of three, or
     * by a qualifier, as {@code position.x} does from {@code x}.
     *
     * @param name any text
     * @param known the names that exist
     */
    public static @Nullable String nearest(String name, Collection<String> known) {
        if (name.length() > MAX_LENGTH) {
            return null;
        }
        String given = name.toLowerCase(Locale.ROOT);
        String nearest = null;
        int least = 1 + (given.length() + 1) / 3;
        for (String candidate : known) {
            String other = candidate.toLowerCase(Locale.ROOT);
            int distance = other.endsWith("." + given) || given.endsWith("." + other) ? 0 : distance(given, other);
            if (distance < least) {
                least = distance;
                nearest = candidate;
            }
        }
        return nearest;
    }

    /**
     * {@return the words to put behind an unknown name, with a blank before them; empty if no name is close}
     *
     * @param name any text
     * @param known the names that exist
     */
    public static String hint(String name, Collection<String> known) {
        String nearest = nearest(name, known);
        return nearest == null ? "" : " (did you mean '" + nearest + "'?)";
    }

    /** The optimal string alignment distance: two swapped neighbours count as one edit. */
    public static int distance(String one, String other) {
        int[][] edits = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                edits[i][j] = Math.min(Math.min(edits[i - 1][j], edits[i][j - 1]) + 1,
                        edits[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1));
                if (i > 1 && j > 1 && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[one.length()][other.length()];
    }
}
