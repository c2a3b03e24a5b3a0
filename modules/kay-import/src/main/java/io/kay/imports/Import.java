package io.kay.imports;

import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.Consumer;

import io.kay.imports.read.CellOptions;
import io.kay.imports.read.ReadOptions;
import io.kay.imports.read.Shown;

/**
 * An import with its options. It is immutable: each option returns a new one.
 *
 * <p>It checks the whole file before it spawns anybody, and repeating it spawns nobody twice. A row whose key is taken
 * changes nothing. For births without a key, and if it has a name, the system keeps a record of the spawned rows.
 *
 * <p>The record is one instance of {@code KayImportBatch} for each 1,024 rows. In a cluster these spread over the
 * domains, and their rows with them. Each actor type has one record for each name, and one without a name. With a
 * record, failed rows may be changed and rows may be appended; a file in which a spawned row has changed or moved is
 * refused before anybody is born.
 *
 * <p>If a {@code @Spawn} handler throws under the failure policy {@code panic}, the import stops with an
 * {@link ImportException}. Resolve the panic, and repeat the import.
 *
 * <h2>What a file may look like</h2>
 *
 * <p>The content tells CSV from JSON. These need no option:
 *
 * <ul>
 * <li>Files in UTF-8 or UTF-16, with any line ending. The separator is a comma, semicolon, tab or pipe, or what a
 *     {@code sep=} line names. There may be a title, empty rows and empty last columns. So the output of PostgreSQL's
 *     {@code COPY} with {@code CSV HEADER} fits.
 * <li>JSON Lines, a JSON array of objects, or indented objects that follow each other. Only in JSON Lines can
 *     {@link #skipBadRows} pass over malformed JSON.
 * <li>MongoDB's export, relaxed or canonical: {@code $oid}, {@code $date}, its numbers, bytes and UUIDs.
 * <li>Columns named {@code unitPrice}, {@code Unit price} or {@code UNIT_PRICE}, and {@code position.x} for a nested
 *     record or class.
 * <li>Numbers as {@code 1234.5}, {@code 1.234,5} or {@code 1 234,5}. None is rounded. A currency sign as in
 *     {@code £19.99} is dropped, and a second sign in the same column is a problem.
 * <li>Times as {@code 2030-01-31}, {@code 31.01.2030}, {@code 31 Jan 2030} or {@code 2030-01-31 12:00:00+01}, and
 *     durations as {@code PT90M}, {@code 01:30:00} or {@code 90m}.
 * <li>Booleans such as {@code true}, {@code t}, {@code yes} or {@code 1}, enums in any case, bytes as Base64, arrays,
 *     collections and maps as JSON, a {@code KeyAddress} as its key, and a class with a converter as its stored value.
 * </ul>
 *
 * <p>Cells without quotes lose their padding, unless you {@link #keepBlanks}.
 * An empty cell is null where that is allowed, and otherwise an empty text, list or {@code Optional}, or
 * {@code Id.none()}. For a {@code String} that may be null, {@code ""} is an empty text, and so is an empty cell of a
 * dump. What may be null and an {@code Optional} need no column. Nor do the fields of a class with a constructor
 * without parameters, which then keep their initial values. The result names unused columns; one that resembles a
 * missing column is a problem.
 *
 * <p>What is ambiguous is a problem that names its option. {@code 1,234} needs {@link #decimalSign}, and so does
 * {@code 1.234}, except for a fractional component without a currency sign, in JSON or between commas. A list without
 * brackets needs {@link #listSeparator}. Totals rows, rows with too many or too few cells, and numbers that Excel has
 * rounded to {@code 1.2E+17} are problems too. No problem shows a {@code @Hidden} value.
 *
 * <p>An export of kay's endpoint imports as it is, where the birth has its fields, and loses its protecting
 * apostrophes. After a spreadsheet has saved it again, it needs {@link #dropApostrophes}. Instances get new ids, but
 * ids in fields stay as they are. A masked value is a problem.
 *
 * <p>A row has at most 2,000,000 characters, 16,384 columns and 100 levels of JSON, and a number 616 digits. At most 99
 * lines with content precede the header. Checking keys takes 24 bytes for each row in {@code java.io.tmpdir}, and a
 * stream is copied to a private file there first.
 *
 * <p>In CSV, {@code ""} is absent for an {@code Optional<String>}, and in a file whose cells all have quotes, the
 * header's too. A record or class that may be null is null if all its cells are empty.
 * If a field without a column has an initial value that varies, such as the present time, a mended
 * file no longer fits the rows that kay remembers. For a {@code LocalDateTime}, a time with an offset needs the option
 * {@code zone}, and is converted to it. A {@code Date} drops what is finer than a millisecond.
 *
 * <h2>Interrupted imports</h2>
 *
 * <p>Rows without a key that were under way at a crash or a panic count as {@code existed} and as {@code unconfirmed}.
 * They were spawned once, but if their handler refused or threw, the import has not heard of it.
 *
 * <p>{@code forget()} deletes what kay remembers of an import. The same file would then spawn all rows without a key
 * again.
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
     * {@return an import that knows what a backslash means}
     *
     * @param escapes true for what psql's {@code \copy} or MySQL's {@code INTO OUTFILE} write, below a header: there
     *     {@code \N} is an empty cell, {@code \t} a tab, and texts keep their blanks. False to keep all backslashes
     */
    public Import backslashEscapes(boolean escapes) {
        return new Import(plan.with(plan.reading().withCells(cells -> cells.withBackslashEscapes(escapes))));
    }

    /**
     * {@return an import that reads one more word as an empty cell} Where a text or an enum is expected, the word
     * keeps its meaning in quotes, and so in JSON.
     *
     * @param word such as {@code NA} or {@code NULL}. An empty one says that the file has no such word
     */
    public Import emptyWord(String word) {
        return new Import(plan.with(plan.reading().withCells(cells -> cells.withEmptyWord(word))));
    }

    /**
     * {@return an import that reads a cell such as {@code Gold, Silver} as a list} The elements lose their padding. A
     * cell in brackets is still JSON.
     *
     * @param separator between the elements
     */
    public Import listSeparator(char separator) {
        return new Import(plan.with(plan.reading().withCells(cells -> cells.withListSeparator(separator))));
    }

    /** {@return an import in which texts without quotes keep the blanks around them} */
    public Import keepBlanks() {
        return new Import(plan.with(plan.reading().withCells(CellOptions::keepingBlanks)));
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
     * @param file CSV or JSON
     * @return what has become of the rows
     * @throws ImportException if the import is refused, or stops before its end
     */
    public ImportResult from(Path file) {
        return new Run(plan).of(() -> Source.of(file, plan.limits()));
    }

    /**
     * Copies a stream to a temporary file, and imports that.
     *
     * @param stream CSV or JSON; it is not closed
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
     * @param stream CSV or JSON; it is not closed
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

    Import reading(ReadOptions options) {
        return new Import(plan.with(options));
    }
}
