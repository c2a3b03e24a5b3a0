package io.kay.internal.dispatch.plain;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** What the generated definition of a plain actor class has beyond that of other types. */
public interface PlainDefinition {

    Class<? extends Reference> referenceClass();

    /** The names of the fields that the processor has seen. */
    List<String> fieldNames();

    /** The constraints of Bean Validation that the processor has seen, as {@code @Positive of Product.stock}. */
    default List<String> constraints() {
        return List.of();
    }

    /** Whether its state or a result has a constraint, so that a call may have to be undone. */
    default boolean validatesAfterCalls() {
        return false;
    }

    /** The birth of an instance at its first use; null if only a {@code @Spawn} method creates instances. */
    @Nullable
    Object firstUse(@Nullable Object key);

    /** The birth of a {@code @Spawn} method with another key. The processor overrides it where keys are generated. */
    default Object withKey(Object birth, Object key) {
        throw new IllegalStateException(
                birth.getClass().getName() + " was compiled before its key got @GeneratedKey; compile it again");
    }
}
