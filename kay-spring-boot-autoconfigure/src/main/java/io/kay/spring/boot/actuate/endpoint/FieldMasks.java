package io.kay.spring.boot.actuate.endpoint;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.Instance;
import io.kay.inspect.RowReader;
import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;

/**
 * Finds the fields of a type that are masked or hidden, by which nobody may filter, order, group or colour. A
 * {@code SanitizingFunction} judges single values, so it is shown a made-up one and those of the first instances.
 * Neither depends on a query, whose refusal therefore tells nothing about its matches.
 */
record FieldMasks(InstanceOperations instances, String type, boolean show) {

    private static final int SAMPLED = 100;

    /** By made-up values only, which needs no worker. */
    Set<String> byName() {
        Set<String> masked = new TreeSet<>();
        for (StateField field : fields()) {
            String key = type + "." + field.name();
            if (hides(key, field) || (!field.holdsPlainValues()
                    && field.element().stream().anyMatch(part -> hides(key + "." + part.name(), part)))) {
                masked.add(field.name());
            }
        }
        return masked;
    }

    Set<String> all() {
        Set<String> masked = byName();
        if (show && instances.sanitizer().hasFunctions()) {
            var first = instances.waiting().await(instances.inspector().instances(type, null, SAMPLED));
            masked.addAll(in(first.instances()));
        }
        return masked;
    }

    /** The fields that are masked in any of some instances, wholly or in part. */
    private Set<String> in(List<? extends Instance<?>> some) {
        return fields().stream()
                .map(StateField::name)
                .filter(name -> some.stream()
                        .anyMatch(one -> instances.sanitizer().changes(type + "." + name, value(one.state(), name))))
                .collect(Collectors.toSet());
    }

    private List<StateField> fields() {
        return new RowReader(instances.inspector(), type).fields();
    }

    private boolean hides(String key, StateField field) {
        return !field.isHidden() && (!show || instances.sanitizer().changes(key, example(field)));
    }

    /** Of the class that a function would get. */
    private static Object example(StateField field) {
        StateField rest = field.rest();
        Object zone = rest == null ? null : rest.kind() == FieldKind.STRING ? "UTC" : storedExample(rest);
        return field.form() instanceof FieldForms.Converted form ? form.show(storedExample(field), zone)
                : field.isPacked() ? "example" : storedExample(field);
    }

    private static Object storedExample(StateField field) {
        return switch (field.kind()) {
            case BOOLEAN, EXTERNAL -> true;
            case BYTE -> (byte) 123;
            case SHORT -> (short) 123;
            case CHAR -> 'e';
            case INT, INT_LIST -> 123;
            case LONG, LONG_LIST -> 123L;
            case FLOAT -> 123.456f;
            case DOUBLE, DOUBLE_LIST -> 123.456;
            case INSTANT, ALARM -> Instant.ofEpochSecond(123);
            case DURATION -> Duration.ofSeconds(123);
            case LOCAL_DATE -> LocalDate.ofEpochDay(123);
            case UUID -> new UUID(1, 23);
            case BYTES -> new byte[] {123};
            case DECIMAL -> new BigDecimal("123.456");
            default -> "example";
        };
    }

    /** The value of a field such as {@code position.x}. */
    private static @Nullable Object value(Map<String, ?> state, String field) {
        Object value = state;
        for (String name : field.split("\\.", -1)) {
            value = value instanceof Map<?, ?> components ? components.get(name) : null;
        }
        return value;
    }

    /** Refuses the use of a masked field. */
    static void requireShown(Collection<String> used, Set<String> masked) {
        for (String field : used) {
            if (masked.contains(field)) {
                throw KayEndpointException.forbidden("The values of " + field + " are masked, so nothing is filtered,"
                        + " ordered, counted or drawn by them. Set management.endpoint.kay.show-values, or change the"
                        + " SanitizingFunction. A field with @Hidden stays masked");
            }
        }
    }
}
