package io.kay.internal.memory;

/**
 * The error of {@code kay.memory-limit}. Unlike a full heap, it harms nothing else, and passes when state is removed. It
 * has no class of its own, as operators select panics by the name {@code java.lang.OutOfMemoryError}.
 */
public final class NoRoom {

    private static final String MARK = " more bytes outside the heap: ";

    private NoRoom() {}

    public static OutOfMemoryError error(long bytes, String reason) {
        return new OutOfMemoryError("No room for " + bytes + MARK + reason);
    }

    public static boolean is(Throwable thrown) {
        return thrown.getClass() == OutOfMemoryError.class && String.valueOf(thrown.getMessage()).contains(MARK);
    }

    /** For an error that was stored as text. */
    public static boolean is(String className, String message) {
        return className.equals(OutOfMemoryError.class.getName()) && message.contains(MARK);
    }
}
