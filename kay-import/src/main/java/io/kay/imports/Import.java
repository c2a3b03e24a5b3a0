package io.kay.imports;

import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.Consumer;

import io.kay.imports.read.Shown;

/**
 * An import with its options. It is immutable: each option returns a new one.
 *
 * <p>It checks the whole file before it spawns anybody, and repeating it spawns nobody twice. A row whose key is taken
 * changes nothing. For births without a key, and if it has a name, the system keeps a record of the spawned rows.
 */
public final class Import {

    private static final int NAME_CHARS = 100;

    private final Plan plan;

    Import(Plan plan) {
        this.plan = plan;
    }

    /** {@return an import that only checks the file} It runs no handler, so it does not learn of refusals. */
    public Import dryRun() {
        return new Import(plan.asDryRun());
    }

    /** {@return an import that spawns the good rows of a file with problems, instead of none} */
    public Import skipBadRows() {
        return new Import(plan.skippingBadRows());
    }

    /**
     * {@return an import with a record of its own} Births without a key need a name for each further file. With a name,
     * births with a key get a record too, so that a repetition brings no dead instance back.
     *
     * @param name 1 to 100 characters, none of them invisible; each actor type has its own names
     */
    public Import named(String name) {
        if (name.isBlank() || name.length() > NAME_CHARS || !Shown.text(name, NAME_CHARS).equals(name)) {
            throw new IllegalArgumentException(
                    "name is \"" + Shown.text(name) + "\"; use 1 to " + NAME_CHARS + " visible characters");
        }
        return new Import(plan.named(name));
    }

    /**
     * {@return an import that reports its progress} It does so after each 1,024 rows, and at the end of each phase.
     *
     * @param listener called by the thread that calls {@code from}; what it throws stops the import
     */
    public Import onProgress(Consumer<? super ImportProgress> listener) {
        return new Import(plan.with(Objects.requireNonNull(listener, "listener")));
    }

    /**
     * {@return an import that does not guess the separator}
     *
     * @param separator between the cells of CSV
     */
    public Import separator(char separator) {
        return new Import(plan.with(plan.reading().withSeparator(separator)));
    }

    /**
     * {@return an import of a file that need not be UTF-8}
     *
     * @param charset of a file without a byte order mark
     */
    public Import charset(Charset charset) {
        return new Import(plan.with(plan.reading().withCharset(charset)));
    }

    /**
     * {@return an import that knows what a number such as {@code 1,234} means}
     *
     * @param sign a point or a comma
     */
    public Import decimalSign(char sign) {
        return new Import(plan.with(plan.reading().withDecimalSign(sign)));
    }

    /**
     * {@return an import that knows what a date such as {@code 01/02/2024} means}
     *
     * @param order of day and month
     */
    public Import dateOrder(DateOrder order) {
        return new Import(plan.with(plan.reading().withDateOrder(order)));
    }

    /**
     * {@return an import that can read times without a zone}
     *
     * @param zone of such times
     */
    public Import zone(ZoneId zone) {
        return new Import(plan.with(plan.reading().withZone(zone)));
    }

    /**
     * {@return an import that knows what an apostrophe before a formula means}
     *
     * @param drop whether an export has put it there, to protect the text from spreadsheets
     */
    public Import dropApostrophes(boolean drop) {
        return new Import(plan.with(plan.reading().withDropApostrophes(drop)));
    }

    /**
     * {@return an import that does not read one more column}
     *
     * @param column its name in the file
     */
    public Import ignore(String column) {
        return new Import(plan.with(plan.reading().withIgnore(column)));
    }

    /**
     * {@return an import that reads one more column into a component with another name}
     *
     * @param column its name in the file
     * @param component of the birth, such as {@code position.x}
     */
    public Import rename(String column, String component) {
        return new Import(plan.with(plan.reading().withRename(column, component)));
    }

    /**
     * Imports a file, and waits until all is committed.
     *
     * @param file CSV or JSON Lines
     * @return what has become of the rows
     * @throws ImportException if the import is refused, or stops before its end
     */
    public ImportResult from(Path file) {
        return new Run(plan).of(() -> Source.of(file, plan.limits()));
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
     * As {@link #from(InputStream)}, but a stream that is too large is refused before it is read, and so is one that
     * ends early.
     *
     * @param stream CSV or JSON Lines; it is not closed
     * @param size its bytes, or -1 if unknown
     * @return what has become of the rows
     * @throws ImportException if the import is refused, or stops before its end
     */
    public ImportResult from(InputStream stream, long size) {
        return new Run(plan).of(() -> Source.spool(stream, size, plan.limits()));
    }

    /**
     * Deletes the record of this import. Its instances stay, so the same file would then spawn them again.
     *
     * @return whether there was a record
     * @throws ImportException if the system does not answer
     */
    public boolean forget() {
        return Ledger.forget(plan);
    }
}
