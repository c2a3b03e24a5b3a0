package io.kay.web;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.util.Locale;
import java.util.regex.Pattern;

import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

import io.kay.RefusedException;
import io.kay.failure.Refusal;

/** Makes the problem detail of what a handler has refused: its text, and all of its {@link Refusal} record. */
final class RefusalProblems {

    /** Between the words of a class name, as in {@code Not|Your|VIP|Order}. */
    private static final Pattern WORDS =
            Pattern.compile("(?<=[\\p{Ll}\\d])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})");

    private RefusalProblems() {}

    static ProblemDetail of(RefusedException refusal) {
        Record reason = refusal.reason();
        Refusal declared = reason == null ? null : reason.getClass().getAnnotation(Refusal.class);
        if (reason == null || declared == null) {
            return ProblemDetail.forStatusAndDetail(HttpStatus.UNPROCESSABLE_CONTENT, refusal.getMessage());
        }
        ProblemDetail problem =
                ProblemDetail.forStatusAndDetail(HttpStatusCode.valueOf(declared.status()), refusal.getMessage());
        String words = WORDS.matcher(reason.getClass().getSimpleName()).replaceAll(" ").toLowerCase(Locale.ROOT);
        problem.setType(URI.create(URI.create("/problems/" + words.replace(' ', '-')).toASCIIString()));
        problem.setTitle(StringUtils.capitalize(words));
        for (RecordComponent component : reason.getClass().getRecordComponents()) {
            Method accessor = component.getAccessor();
            ReflectionUtils.makeAccessible(accessor);
            problem.setProperty(component.getName(), ReflectionUtils.invokeMethod(accessor, reason));
        }
        return problem;
    }
}
