package io.kay.imports.read;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The rows of a file of CSV or JSON, which it tells apart by their content. One thread uses it, and the caller
 * closes the stream. What a value means depends on its row, the header and the options, and never on its place.
 */
public interface RowReader<B> {

    /**
     * Reads up to the header.
     *
     * @throws UnreadableFileException if no row can be read
     * @throws IllegalArgumentException if the class is no record, or an option names a component that it lacks
     */
    static <B> RowReader<B> open(InputStream in, Class<B> birth, ReadOptions options) throws IOException {
        return Formats.open(in, new Births<>(birth, options));
    }

    /**
     * The next row that is not empty; null after the last.
     *
     * @throws UnreadableFileException if the rest of the file cannot be read
     */
    @Nullable
    Row<B> next() throws IOException;

    /**
     * The columns so far that the birth lacks and that no option ignores, fit to be shown. In JSON, each row can
     * add some.
     */
    List<String> unusedColumns();
}
