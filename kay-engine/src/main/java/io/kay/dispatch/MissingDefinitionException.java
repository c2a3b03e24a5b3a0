package io.kay.dispatch;

import java.util.Arrays;

import io.kay.api.Internal;

/** No code was generated for an actor class or a trait in pages: the annotation processor did not run when the class was compiled. */
public final class MissingDefinitionException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Class<?> type;

    @Internal
    public MissingDefinitionException(Class<?> type, Throwable cause) {
        super("No code was generated for the " + (type.isInterface() ? "trait " : "actor type ") + type.getName()
                + remedy(type), cause);
        this.type = type;
    }

    private static String remedy(Class<?> type) {
        return isKotlin(type) ? ": it is written in Kotlin; write actor types and messages in Java, Kotlin can use them"
                : "; add io.kay:kay-processor to the annotation processor path of the compiler";
    }

    private static boolean isKotlin(Class<?> type) {
        return Arrays.stream(type.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }

    /** Whether the type is written in Kotlin, so that no processor would help. */
    public boolean isKotlin() {
        return isKotlin(type);
    }

    /** The actor class or trait. */
    public Class<?> type() {
        return type;
    }
}
