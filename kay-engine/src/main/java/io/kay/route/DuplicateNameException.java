package io.kay.route;

import io.kay.api.Internal;

/** Two actor types of one system have the same name. */
public final class DuplicateNameException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** The name that two types have. */
    private final String name;
    /** The one type. */
    private final Class<?> first;
    /** The other type. */
    private final Class<?> second;

    @Internal
    public DuplicateNameException(String name, Class<?> first, Class<?> second) {
        super("Both " + first.getName() + " and " + second.getName() + " are actor types named " + name
                + "; give one of them another name: @ActorType(name = \"…\")");
        this.name = name;
        this.first = first;
        this.second = second;
    }

    /** {@return the name that both have} */
    public String name() {
        return name;
    }

    /** {@return the first of the two classes} */
    public Class<?> first() {
        return first;
    }

    /** {@return the second of the two classes} */
    public Class<?> second() {
        return second;
    }
}
