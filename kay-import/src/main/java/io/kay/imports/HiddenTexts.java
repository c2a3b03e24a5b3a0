package io.kay.imports;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.hidden.Hidden;

/** Takes the hidden values of a birth out of a text that its handler has written, such as the reason of a refusal. */
final class HiddenTexts {

    private static final String MASK = "******";

    private HiddenTexts() {}

    static String mask(String text, Object birth) {
        try {
            return mask(text, birth, false);
        } catch (ReflectiveOperationException | RuntimeException _) { // then any part may be a hidden value
            return MASK;
        }
    }

    private static String mask(String text, @Nullable Object value, boolean hidden)
            throws ReflectiveOperationException {
        String masked = text;
        switch (value) {
            case null -> {}
            case Record record -> {
                for (RecordComponent component : record.getClass().getRecordComponents()) {
                    Method accessor = component.getAccessor();
                    accessor.setAccessible(true);
                    masked = mask(masked, accessor.invoke(record),
                            hidden || component.isAnnotationPresent(Hidden.class));
                }
            }
            case Iterable<?> elements -> {
                for (Object element : elements) {
                    masked = mask(masked, element, hidden);
                }
            }
            case Object[] elements -> masked = mask(text, Arrays.asList(elements), hidden);
            case Map<?, ?> map -> masked = mask(mask(text, map.values(), hidden), map.keySet(), hidden);
            case Optional<?> optional -> masked = mask(text, optional.orElse(null), hidden);
            default -> {
                String shown = hidden ? value.toString() : "";
                masked = shown.isEmpty() ? text : text.replace(shown, MASK);
            }
        }
        return masked;
    }
}
