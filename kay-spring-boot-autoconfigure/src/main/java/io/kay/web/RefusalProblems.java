package io.kay.web;

import java.lang.reflect.Method;
import java.net.URI;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

import io.kay.RefusedException;
import io.kay.failure.Refusal;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.ReachedTypes;
import io.kay.internal.row.redact.HiddenValues;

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
        components(reason, ReachedTypes.of(reason.getClass())).forEach(problem::setProperty);
        return problem;
    }

    /** Those that are not hidden. */
    private static Map<String, @Nullable Object> components(Object whole, ReachedTypes reached) {
        Map<String, @Nullable Object> components = new LinkedHashMap<>();
        for (HiddenComponents.Part part : HiddenComponents.partsOf(whole.getClass())) {
            if (!part.isHidden()) {
                Object value = whole instanceof Record ? access(whole, part.name()) : part.of(whole);
                components.put(part.name(), reached.isMarked() ? visible(value, reached) : value);
            }
        }
        return components;
    }

    private static @Nullable Object access(Object record, String component) {
        Method accessor = ClassUtils.getMethod(record.getClass(), component);
        ReflectionUtils.makeAccessible(accessor);
        return ReflectionUtils.invokeMethod(accessor, record);
    }

    private static @Nullable Object visible(@Nullable Object value, ReachedTypes reached) {
        return switch (value) {
            case Object _ when reached.hidesWhole(value) -> HiddenComponents.MASK;
            case Object whole when HiddenComponents.hasParts(whole.getClass())
                    && !(whole instanceof Collection || whole instanceof Map)
                    && (HiddenComponents.mayHide(whole.getClass())
                            || (reached.hasHidingConverters() && !reached.isConverted(whole))) ->
                components(whole, reached);
            case Optional<?> optional -> visible(optional.orElse(null), reached);
            case Object[] elements -> visible(Arrays.asList(elements), reached);
            case Collection<?> elements -> elements.stream().map(each -> visible(each, reached)).toList();
            case Map<?, ?> entries -> {
                Map<Object, @Nullable Object> shown = new LinkedHashMap<>();
                entries.forEach((key, each) -> shown.put(key, visible(each, reached)));
                yield shown;
            }
            case null, default -> value;
        };
    }
}
