package io.kay.imports.read;

import java.io.BufferedReader;
import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * The rows of JSON Lines. Each line is parsed by itself, so a bad one spoils no other. Each line with content is one
 * row, whatever it holds: an import that resumes knows the spawned rows by their numbers.
 */
final class JsonLines<B> extends JsonRows<B> {

    private final BufferedReader lines;
    private long line;

    JsonLines(FileText text, Births<B> births) {
        super(text, births);
        this.lines = new BufferedReader(text);
    }

    static boolean opensObject(String line) {
        return line.strip().equals("{");
    }

    @Override
    public @Nullable Row<B> next() throws IOException {
        String json = "";
        while (json.isEmpty()) {
            text.beginRow(++line);
            String next = lines.readLine();
            if (next == null) {
                return null;
            }
            json = Names.trim(next);
        }
        return row(json.endsWith(",") ? json.substring(0, json.length() - 1) : json);
    }

    private Row<B> row(String json) {
        if (json.startsWith(Exports.FAILURE)) {
            throw Exports.cutOff(line);
        }
        if (opensObject(json)) {
            throw new UnreadableFileException(line, "a JSON object is spread over several lines",
                    "write each object on one line, or all in one array with nothing before it");
        }
        if (!json.startsWith("{")) {
            return failed(line, new BadValue("the line is not a JSON object",
                    "write one object on each line and nothing else, or all in one array with nothing before it"));
        }
        if (text.endedInLine() && !json.endsWith("}")) {
            throw new UnreadableFileException(line, "the file ends inside an object, so it is cut off",
                    "fetch it again");
        }
        try {
            return row(line, Json.parse(json));
        } catch (BadValue bad) {
            return failed(line, bad);
        }
    }
}
