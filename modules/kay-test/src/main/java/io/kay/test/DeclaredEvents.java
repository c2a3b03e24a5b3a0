package io.kay.test;

import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;

/** Takes the events of a test without Spring. It delivers none, and refuses those that an application would refuse. */
final class DeclaredEvents implements EventSink {

    /** By name, as the module that has it is built after this one. */
    private static final String PUBLISHES = "io.kay.events.Publishes";

    private final Supplier<List<ActorTypeDefinition<?>>> types;
    private @Nullable Map<Class<?>, List<Class<?>>> declared;

    /** The types are asked for when the system is built. */
    DeclaredEvents(Supplier<List<ActorTypeDefinition<?>>> types) {
        this.types = types;
    }

    private Map<Class<?>, List<Class<?>>> declared() {
        if (declared == null) {
            declared = types.get()
                    .stream()
                    .filter(type -> !declaredBy(type).isEmpty())
                    .collect(Collectors.toMap(ActorTypeDefinition::type, DeclaredEvents::declaredBy));
        }
        return declared;
    }

    private static List<Class<?>> declaredBy(ActorTypeDefinition<?> type) {
        return Stream.concat(Stream.<Class<?>>iterate(type.type(), known -> known != null, Class::getSuperclass),
                type.traits().stream())
                .flatMap(declaring -> Arrays.stream(declaring.getDeclaredAnnotations()))
                .filter(annotation -> annotation.annotationType().getName().equals(PUBLISHES))
                .flatMap(DeclaredEvents::value)
                .toList();
    }

    private static Stream<Class<?>> value(Annotation publishes) {
        try {
            return Arrays.stream((Class<?>[]) publishes.annotationType().getMethod("value").invoke(publishes));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(publishes + " cannot be read; use kay-test and kay-events of one version",
                    e);
        }
    }

    @Override
    public Set<Class<?>> publishers() {
        return declared().keySet();
    }

    @Override
    public void accept(Object event, Publisher from) {
        if (declared().getOrDefault(from.type(), List.of()).stream().noneMatch(named -> named.isInstance(event))) {
            String name = event.getClass().getSimpleName();
            throw new IllegalArgumentException(from.type().getSimpleName() + " publishes " + name
                    + " without declaring it; annotate the type with @Publishes(" + name + ".class)");
        }
    }
}
