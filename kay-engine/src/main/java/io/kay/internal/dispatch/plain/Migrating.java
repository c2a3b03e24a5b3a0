package io.kay.internal.dispatch.plain;

import org.jspecify.annotations.Nullable;

import io.kay.World;
import io.kay.internal.row.form.ValueClass;

/** The generated dispatcher of a plain class whose migrations run during a start. */
public interface Migrating {

    /** Is bound while a dispatcher is made that must not run the actor's constructor, as its beans may not exist yet. */
    ScopedValue<Boolean> WITHOUT_CONSTRUCTOR = ScopedValue.newInstance();

    /** Calls a migration on the current row, and returns its result. */
    @Nullable
    Object migrate(int number, @Nullable Object[] arguments, World world);

    /** For generated code: an object on which no constructor has run. */
    static <T> T blank(Class<T> type) {
        try {
            return type.cast(ValueClass.bareConstructor(type).newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
