package io.kay.imports;

import java.util.List;

/**
 * What has become of the rows of a file. If the outcome is {@link Outcome#IMPORTED}, each row counts once:
 * {@code rows == born + existed + failed}. Otherwise {@code born} and {@code existed} are 0.
 *
 * @param outcome whether instances were spawned
 * @param rows the rows of the file, without its header and empty ones
 * @param born the instances that this run has spawned
 * @param existed the rows whose key was taken, or that another run of this import has spawned
 * @param failed the rows with errors, and those whose birth refused or threw
 * @param errors the first errors, in the order of their lines
 * @param errorCount the number of all errors; a row can have several
 */
public record ImportResult(Outcome outcome, long rows, long born, long existed, long failed, List<ImportError> errors,
        long errorCount) {

    /** How an import has ended. */
    public enum Outcome {
        /** A dry run has found no error that would stop the import. Nobody is born. */
        CHECKED,
        /** The file has errors. Nobody is born. */
        REJECTED,
        /** All rows are done, and committed. Some may have failed. */
        IMPORTED
    }

    /** Copies the list. */
    public ImportResult {
        errors = List.copyOf(errors);
    }

    /**
     * For code that must not go on unless all rows are good.
     *
     * @return this result
     * @throws ImportException if there is an error
     */
    public ImportResult orThrow() {
        if (errorCount > 0) {
            throw new ImportException(ImportException.Reason.ERRORS, toString(), null);
        }
        return this;
    }

    /** {@return the counts in one line, and the errors in one line each} */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(summary());
        errors.forEach(error -> text.append("\n  ").append(error));
        if (errorCount > errors.size()) {
            text.append("\n  and ").append(errorCount - errors.size()).append(" more");
        }
        return text.toString();
    }

    String summary() {
        return switch (outcome) {
            case CHECKED -> rows + " rows checked, " + failed + " with errors";
            case REJECTED -> "Nothing imported: " + errorCount + (errorCount == 1 ? " error" : " errors") + " in " + rows
                    + " rows";
            case IMPORTED -> rows + " rows: " + born + " born, " + existed + " existed, " + failed + " failed";
        };
    }
}
