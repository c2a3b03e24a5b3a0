package io.kay.internal.extension;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.StoredName;

/** Finds the handlers that a module's annotation marks. */
public final class HandlerMethods {

    private HandlerMethods() {}

    /** The marked methods of an actor class, its superclasses and its traits. */
    public static Stream<Method> with(Class<? extends Annotation> mark, Class<?> type) {
        return ActorClasses.methods(type).filter(method -> method.isAnnotationPresent(mark) && !method.isBridge());
    }

    /** Whether a method handles a class of message: its parameter, or the record that is generated for its calls. */
    public static boolean handles(Method method, Class<?> message) {
        String name = method.getName();
        return StoredName.isOfCall(message)
                ? message.getSimpleName().equals(Character.toUpperCase(name.charAt(0)) + name.substring(1))
                : List.of(method.getParameterTypes()).contains(message);
    }
}
