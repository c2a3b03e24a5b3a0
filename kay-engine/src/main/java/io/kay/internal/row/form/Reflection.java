package io.kay.internal.row.form;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.InvocationTargetException;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Calls members of users' classes, so that their own exceptions reach the caller unwrapped. */
final class Reflection {

    interface Call<T extends @Nullable Object> {
        T run() throws ReflectiveOperationException;
    }

    private Reflection() {}

    static <T extends @Nullable Object> T call(Call<T> call) {
        try {
            return call.run();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException own ? own : new IllegalArgumentException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static <M extends AccessibleObject> M opened(M member) {
        if (!member.trySetAccessible()) {
            throw new IllegalStateException(member + " cannot be reached; open its package to io.kay.engine");
        }
        return member;
    }

    /** A class and its superclasses, the class first. */
    static Stream<Class<?>> lineage(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass);
    }
}
