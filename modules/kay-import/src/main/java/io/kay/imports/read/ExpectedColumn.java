package io.kay.imports.read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import io.kay.internal.row.form.Form;

/**
 * A column that a file has for a birth, for somebody who prepares one.
 *
 * @param name such as {@code position.x}
 * @param kind what its cells hold, in words
 * @param required whether a file without it is refused
 */
public record ExpectedColumn(String name, String kind, boolean required) {

    /**
     * The columns of a birth, with its records taken apart.
     *
     * @throws IllegalArgumentException if no file can be read as this class
     */
    public static List<ExpectedColumn> of(Class<?> birth) {
        List<ExpectedColumn> columns = new ArrayList<>();
        add(new Births<>(birth, ReadOptions.NONE).shape, "", true, columns);
        return columns;
    }

    private static void add(RecordShape record, String prefix, boolean required, List<ExpectedColumn> columns) {
        for (RecordShape.Component component : record.components) {
            String name = prefix + component.name();
            boolean needed = required && !record.hasInitialValues
                    && !(component.shape() instanceof Shape.Wrapper wrapper && wrapper.empty != null);
            RecordShape inner = RecordShape.inside(component.shape());
            // A record that contains itself has the prefix of its first place.
            if (inner != null && inner.prefix.equals(name + ".")) {
                add(inner, name + ".", needed, columns);
            } else {
                columns.add(new ExpectedColumn(name, kindOf(component.shape()), needed));
            }
        }
    }

    static String kindOf(Shape shape) {
        return switch (shape) {
            case Shape.Wrapper wrapper -> kindOf(wrapper.inner);
            case Shape.Text _ -> "text";
            case Shape.Sequence _ -> "list, as [1, 2] or [\"a\", \"b\"]";
            case Shape.Word word when word.type.isEnum() -> Arrays.stream(word.type.getEnumConstants())
                    .map(constant -> ((Enum<?>) constant).name())
                    .collect(Collectors.joining(", ", "one of ", ""));
            case Shape.Word word ->
                Form.ofJdk(word.type).map(JdkWords::kindOf).orElseGet(() -> kindOf(word.type.getSimpleName()));
            default -> "JSON object, as {\"a\": 1}";
        };
    }

    private static String kindOf(String className) {
        return switch (className) {
            case "Byte", "Short", "Integer", "Long" -> "whole number";
            case "Float", "Double", "BigDecimal" -> "number, as 19.99";
            case "Boolean" -> "true or false";
            case "Instant" -> "time, as 2030-01-31T12:00:00Z";
            case "LocalDate" -> "date, as 2030-01-31";
            case "Duration" -> "duration, as PT90S";
            case "byte[]" -> "bytes, as Base64";
            case "Id" -> "id, as 0.1.17.1";
            default -> className;
        };
    }
}
