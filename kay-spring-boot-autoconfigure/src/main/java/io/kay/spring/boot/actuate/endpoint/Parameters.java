package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** The query parameters of a request to {@link KayDataRoutes}. A wrong one is an {@link IllegalArgumentException}. */
record Parameters(Map<String, List<String>> all) {

    /** Null if it is absent or blank. */
    @Nullable
    String text(String name) {
        String text = verbatim(name);
        return StringUtils.hasText(text) ? text : null;
    }

    /** Null if it is absent or empty. A key may consist of blanks. */
    @Nullable
    String verbatim(String name) {
        List<String> values = all.getOrDefault(name, List.of());
        if (values.size() > 1) {
            throw new IllegalArgumentException(name + " is given " + values.size() + " times; give it once");
        }
        return values.stream().filter(StringUtils::hasLength).findFirst().orElse(null);
    }

    int number(String name, int min, int max, int absent) {
        String text = text(name);
        if (text == null) {
            return absent;
        }
        if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) < min || Long.parseLong(text) > max) {
            throw new IllegalArgumentException(name + " must be a number from " + min + " to " + max);
        }
        return Integer.parseInt(text);
    }

    @Nullable
    Double finite(String name) {
        String text = text(name);
        if (text == null) {
            return null;
        }
        if (!text.matches("-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?") || !Double.isFinite(Double.parseDouble(text))) {
            throw new IllegalArgumentException(name + " must be a finite number, such as -1.5");
        }
        return Double.valueOf(text);
    }

    /** One of two words, by default the first. */
    String choice(String name, String usual, String other) {
        String text = text(name);
        if (text != null && !text.equals(usual) && !text.equals(other)) {
            throw new IllegalArgumentException(name + " must be " + usual + " or " + other);
        }
        return text == null ? usual : text;
    }

    boolean flag(String name, boolean absent) {
        return switch (text(name)) {
            case "true" -> true;
            case "false" -> false;
            case null -> absent;
            default -> throw new IllegalArgumentException(name + " must be true or false");
        };
    }
}
