package io.kay.imports.read;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/** The characters of a file, as the JDK decodes them. It adds the line of a wrong byte, and how the file has ended. */
final class FileText extends Reader {

    private static final int BEGINNING_BYTES = 1 << 16;
    private static final int TAIL_CHARS = 4096;
    /**
     * Replaces bytes that are not of the charset, since the decoder's exception would not tell where they are. No text
     * has this half of a surrogate pair by itself.
     */
    private static final char WRONG_BYTES = '\uDFFF';

    /** The mark of UTF-32LE begins with that of UTF-16LE. */
    private static final List<Charset> MARKED = List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_32LE,
            StandardCharsets.UTF_32BE, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);
    private static final Map<String, String> OTHER_KINDS = Map.of("504b0304", "a zip archive or a workbook (xlsx, ods)",
            "d0cf11e0", "an Excel workbook (xls)", "1f8b", "compressed by gzip", "28b52ffd", "compressed by zstd",
            "255044462d", "a PDF document", "5041523115", "a Parquet file", "5047434f50590aff",
            "in the binary format of PostgreSQL's COPY");

    private final Charset charset;
    private final String beginning;
    private final Reader decoded;
    private boolean ended;
    private long line = 1;
    private char previous = '\n';
    private String tail = "";
    private long rowLine;
    private long rowCharsLeft = Long.MAX_VALUE;

    FileText(InputStream in, @Nullable Charset option) throws IOException {
        InputStream bytes = new BufferedInputStream(in, BEGINNING_BYTES);
        bytes.mark(BEGINNING_BYTES);
        byte[] first = bytes.readNBytes(BEGINNING_BYTES);
        bytes.reset();
        String start = HexFormat.of().formatHex(first, 0, Math.min(first.length, Long.BYTES));
        OTHER_KINDS.forEach((magic, kind) -> {
            if (start.startsWith(magic)) {
                throw new UnreadableFileException(1, "the file is " + kind, "unpack it, or save it as CSV");
            }
        });
        Charset marked = MARKED.stream()
                .filter(one -> start.startsWith(HexFormat.of().formatHex(mark(one))))
                .findFirst()
                .orElse(null);
        int skipped = marked == null ? 0 : mark(marked).length;
        bytes.skipNBytes(skipped);
        charset = marked != null ? marked : option != null ? option : unmarked(start);
        beginning = new String(first, skipped, first.length - skipped, charset);
        decoded = new InputStreamReader(bytes, charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(WRONG_BYTES)));
    }

    private static byte[] mark(Charset charset) {
        return "\uFEFF".getBytes(charset);
    }

    /** Without a mark, UTF-16 shows in the zero halves of its first two letters. */
    private static Charset unmarked(String start) {
        return start.matches("(?:(?!00)..00){2}.*") ? StandardCharsets.UTF_16LE
                : start.matches("(?:00(?!00)..){2}.*") ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    /** The characters of the first 64 KiB. */
    String beginning() {
        return beginning;
    }

    /** Bounds what is read from here on, for a parser that would otherwise hold a row of any length. */
    void beginRow(long inLine) {
        rowLine = inLine;
        rowCharsLeft = Limits.ROW_CHARS;
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
        if (rowCharsLeft < 0) {
            throw Limits.rowTooLong(rowLine);
        }
        int count = decoded.read(into, offset, length);
        ended = count < 0;
        if (ended) {
            return count;
        }
        for (int i = offset; i < offset + count; i++) {
            char c = into[i];
            if (c == '\r' || (c == '\n' && previous != '\r')) {
                line++;
            } else if (c == WRONG_BYTES && !Character.isHighSurrogate(previous)) {
                throw new UnreadableFileException(line, "the file has bytes that are not " + charset,
                        "save it as UTF-8, or set the option charset, such as windows-1252 for Excel's plain CSV");
            }
            previous = c;
        }
        rowCharsLeft -= count;
        int kept = Math.min(count, TAIL_CHARS);
        tail = tail.substring(Math.max(0, tail.length() + kept - TAIL_CHARS))
                + new String(into, offset + count - kept, kept);
        return count;
    }

    /** Whether a reader has met the end of the file. */
    boolean ended() {
        return ended;
    }

    /** Whether a reader has met the end of the file inside a line. */
    boolean endedInLine() {
        return ended && previous != '\n' && previous != '\r';
    }

    /** Whether a reader has met the end of the file, and this text is among its last characters. */
    boolean endedAfter(String text) {
        return ended && tail.contains(text);
    }

    @Override
    public void close() {
        // the stream is the caller's
    }
}
