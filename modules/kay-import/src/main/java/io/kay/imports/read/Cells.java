package io.kay.imports.read;

import java.io.Reader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;

import de.siegmar.fastcsv.reader.CsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.RecordType;

/** The present row of CSV, which FastCSV fills anew for each row. A cell without quotes loses its padding. */
final class Cells extends CsvCallbackHandler<Cells> {

    final List<String> texts = new ArrayList<>();
    /** The same with their padding. */
    final List<String> padded = new ArrayList<>();
    private final BitSet quoted = new BitSet();
    private final BitSet emptyTexts = new BitSet();
    private final long linesAbove;
    private long line;
    private int chars;

    private Cells(long linesAbove) {
        this.linesAbove = linesAbove;
    }

    static Cells below(long lines) {
        return new Cells(lines);
    }

    /** The rows of a text; each is this object. */
    Iterator<Cells> rows(Reader text, char separator) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .trimWhitespacesAroundQuotes(true)
                .allowUnclosedQuote(false)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(Limits.ROW_CHARS)
                .build(this, text)
                .iterator();
    }

    long line() {
        return line;
    }

    boolean isQuoted(int column) {
        return quoted.get(column);
    }

    /** Returns the first of some columns whose cell has no quotes, or -1. */
    int firstWithoutQuotes(int columns) {
        int column = quoted.nextClearBit(0);
        return column < Math.min(columns, texts.size()) ? column : -1;
    }

    /** Returns the first cell from this column on that is an empty text and not a missing value, or -1. */
    int nextEmptyText(int column) {
        return emptyTexts.nextSetBit(column);
    }

    /** The number of cells up to the last that is not empty. */
    int filled() {
        int count = texts.size();
        while (count > 0 && texts.get(count - 1).isEmpty()) {
            count--;
        }
        return count;
    }

    @Override
    protected void beginRecord(long startingLineNumber) {
        line = linesAbove + startingLineNumber;
        texts.clear();
        padded.clear();
        quoted.clear();
        emptyTexts.clear();
        chars = 0;
    }

    @Override
    protected void addField(char[] buffer, int offset, int length, boolean inQuotes) {
        add(new String(buffer, offset, length), inQuotes, inQuotes && length == 0);
    }

    void add(String text, boolean inQuotes, boolean emptyText) {
        chars += text.length();
        if (chars > Limits.ROW_CHARS) {
            throw Limits.rowTooLong(line);
        }
        if (texts.size() == Limits.COLUMNS) {
            throw Limits.tooManyColumns(line);
        }
        padded.add(text);
        if (inQuotes) {
            quoted.set(texts.size());
        }
        if (emptyText) {
            emptyTexts.set(texts.size());
        }
        texts.add(inQuotes ? text : Names.trim(text));
    }

    @Override
    protected RecordType getRecordType() {
        return RecordType.DATA;
    }

    @Override
    protected int getFieldCount() {
        return texts.size();
    }

    @Override
    protected void setComment(char[] buffer, int offset, int length) {
        throw new IllegalStateException("Comments are switched off");
    }

    @Override
    protected void setEmpty() {
        // a row without cells
    }

    @Override
    protected Cells buildRecord() {
        return this;
    }
}
