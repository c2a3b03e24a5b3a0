package io.kay.web;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

import io.kay.RefusedException;
import io.kay.failure.Refusal;
import io.kay.guard.HiddenComponents;
import io.kay.redact.HiddenValues;

/** Makes the problem detail of what a handler has refused: its text, and its {@link Refusal} record. */
final class RefusalProblems {

    private RefusalProblems() {}

    static ProblemDetail of(RefusedException refusal) {
        Record reason = refusal.reason();
        Refusal declared = reason == null ? null : reason.getClass().getAnnotation(Refusal.class);
        if (reason == null || declared == null) {
            return ProblemDetail.forStatusAndDetail(HttpStatus.UNPROCESSABLE_CONTENT, HiddenValues.textOf(refusal));
        }
        ProblemDetail problem =
                ProblemDetail.forStatusAndDetail(HttpStatusCode.valueOf(declared.status()),
                        HiddenValues.textOf(refusal));
        String words = HiddenValues.titleOf(reason).toLowerCase(Locale.ROOT);
        problem.setType(URI.create(URI.create("/problems/" + words.replace(' ', '-')).toASCIIString()));
        problem.setTitle(StringUtils.capitalize(words));
        components(reason).forEach(problem::setProperty);
        return problem;
    }

    /** Those that are not hidden. */
    private static Map<String, @Nullable Object> components(Record record) {
        Map<String, @Nullable Object> components = new LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            if (!HiddenComponents.isHidden(component)) {
                Method accessor = component.getAccessor();
                ReflectionUtils.makeAccessible(accessor);
                Object value = ReflectionUtils.invokeMethod(accessor, record);
                components.put(component.getName(),
                        HiddenComponents.mayHide(record.getClass()) ? visible(value) : value);
            }
        }
        return components;
    }

    private static @Nullable Object visible(@Nullable Object value) {
        return switch (value) {
            case Record record when HiddenComponents.mayHide(record.getClass()) -> components(record);
            case Optional<?> optional -> visible(optional.orElse(null));
            case Object[] elements -> visible(Arrays.asList(elements));
            case List<?> elements -> elements.stream().map(RefusalProblems::visible).toList();
            case Map<?, ?> entries -> {
                Map<Object, @Nullable Object> shown = new LinkedHashMap<>();
                entries.forEach((key, each) -> shown.put(key, visible(each)));
                yield shown;
            }
            case null, default -> value;
        };
    }
}
