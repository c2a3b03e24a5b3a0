package io.kay.internal.dispatch;

/** The key of an actor type. The processor writes a subclass for each type that has one. Immutable; any thread. */
public abstract class KeyDefinition {

    private final String name;
    private final Class<?> type;

    /**
     * For generated code.
     *
     * @param name name of the getter
     * @param type its type, boxed
     */
    protected KeyDefinition(String name, Class<?> type) {
        this.name = name;
        this.type = type;
    }

    /** The name of the getter. The fields of the state that contain the key begin with it. */
    public final String name() {
        return name;
    }

    /** The class of all keys. */
    public final Class<?> type() {
        return type;
    }

    /** The key in a spawning record of the actor type. */
    public abstract Object of(Object spawning);

    /** The values that a key consists of, in the order of their fields. */
    public Object[] parts(Object key) {
        return new Object[] {key};
    }
}
