package io.kay.imports.read;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The {@link ReadOptions} for what programs make of a value when they write a cell.
 *
 * @param backslashEscapes whether the file is a dump of PostgreSQL or MySQL; null if it must not look like one
 * @param emptyWords what stands, without quotes, for a missing value
 * @param keepBlanks whether texts without quotes keep their padding
 * @param listSeparator between the elements of a list without brackets
 */
public record CellOptions(@Nullable Boolean backslashEscapes, List<String> emptyWords, boolean keepBlanks,
        @Nullable Character listSeparator) {

    static final CellOptions NONE = new CellOptions(null, List.of(), false, null);

    /** Refuses a separator that would cut words apart. */
    public CellOptions {
        if (listSeparator != null && Character.isLetterOrDigit(listSeparator)) {
            throw new IllegalArgumentException("listSeparator is '" + listSeparator + "'; use a sign such as , ; or |");
        }
    }

    public CellOptions withBackslashEscapes(boolean value) {
        return new CellOptions(value, emptyWords, keepBlanks, listSeparator);
    }

    /** Adds a word. */
    public CellOptions withEmptyWord(String word) {
        return new CellOptions(backslashEscapes, Stream.concat(emptyWords.stream(), Stream.of(word.strip())).toList(),
                keepBlanks, listSeparator);
    }

    public CellOptions keepingBlanks() {
        return new CellOptions(backslashEscapes, emptyWords, true, listSeparator);
    }

    public CellOptions withListSeparator(char value) {
        return new CellOptions(backslashEscapes, emptyWords, keepBlanks, value);
    }
}
