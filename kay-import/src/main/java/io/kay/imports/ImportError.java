package io.kay.imports;

/**
 * Why a row was not imported. The texts may quote the file, so treat them as a user's input.
 *
 * @param line the line of the file on which the row begins, counted from 1; 0 if the error concerns the whole file
 * @param column the name of the column; empty if the error concerns the whole row
 * @param message the cause, and the way out
 */
public record ImportError(long line, String column, String message) {

    /** {@return the place and the message} */
    @Override
    public String toString() {
        String place = line == 0 ? "The file" : "Line " + line;
        return place + (column.isEmpty() ? "" : ", column " + column) + ": " + message;
    }
}
