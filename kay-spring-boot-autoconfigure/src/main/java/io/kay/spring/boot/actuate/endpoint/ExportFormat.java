package io.kay.spring.boot.actuate.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;

/** Writes the lines of an export, in UTF-8. CSV is that of RFC 4180, with every text in quotes. */
enum ExportFormat {

    /** A text that a spreadsheet might evaluate gets an apostrophe before it, and so does one that begins with one. */
    CSV,
    RAW_CSV,
    JSON_LINES;

    /** With their full-width forms, which some locales accept. */
    private static final Pattern FORMULA =
            Pattern.compile("['\\t\\r\\n]|[\\p{Z}\\p{C}]*+[-=+@\\uFF0D\\uFF1D\\uFF0B\\uFF20]");

    String mediaType() {
        return this == JSON_LINES ? "application/x-ndjson" : "text/csv;charset=UTF-8";
    }

    String extension() {
        return this == JSON_LINES ? ".jsonl" : ".csv";
    }

    /** The name of the first column gives way to a field. */
    private static String idColumn(List<String> fields) {
        return fields.contains("id") ? "kay:id" : "id";
    }

    byte[] head(List<String> fields) {
        return this == JSON_LINES ? new byte[0] : csv(Stream.concat(Stream.of(idColumn(fields)), fields.stream()));
    }

    byte[] line(Id<?> id, List<String> fields, List<@Nullable Object> values) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put(idColumn(fields), id.toString());
        for (int i = 0; i < fields.size(); i++) {
            row.put(fields.get(i), values.get(i));
        }
        if (this != JSON_LINES) {
            return csv(row.values().stream().map(this::cell));
        }
        byte[] json = Json.of(row);
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    /** An open quote, which is neither CSV nor JSON: for a reader that has missed the break of the connection. */
    static byte[] failure(String reason) {
        return ("\"This export is incomplete: " + reason.replaceAll("[\"\\r\\n]", " "))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] csv(Stream<String> cells) {
        return cells.collect(Collectors.joining(",", "", "\r\n")).getBytes(StandardCharsets.UTF_8);
    }

    private String cell(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Number _,Boolean _ -> value.toString();
            case byte[] bytes -> quoted(Base64.getEncoder().encodeToString(bytes));
            case Map<?, ?> _,List<?> _ -> quoted(Json.MAPPER.writeValueAsString(value));
            default -> quoted(value.toString());
        };
    }

    private String quoted(String text) {
        return (this == CSV && FORMULA.matcher(text).lookingAt() ? "\"'" : "\"") + text.replace("\"", "\"\"") + "\"";
    }
}
