package io.kay.imports.read;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

import tools.jackson.core.JsonToken;

/**
 * Tells CSV from JSON, and both from what is neither, by the beginning of a file. The record of an import counts rows,
 * so a file that any release has imported must keep its format.
 */
final class Formats {

    private static final Pattern MARKUP = Pattern.compile("\\s*+<[?!A-Za-z]");

    private Formats() {}

    static <B> RowReader<B> open(InputStream in, Births<B> births) throws IOException {
        FileText text = new FileText(in, births.options.charset());
        String beginning = text.beginning();
        if (beginning.startsWith(Exports.FAILURE)) {
            throw Exports.cutOff(1);
        }
        JsonToken start = Json.startOf(beginning);
        if (start == JsonToken.START_ARRAY || beginning.strip().lines().limit(1).anyMatch(JsonLines::opensObject)) {
            return new JsonDocument<>(text, births);
        }
        if (start == JsonToken.START_OBJECT) {
            return new JsonLines<>(text, births);
        }
        Header header = Header.find(beginning, births.shape, births.options.separator());
        if (header == null) {
            throw new UnreadableFileException(1, "the file is empty, or begins with thousands of empty lines",
                    "begin it with a header, or with a JSON object");
        }
        if (header.named() == 0 && beginning.lines().anyMatch(line -> Names.trim(line).startsWith("{"))) {
            return new JsonLines<>(text, births); // with a bad first line
        }
        if (header.named() == 0 && MARKUP.matcher(beginning).lookingAt()) {
            throw new UnreadableFileException(1, "the file is HTML or XML", "save it as CSV or JSON");
        }
        return new CsvRows<>(text, births, header);
    }
}
