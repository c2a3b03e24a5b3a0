package io.kay.imports;

import org.jspecify.annotations.Nullable;

/**
 * What is wrong with a file or with one of its rows. Each text is short, has one line, and shows control characters as
 * escapes.
 *
 * @param line the line of the file as an editor counts it, from 1. Where rows of a JSON array share a line, each counts
 *     as a line of its own
 * @param column the column as the file names it; null if the problem is of a whole row or file
 * @param value the beginning of the value; null if there is none, or if its component is hidden
 * @param cause what is wrong
 * @param remedy what to change, in the file or in the options
 */
public record ImportProblem(long line, @Nullable String column, @Nullable String value, String cause, String remedy) {

    /** {@return the problem as a sentence: {@code Line 7, column price, "1,234": cause; remedy}} */
    @Override
    public String toString() {
        return "Line " + line + (column == null ? "" : ", column " + column)
                + (value == null ? "" : ", \"" + value + "\"") + ": " + cause + "; " + remedy;
    }
}
