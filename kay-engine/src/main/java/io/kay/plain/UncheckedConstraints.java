package io.kay.plain;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.stream.Stream;

import org.slf4j.LoggerFactory;

import io.kay.guard.ActorClasses;

/** Names the constraints on a plain class's parameters where no validator checks them. Any thread. */
public final class UncheckedConstraints {

    private UncheckedConstraints() {}

    /** Logs a warning with the way out if a handler of an actor type has constraints of Bean Validation. */
    public static void warn(Class<?> type, String wayOut) {
        List<String> handlers = constrained(type);
        if (!handlers.isEmpty()) {
            LoggerFactory.getLogger(UncheckedConstraints.class)
                    .warn("The constraints on the parameters of {} in {} have no effect, as no validator checks them."
                            + " {}", handlers, type.getSimpleName(), wayOut);
        }
    }

    private static List<String> constrained(Class<?> type) {
        try {
            Class<? extends Annotation> constraint =
                    Class.forName("jakarta.validation.Constraint", false, type.getClassLoader())
                            .asSubclass(Annotation.class);
            return ActorClasses.withAccessors(type) == type ? List.of()
                    : Stream.of(type.getMethods())
                            .filter(method -> Stream.of(method.getParameters())
                                    .flatMap(UncheckedConstraints::annotations)
                                    .anyMatch(mark -> mark.isAnnotationPresent(constraint)
                                            || mark.getName().equals("jakarta.validation.Valid")))
                            .map(Method::getName)
                            .distinct()
                            .sorted()
                            .toList();
        } catch (ClassNotFoundException | LinkageError | TypeNotPresentException _) {
            return List.of(); // the application lacks Bean Validation, or a class that only some method needs
        }
    }

    private static Stream<Class<? extends Annotation>> annotations(Parameter parameter) {
        return Stream.concat(Stream.of(parameter.getAnnotations()), inside(parameter.getAnnotatedType()))
                .map(Annotation::annotationType);
    }

    private static Stream<Annotation> inside(AnnotatedType type) {
        return Stream.concat(Stream.of(type.getAnnotations()), type instanceof AnnotatedParameterizedType generic
                ? Stream.of(generic.getAnnotatedActualTypeArguments()).flatMap(UncheckedConstraints::inside)
                : Stream.of());
    }
}
