package io.kay.imports;

import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.imports.read.CellOptions;
import io.kay.imports.read.ReadOptions;
import io.kay.imports.read.Shown;

/** The options of an import as the parameters of a request. An empty one is wrong: {@code ?dryRun} must not import. */
record RequestOptions(Map<String, List<String>> parameters) {

    static final List<String> NAMES = List.of("birth", "dryRun", "skipBadRows", "name", "separator", "charset",
            "decimalSign", "dateOrder", "zone", "dropApostrophes", "backslashEscapes", "emptyWord", "keepBlanks",
            "listSeparator", "ignore", "rename");

    /** The words spare the escapes of a URL. */
    private static final Map<String, Character> SIGNS =
            Map.of("comma", ',', "semicolon", ';', "tab", '\t', "point", '.');

    Import applyTo(Import plain) {
        Import result = flag("dryRun") ? plain.dryRun() : plain;
        result = flag("skipBadRows") ? result.skipBadRows() : result;
        String name = text("name");
        return (name == null ? result : result.named(name)).reading(reading());
    }

    ReadOptions reading() {
        ReadOptions result = ReadOptions.NONE;
        for (String name : NAMES) {
            for (String value : List.of("ignore", "rename", "emptyWord").contains(name) ? all(name) : atMostOne(name)) {
                result = with(result, name, value);
            }
        }
        return result;
    }

    private ReadOptions with(ReadOptions before, String name, String value) {
        return switch (name) {
            case "separator" -> before.withSeparator(sign(name, value, "comma, semicolon, tab or one sign"));
            case "decimalSign" -> before.withDecimalSign(sign(name, value, "point or comma"));
            case "charset" -> before.withCharset(parsed(name, value, Charset::forName, "a name such as windows-1252"));
            case "zone" -> before.withZone(parsed(name, value, ZoneId::of, "a zone such as UTC or Europe/Berlin"));
            case "dateOrder" -> before.withDateOrder(parsed(name, value,
                    text -> DateOrder.valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_')),
                    "DAY_FIRST or MONTH_FIRST"));
            case "dropApostrophes" -> before.withDropApostrophes(flag(name));
            case "backslashEscapes" -> before.withCells(cells -> cells.withBackslashEscapes(flag(name)));
            case "emptyWord" -> before.withCells(cells -> cells.withEmptyWord(value));
            case "keepBlanks" -> flag(name) ? before.withCells(CellOptions::keepingBlanks) : before;
            case "listSeparator" ->
                before.withCells(cells -> cells.withListSeparator(sign(name, value, "comma, semicolon or one sign")));
            case "ignore" -> before.withIgnore(value);
            case "rename" -> {
                int sign = value.lastIndexOf('=');
                if (sign < 1 || sign == value.length() - 1) {
                    throw wrong(name, value, "a column and its component, as in Cost=price");
                }
                yield before.withRename(value.substring(0, sign).strip(), value.substring(sign + 1).strip());
            }
            default -> before;
        };
    }

    @Nullable
    String text(String name) {
        return atMostOne(name).stream().findFirst().orElse(null);
    }

    boolean flag(String name) {
        String value = Objects.requireNonNullElse(text(name), "false");
        if (!value.equals("true") && !value.equals("false")) {
            throw wrong(name, value, "true or false");
        }
        return value.equals("true");
    }

    private List<String> atMostOne(String name) {
        List<String> values = all(name);
        if (values.size() > 1) {
            throw new IllegalArgumentException(name + " is given " + values.size() + " times; give it once");
        }
        return values;
    }

    /** WebFlux has null for a parameter without an equals sign. */
    List<String> all(String name) {
        return parameters.getOrDefault(name, List.of()).stream().map(value -> Objects.toString(value, "")).toList();
    }

    private static char sign(String name, String value, String advice) {
        if (value.length() != 1 && !SIGNS.containsKey(value)) {
            throw wrong(name, value, advice);
        }
        return SIGNS.getOrDefault(value, value.charAt(0));
    }

    private static <T> T parsed(String name, String value, Function<String, T> parser, String advice) {
        try {
            return parser.apply(value);
        } catch (IllegalArgumentException | DateTimeException _) {
            throw wrong(name, value, advice);
        }
    }

    static IllegalArgumentException wrong(String name, String value, String advice) {
        return new IllegalArgumentException(name + " is \"" + Shown.text(value) + "\"; use " + advice);
    }
}
