package io.kay.imports.read;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import de.siegmar.fastcsv.reader.CsvParseException;
import org.jspecify.annotations.Nullable;

/**
 * Where the header of CSV stands, and what separates its cells: it is the first line that names the most components.
 *
 * @param offset the characters before it
 * @param linesAbove the lines before it
 * @param named how many components it names
 */
record Header(int offset, int linesAbove, char separator, int named) {

    private static final String SEPARATORS = ",;\t|";
    private static final Pattern LINE = Pattern.compile("([^\\r\\n]*+)(?:\\r\\n?|\\n|\\z)");
    /** Excel's hint, also after a spreadsheet has saved it as a cell. */
    private static final Pattern HINT = Pattern.compile("(?i)\"?sep=([^\\p{L}\\p{N}\"])\"?[,;\\t| ]*+");

    /** Looks for it in the beginning of a file; null if no line has content. */
    static @Nullable Header find(String beginning, RecordShape birth, @Nullable Character option) {
        String separators = option == null ? SEPARATORS : option.toString();
        Header best = null;
        Matcher line = LINE.matcher(beginning);
        for (int above = 0, tried = 0; tried < Limits.HEADER_LINES && line.find(); above++) {
            Matcher hint = HINT.matcher(line.group(1));
            if (best == null && hint.matches()) {
                separators = option == null ? hint.group(1) : separators;
            } else if (!line.group(1).chars().allMatch(c -> Names.isBlank((char) c) || SEPARATORS.indexOf(c) >= 0)) {
                tried++;
                for (int i = 0; i < separators.length(); i++) {
                    char separator = separators.charAt(i);
                    int named = named(birth, rowsAt(beginning, line.start(), separator, 1));
                    if (best == null || named > best.named) {
                        best = new Header(line.start(), above, separator, named);
                    }
                }
            }
        }
        return best;
    }

    private static int named(RecordShape birth, List<List<String>> rows) {
        return (int) rows.stream()
                .flatMap(names -> names.stream().flatMap(name -> birth.columns.targets(birth, name, names).stream()))
                .distinct()
                .count();
    }

    /** Up to a number of rows from an offset on, as far as they are CSV. */
    private static List<List<String>> rowsAt(String text, int offset, char separator, int count) {
        List<List<String>> found = new ArrayList<>();
        Iterator<Cells> rows = Cells.below(0).rows(new StringReader(text.substring(offset)), separator);
        try {
            while (found.size() < count && rows.hasNext()) {
                found.add(List.copyOf(rows.next().texts));
            }
        } catch (CsvParseException _) {
            // a title, another separator, or the end of the beginning; reading the file reports what is wrong in it
        }
        return found;
    }

    /** The cells of each line above it, from the first line. */
    List<List<String>> above(String beginning) {
        return LINE.matcher(beginning)
                .results()
                .limit(linesAbove)
                .map(line -> line.group(1).isEmpty() ? List.<String>of()
                        : rowsAt(line.group(1), 0, separator, 1).stream().findFirst().orElse(List.of()))
                .toList();
    }

    /** Whether the first columns of the header, and of all rows in the beginning of the file, have quotes. */
    boolean quotesAll(String beginning, int columns) {
        String lines = wholeLines(beginning);
        Iterator<Cells> rows =
                Cells.below(0).rows(new StringReader(lines.substring(Math.min(offset, lines.length()))), separator);
        try {
            while (rows.hasNext()) {
                Cells row = rows.next();
                if (row.filled() > 0 && row.firstWithoutQuotes(columns) >= 0) {
                    return false;
                }
            }
        } catch (CsvParseException _) {
            // the end of the beginning; reading the file reports what is wrong in it
        }
        return true;
    }

    private static String wholeLines(String beginning) {
        return beginning.substring(0, Math.max(beginning.lastIndexOf('\n'), beginning.lastIndexOf('\r')) + 1);
    }

    /** The first rows below it that have content and are whole. */
    List<List<String>> below(String beginning) {
        String lines = wholeLines(beginning);
        return rowsAt(lines, Math.min(offset, lines.length()), separator, Limits.HEADER_LINES).stream()
                .skip(1)
                .filter(row -> !row.stream().allMatch(String::isEmpty))
                .toList();
    }
}
