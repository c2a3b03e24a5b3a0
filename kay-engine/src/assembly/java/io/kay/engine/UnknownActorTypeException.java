package io.kay.engine;

import java.util.List;

import io.kay.internal.guard.Spelling;

/** A setting names an actor type that the system does not have. */
public final class UnknownActorTypeException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** The name that no type has. */
    private final String name;
    private final transient List<String> known;

    UnknownActorTypeException(String setting, String name, List<String> known) {
        super(setting + " is set for the unknown actor type " + name + Spelling.hint(name, known)
                + "; the actor types are " + known);
        this.name = name;
        this.known = known;
    }

    /** {@return the unknown name} */
    public String name() {
        return name;
    }

    /** {@return the names of the existing actor types, sorted} */
    public List<String> known() {
        return known;
    }
}
