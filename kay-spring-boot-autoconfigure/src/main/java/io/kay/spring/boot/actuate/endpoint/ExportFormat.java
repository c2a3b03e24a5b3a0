package io.kay.spring.boot.actuate.endpoint;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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

/**
 * Writes the lines of an export, in UTF-8. CSV is that of RFC 4180, with every text in quotes.
 *
 * @param raw whether a text stays as it is, even if a spreadsheet might evaluate it
 * @param excel whether it begins with a byte order mark, and keeps digits that Excel would drop
 * @param decimalComma whether numbers have a decimal comma, and semicolons separate the cells
 */
record ExportFormat(boolean json, boolean raw, boolean excel, boolean decimalComma) {

    static final ExportFormat CSV = new ExportFormat(false, false, false, false);
    static final ExportFormat JSON_LINES = new ExportFormat(true, true, false, false);

    /** With their full-width forms, which some locales accept. */
    private static final String SIGNS = "[-=+@\\uFF0D\\uFF1D\\uFF0B\\uFF20]";
    private static final Pattern FORMULA = Pattern.compile("['\\t\\r\\n]|[\\p{Z}\\p{C}]*+" + SIGNS);
    private static final Pattern INNER_FORMULA = formulaAfter(";\\t\\r\\n");
    private static final Pattern INNER_FORMULA_WITH_COMMA = formulaAfter(",;\\t\\r\\n");
    /** In a quoted cell, an apostrophe where {@link #asText} may put one. */
    private static final Pattern LIKE_PROTECTION = Pattern.compile("(?:^\"|[,;\\t\\r\\n])'");

    /** Excel reads digits as a number, and keeps neither leading zeros nor more than 15 of them. */
    private static final int EXCEL_DIGITS = 15;
    private static final Pattern DIGITS_AT_RISK = Pattern.compile("0\\d++|\\d{16,}+");

    static ExportFormat csv(Parameters parameters) {
        return new ExportFormat(false, parameters.flag("raw", false), parameters.flag("excel", false),
                parameters.choice("decimal", "point", "comma").equals("comma"));
    }

    /**
     * A spreadsheet that splits at another separator than the file's ignores the quotes, so a cell may begin inside a
     * text. The blanks that are skipped leave out the separators, which keeps the search linear.
     */
    private static Pattern formulaAfter(String separators) {
        return Pattern.compile("[" + separators + "](?='|[\\p{Z}\\p{C}\"&&[^\\t\\r\\n]]*+" + SIGNS + ")");
    }

    String mediaType() {
        return json ? "application/x-ndjson" : "text/csv;charset=UTF-8";
    }

    String extension() {
        return json ? ".jsonl" : ".csv";
    }

    /** The name of the first column gives way to a field. */
    private static String idColumn(List<String> fields) {
        return hasOwnId(fields) ? "kay:id" : "id";
    }

    /** Whether one of the fields is called {@code id}, or is a part of a record with that name. */
    static boolean hasOwnId(List<String> fields) {
        return fields.stream().anyMatch(field -> field.equals("id") || field.startsWith("id."));
    }

    byte[] head(List<String> fields) {
        return json ? new byte[0]
                : joined(Stream.concat(Stream.of((excel ? "\uFEFF" : "") + idColumn(fields)), fields.stream()));
    }

    byte[] line(Id<?> id, List<String> fields, List<@Nullable Object> values) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put(idColumn(fields), id.toString());
        for (int i = 0; i < fields.size(); i++) {
            row.put(fields.get(i), values.get(i));
        }
        if (!json) {
            List<String> cells = row.values().stream().map(this::cell).collect(Collectors.toCollection(ArrayList::new));
            if (raw && cells.stream().anyMatch(cell -> LIKE_PROTECTION.matcher(cell).find())) {
                cells.set(0, id.toString()); // without its quotes, it tells an import to keep the apostrophes
            }
            return joined(cells.stream());
        }
        byte[] object = Json.of(row);
        byte[] line = Arrays.copyOf(object, object.length + 1);
        line[object.length] = '\n';
        return line;
    }

    /** An open quote, which is neither CSV nor JSON: for a reader that has missed the break of the connection. */
    static byte[] failure(String reason) {
        return ("\"This export is incomplete: " + reason.replaceAll("[\"\\r\\n]", " "))
                .getBytes(StandardCharsets.UTF_8);
    }

    private byte[] joined(Stream<String> cells) {
        return cells.collect(Collectors.joining(decimalComma ? ";" : ",", "", "\r\n")).getBytes(StandardCharsets.UTF_8);
    }

    private String cell(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Number number -> number(number);
            case Boolean _ -> value.toString();
            case byte[] bytes -> quoted(Base64.getEncoder().encodeToString(bytes));
            case Map<?, ?> _,List<?> _ -> quoted(Json.MAPPER.writeValueAsString(value));
            default -> quoted(value.toString());
        };
    }

    private String number(Number number) {
        String text = decimalComma ? number.toString().replace('.', ',') : number.toString();
        boolean tooLong = excel && !raw && (number instanceof Long || number instanceof BigDecimal)
                && new BigDecimal(number.toString()).stripTrailingZeros().precision() > EXCEL_DIGITS;
        return tooLong ? "\"'" + text + "\"" : text;
    }

    private String quoted(String text) {
        return "\"" + (raw ? text : asText(text)).replace("\"", "\"\"") + "\"";
    }

    /** Puts an apostrophe where a formula might begin, and before one that stands there, so that it can be undone. */
    private String asText(String text) {
        boolean marked = FORMULA.matcher(text).lookingAt() || (excel && DIGITS_AT_RISK.matcher(text).matches());
        return (marked ? "'" : "")
                + (decimalComma ? INNER_FORMULA_WITH_COMMA : INNER_FORMULA).matcher(text).replaceAll("$0'");
    }
}
