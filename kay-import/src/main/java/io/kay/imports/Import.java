package io.kay.imports;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.Consumer;

/** An import with its options. It is immutable: each option returns a new one. */
public final class Import {

    Import() {}

    /** {@return an import that only checks the file} */
    public Import dryRun() {
        return this;
    }

    /** {@return an import that spawns the good rows of a file with errors, instead of none} */
    public Import skipBadRows() {
        return this;
    }

    /**
     * {@return an import with a name} Only births without a key need it, to import a second file.
     *
     * @param name up to 100 characters
     */
    public Import named(String name) {
        return this;
    }

    /**
     * {@return an import that reports its progress}
     *
     * @param listener called by the thread that calls {@code from}; if it throws, the import stops
     */
    public Import onProgress(Consumer<? super ImportProgress> listener) {
        return this;
    }

    /**
     * Imports a file, and waits until all is committed.
     *
     * @param file CSV or JSON Lines
     * @return what has become of the rows
     * @throws ImportException if the import is refused, or stops before its end
     */
    public ImportResult from(Path file) {
        throw new UnsupportedOperationException();
    }

    /**
     * Copies a stream to a temporary file, and imports that.
     *
     * @param stream CSV or JSON Lines; it is not closed
     * @return what has become of the rows
     * @throws ImportException if the import is refused, or stops before its end
     */
    public ImportResult from(InputStream stream) {
        return from(stream, -1);
    }

    /**
     * As {@link #from(InputStream)}, but a stream that is too large is refused before it is read.
     *
     * @param stream CSV or JSON Lines; it is not closed
     * @param size its bytes, or -1 if unknown
     * @return what has become of the rows
     * @throws ImportException if the import is refused, or stops before its end
     */
    public ImportResult from(InputStream stream, long size) {
        throw new UnsupportedOperationException();
    }
}
