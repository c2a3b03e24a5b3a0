package io.kay.internal.space;

import java.io.IOException;
import java.io.InputStream;
import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.List;
import java.util.Objects;

/**
 * Copies a class for each type of records. In a copy, the {@link Layout} is a constant, and the JIT keeps profiles of its
 * own. So it inlines the copy into a handler and dissolves the records, however many spaces the program has.
 */
public final class Templates {

    private Templates() {}

    /**
     * Defines a copy of a class, and returns its constructor as a handle of the given type.
     *
     * @param lookup one of the template's package
     * @param constants what the copy gets from {@link #constant}
     */
    public static MethodHandle copy(MethodHandles.Lookup lookup, Class<?> template, MethodType constructor,
            Object... constants) {
        try (InputStream file = template.getResourceAsStream(template.getSimpleName() + ".class")) {
            MethodHandles.Lookup copy = lookup.defineHiddenClassWithClassData(
                    Objects.requireNonNull(file, "no class file").readAllBytes(), List.of(constants), true);
            return copy.findConstructor(copy.lookupClass(), constructor.changeReturnType(void.class))
                    .asType(constructor);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("kay cannot copy its class " + template.getName(), e);
        }
    }

    /** One of the constants of the copy that has the lookup. */
    public static <C> C constant(MethodHandles.Lookup copy, Class<C> type, int index) {
        try {
            return MethodHandles.classDataAt(copy, ConstantDescs.DEFAULT_NAME, type, index);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Passes on what a handle has thrown. */
    public static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return thrown instanceof RuntimeException exception ? exception : new UndeclaredThrowableException(thrown);
    }
}
