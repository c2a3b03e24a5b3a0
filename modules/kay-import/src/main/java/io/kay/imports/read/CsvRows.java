package io.kay.imports.read;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import de.siegmar.fastcsv.reader.CsvParseException;
import org.jspecify.annotations.Nullable;

/** The rows of CSV below its header. */
final class CsvRows<B> implements RowReader<B> {

    private static final Pattern TOTAL =
            Pattern.compile("(?i)(?:(?:grand |sub-? ?)?totals?|sum|summe|gesamt(?:summe)?|totaal|totale)(?: ?:)?");
    private static final Pattern FIGURE = Pattern.compile("[-+(]?[\\d.,'\\h]*+\\)?");
    private static final Pattern DIGITS = Pattern.compile("-?\\d++");
    /** Excel shows a number of 12 digits or more in this way, and saves what it shows. */
    private static final Pattern ROUNDED = Pattern.compile("\\d(?:[.,]\\d{1,9})?E\\+(?:1[1-9]|[2-9]\\d)");
    private static final Pattern FORMULA_ERROR = Pattern.compile("#(?:N/A|NAME\\?|(?:REF|VALUE|DIV/0|NUM|NULL)!)");
    /** What a spreadsheet writes without quotes. */
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("(?!\\h)[^,;|\"\\t\\r\\n]++(?<!\\h)");

    private static final List<String> NO_VALUE = List.of("NA", "N/A", "n/a", "null", "None");

    private final FileText text;
    private final Births<B> births;
    private final char separator;
    private final Cells cells;
    private final Iterator<Cells> rows;
    /** Reads in their place; null unless the file is a database's dump. */
    private final @Nullable DumpRows dump;
    private final CellOptions options;
    private final List<String> names;
    private final Binding binding;
    private final boolean headerInQuotes;
    private final boolean mayBeExport;
    private final boolean mistakesIds;
    /** The number of cells that a row has, with empty ones after the last column. */
    private final int width;
    /** Whether a row that ends with a value in the last column is right, however many empty cells follow. */
    private final boolean endsWithValue;
    private final int[] unnamed;
    /** Whether each cell so far has had quotes. The program that has written such a file has only "" for no value. */
    private boolean quotesAll;
    /** The first line in which "" was therefore read as no value, although it could be an empty text; 0 if none. */
    private long firstAbsentText;

    CsvRows(FileText text, Births<B> births, Header header) throws IOException {
        this.text = text;
        this.births = births;
        this.separator = header.separator();
        String beginning = text.beginning();
        var _ = text.skip(header.offset());
        cells = Cells.below(header.linesAbove());
        options = births.options.cells();
        dump = Boolean.TRUE.equals(options.backslashEscapes()) ? new DumpRows(text, separator, cells) : null;
        rows = dump == null ? cells.rows(text, separator) : Collections.emptyIterator();
        advance();
        names = cells.texts.stream().limit(cells.filled()).map(Names::trim).toList();
        headerInQuotes = cells.isQuoted(0);
        quotesAll = dump == null && headerInQuotes && header.quotesAll(beginning, names.size());
        binding = births.shape.bindingOf(names);
        requireColumns(header);
        mayBeExport = Exports.beginsWithId(names);
        mistakesIds = births.mistakesIds(binding);
        unnamed = IntStream.range(0, names.size()).filter(column -> names.get(column).isEmpty()).toArray();
        Shape last = binding.shapeOf(Math.max(0, names.size() - 1));
        endsWithValue = last != null && !last.mayBeEmpty();
        width = dump != null ? cells.texts.size() : width(cells.texts.size(), header.below(beginning));
        requireNoRowAbove(header.above(beginning));
    }

    private void requireColumns(Header header) {
        List<BadValue> flaws = new ArrayList<>(binding.flaws());
        if (header.named() == 0 && !births.shape.components.isEmpty()) {
            flaws.addFirst(new BadValue("no header names a component of " + births.shape.type.getSimpleName(),
                    "begin the file with a line of column names, or set the option separator or rename"));
        }
        for (String column : births.columns.renamedButAbsent(names)) {
            flaws.add(new BadValue("is named in the option rename, but is missing", "correct the option").in(column));
        }
        if (!flaws.isEmpty()) {
            throw new UnreadableFileException(
                    flaws.stream().limit(Limits.UNUSED_NAMES).map(flaw -> flaw.at(cells.line())).toList());
        }
    }

    /** Sorting a sheet can move its header down. The rows above it must not be dropped as a title. */
    private void requireNoRowAbove(List<List<String>> above) {
        births.numbers.usualSign(separator == ',' ? '.' : Numbers.NO_SIGN);
        for (int i = 0; i < above.size(); i++) {
            List<String> row = above.get(i);
            if (row.size() >= names.size() && row.stream().filter(cell -> !cell.isEmpty()).count() > 1
                    && binding.read(row, new ArrayList<>()) != null) {
                throw new UnreadableFileException(i + 1, "the line reads as a row, but stands above the header in line "
                        + cells.line(), "move it below the header, or delete it if it is a title");
            }
        }
    }

    /**
     * Some programs end each row with a separator, or only the header. One such row among others is no proof of that:
     * a separator in a text may have pushed its cells to the right.
     */
    private int width(int ofHeader, List<List<String>> first) {
        int found = first.isEmpty() ? ofHeader : first.getFirst().size();
        boolean alike = found >= names.size() && first.stream().allMatch(row -> row.size() == found);
        return alike && (found <= ofHeader || (first.size() > 1 && !first.stream().allMatch(this::splitsANumber)))
                ? found
                : ofHeader;
    }

    /** Whether a comma in a number without quotes may have made two cells of one. */
    private boolean splitsANumber(List<String> row) {
        return separator == ',' && IntStream.range(0, names.size())
                .anyMatch(column -> areOneNumber(column, row.get(column), row.get(column + 1)));
    }

    private boolean areOneNumber(int column, String cell, String next) {
        Shape shape = binding.shapeOf(column);
        return (shape != null && shape.isNeverAWord() && !next.isEmpty() && Amounts.isAmount(cell + "," + next))
                || ((isA(column, BigDecimal.class) || isBinary(column)) && DIGITS.matcher(cell).matches()
                        && DIGITS.matcher(next).matches());
    }

    private boolean isBinary(int column) {
        return isA(column, Double.class) || isA(column, Float.class);
    }

    private boolean isA(int column, Class<?> type) {
        Shape shape = binding.shapeOf(column);
        return shape != null && shape.innermost() instanceof Shape.Word word && word.type == type;
    }

    private boolean advance() throws IOException {
        if (dump != null) {
            return dump.advance();
        }
        try {
            boolean found = rows.hasNext();
            if (found) {
                rows.next();
            }
            return found;
        } catch (UncheckedIOException e) {
            throw new IOException(e.getCause() == null ? null : e.getCause().getMessage(), e.getCause());
        } catch (CsvParseException e) {
            throw malformed(e);
        }
    }

    /** FastCSV wraps what the stream throws. Its own messages may quote the file, so none is passed on. */
    private RuntimeException malformed(CsvParseException thrown) {
        Throwable root = thrown;
        while (root instanceof CsvParseException && root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof Error error) {
            throw error;
        } else if (root instanceof RuntimeException other && !(root instanceof CsvParseException)) {
            return other;
        } else if (text.endedAfter(Exports.FAILURE)) {
            return Exports.cutOff(cells.line());
        } else if (String.valueOf(root.getMessage()).contains("maximum buffer size")) {
            return Limits.rowTooLong(cells.line());
        }
        return new UnreadableFileException(cells.line(), "a quote in cell " + (cells.texts.size() + 1)
                + " of the row is not closed, or text follows the closing quote",
                "close it, and double each quote inside a cell; if the file is cut off, fetch it again;"
                        + " for a database's dump, set the option backslashEscapes");
    }

    @Override
    public @Nullable Row<B> next() throws IOException {
        while (advance()) {
            if (cells.filled() > 0) {
                return row();
            }
        }
        return null;
    }

    private Row<B> row() {
        boolean exported = mayBeExport && Exports.isId(cells.texts.getFirst());
        if (exported && cells.isQuoted(0) && !headerInQuotes && text.endedInLine()) {
            throw new UnreadableFileException(cells.line(), "the export ends inside a row, so it may be cut off",
                    "export again, or end the line if it is whole");
        }
        if (options.backslashEscapes() == null && !exported) {
            requireNoDump();
        }
        if (quotesAll && cells.firstWithoutQuotes(names.size()) >= 0) {
            requireNoAbsentText();
            quotesAll = false;
        }
        try {
            requireData();
            requireWidth();
            if (exported && mistakesIds) {
                throw Exports.idIsNoField();
            }
            for (int column = 0; column < names.size(); column++) {
                Shape shape = binding.shapeOf(column);
                if (shape != null) {
                    applyOptions(column, shape);
                    prepare(column, shape, exported);
                }
            }
        } catch (BadValue bad) {
            return births.failed(cells.line(), List.of(bad));
        }
        for (int column : unnamed) {
            if (!cells.texts.get(column).isEmpty()) {
                births.columns.addUnused("(column " + (column + 1) + ")");
            }
        }
        births.numbers.usualSign(separator == ',' ? '.' : exported && separator == ';' ? ',' : Numbers.NO_SIGN);
        return births.row(cells.line(), binding, cells.nextEmptyText(0) < 0 ? cells.texts : withEmptyTexts());
    }

    private List<Object> withEmptyTexts() {
        List<Object> row = new ArrayList<>(cells.texts);
        for (int column = cells.nextEmptyText(0); column >= 0; column = cells.nextEmptyText(column + 1)) {
            Shape shape = binding.shapeOf(column);
            boolean mayBeText = shape != null && shape.hasEmptyText();
            if (mayBeText && !quotesAll) {
                row.set(column, Binding.Cell.EMPTY_TEXT);
            } else if (mayBeText && firstAbsentText == 0) {
                firstAbsentText = cells.line();
            }
        }
        return row;
    }

    /** A cell without quotes shows that the earlier rows may have been misread. */
    private void requireNoAbsentText() {
        if (firstAbsentText > 0) {
            throw new UnreadableFileException(cells.line(),
                    "cell " + (cells.firstWithoutQuotes(names.size()) + 1) + " is the first without quotes, so \"\" in"
                            + " line " + firstAbsentText + " may be an empty text or a missing value",
                    "put all cells in quotes if it is missing, or write the header without quotes if it is a text");
        }
    }

    /** It concerns the whole file, as other rows of a dump are misread without a sign. */
    private void requireNoDump() {
        for (int column = 0; column < cells.texts.size(); column++) {
            if (!cells.isQuoted(column) && DumpRows.mayBeOfDump(cells.texts.get(column), separator)) {
                throw new UnreadableFileException(cells.line(),
                        "cell " + (column + 1) + " has a backslash, as in a dump of"
                                + " PostgreSQL or MySQL, where \\N is null",
                        "set the option backslashEscapes: true for a dump, or"
                                + " false to keep backslashes as they are");
            }
        }
    }

    private void applyOptions(int column, Shape shape) {
        String cell = cells.texts.get(column);
        Shape inner = shape.innermost();
        if (cells.isQuoted(column) && !inner.isNeverAWord()) {
            return;
        }
        if (!cell.isEmpty() && options.emptyWords().contains(cell)) {
            cells.texts.set(column, "");
        } else if (options.emptyWords().isEmpty() && shape.mayBeEmpty() && mayMeanNothing(cell, inner)) {
            throw shape.about(cell, new BadValue("may stand for a missing value",
                    "name it in the option emptyWord"
                            + (inner.isNeverAWord() ? "" : ", or put it in quotes if it is meant")))
                    .in(names.get(column));
        } else if (inner instanceof Shape.Text && (options.keepBlanks() || dump != null)) {
            cells.texts.set(column, cells.padded.get(column));
        }
    }

    /** MySQL's client writes NULL. R writes NA, and puts all texts in quotes, so elsewhere that is Namibia. */
    private boolean mayMeanNothing(String cell, Shape shape) {
        if (shape instanceof Shape.Word && !shape.isNeverAWord()) {
            return false;
        }
        return cell.equals("NULL")
                || (shape instanceof Shape.Text ? headerInQuotes && cell.equals("NA") : NO_VALUE.contains(cell));
    }

    private void requireData() {
        List<String> row = cells.texts;
        int first = 0;
        while (row.get(first).isEmpty()) {
            first++;
        }
        if (cells.filled() == names.size() && names.size() > 1 && row.get(first).equals(names.get(first))
                && row.subList(0, names.size()).equals(names)) {
            throw new BadValue("the row repeats the header", "delete it");
        }
        String label = row.get(first);
        if (mayBeTotal(label) && TOTAL.matcher(label).matches() && cells.filled() > first + 1
                && (!cells.isQuoted(first) || (headerInQuotes && row.contains("")))
                && row.stream().skip(first + 1L).allMatch(CsvRows::isFigure)) {
            throw new BadValue("the row looks like a row of totals",
                    "delete it, or put its label in quotes if it is data");
        }
    }

    private static boolean isFigure(String cell) {
        return FIGURE.matcher(cell).matches() || Amounts.isAmount(cell);
    }

    /** Spares nearly all rows the regular expression. */
    private static boolean mayBeTotal(String label) {
        return "gGsStT".indexOf(label.charAt(0)) >= 0 && "lLsSmMeEtT:".indexOf(label.charAt(label.length() - 1)) >= 0;
    }

    private void requireWidth() {
        int count = cells.texts.size();
        int filled = cells.filled();
        if (filled <= names.size() && (count == width || (endsWithValue && filled == names.size()))) {
            return;
        }
        if (count == width) {
            throw new BadValue("the row has a value in cell " + filled + ", but the header names only " + names.size()
                    + " columns", "name that column, or put a value that contains the separator in quotes");
        }
        throw new BadValue("the row has " + count + (count == 1 ? " cell" : " cells") + " instead of " + width,
                count > width ? "put a value that contains '" + Shown.text(String.valueOf(separator)) + "' in quotes"
                        : "give each column a cell, also an empty one, or delete the line if it is no data");
    }

    /** Undoes what an export has done to a cell, and refuses what a spreadsheet has done to it. */
    private void prepare(int column, Shape shape, boolean exported) {
        String cell = cells.texts.get(column);
        try {
            if (!exported && dump == null && !cells.isQuoted(column)) {
                requireIntact(column, cell);
            }
            Boolean option = births.options.dropApostrophes();
            if ((option == null ? exported : option) && cell.indexOf('\'') >= 0) {
                String original = Exports.unprotected(cell, separator);
                if (option != null || cells.isQuoted(0) || shape.innermost() instanceof Shape.Word) {
                    cells.texts.set(column, original);
                } else if (!original.equals(cell) && !isRaw()) {
                    throw new BadValue("is ambiguous: its apostrophe may be part of the text, or an export's protection"
                            + " against formulas", "set the option dropApostrophes: true, unless the export was raw");
                }
            }
            if (exported && !cells.isQuoted(0) && !cells.isQuoted(column) && !isRaw()) {
                requireIntact(column, cell);
            }
        } catch (BadValue bad) {
            throw shape.about(cell, bad).in(names.get(column));
        }
    }

    private void requireIntact(int column, String cell) {
        if (cell.length() > 4 && cell.charAt(cell.length() - 3) == '+' && ROUNDED.matcher(cell).matches()
                && !isBinary(column)) {
            throw Numbers.rounded();
        }
        if (cell.startsWith("#") && FORMULA_ERROR.matcher(cell).matches()) {
            throw new BadValue("is the error of a spreadsheet's formula",
                    "correct it, or put it in quotes if it is meant");
        }
    }

    /**
     * Tells apart two rows of an export whose id has no quotes. A raw export writes such a row if it has an apostrophe
     * that is no protection, and quotes each text. A spreadsheet that saves an export again quotes only where it must.
     */
    private boolean isRaw() {
        return IntStream.range(1, names.size())
                .anyMatch(
                        column -> cells.isQuoted(column) && NEEDS_NO_QUOTES.matcher(cells.texts.get(column)).matches());
    }

    @Override
    public List<String> unusedColumns() {
        return births.columns.unused();
    }
}
