package io.kay.spring.boot.autoconfigure;

import java.util.Locale;

/** Compares a name that somebody has typed with the name of a property. */
final class NameLikeness {

    /** Two swapped letters count as two edits. */
    private static final int MAX_EDITS = 2;
    /** So that a short word such as home is not taken for name. */
    private static final int LETTERS_PER_EDIT = 3;

    private NameLikeness() {}

    /** Whether a name misspells a known one, adds words to it, or breaks it off. */
    static boolean isNear(String typed, String known) {
        String words = typed.replace('-', '.');
        String knownWords = known.replace('-', '.');
        // A single word must be whole: KAY_COMMIT is rather a revision than the beginning of kay.commits.enabled.
        boolean oneWord = words.indexOf('.') == words.lastIndexOf('.');
        int edits = Math.min(MAX_EDITS, (letters(typed).length() - "kay".length()) / LETTERS_PER_EDIT);
        return distance(letters(typed), letters(known)) <= edits || words.startsWith(knownWords + ".")
                || knownWords.startsWith(oneWord ? words + "." : words);
    }

    /** Whether the words after {@code kay} are alike. */
    static boolean beginsAlike(String typed, String known) {
        String word = secondWord(typed);
        int edits = word.length() / LETTERS_PER_EDIT;
        return isNear(typed, known) || distance(word, secondWord(known)) <= edits
                || distance(word, secondWord(known.replace("-", ""))) <= edits;
    }

    private static String secondWord(String name) {
        return name.split("[.-]", -1)[1];
    }

    /** What all relaxed spellings of a name have in common. */
    static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /** The Levenshtein distance between two texts. */
    static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int replaced = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[other.length()];
    }
}
