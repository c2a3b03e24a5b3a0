package io.kay.imports;

import java.util.List;

import io.kay.ActorSystem;

/** Imports CSV and JSON Lines as births. A Spring application has it as a bean. Any thread may use it, but no handler. */
public final class Imports {

    private final ActorSystem system;
    private final ImportLimits limits;

    private Imports(ActorSystem system, ImportLimits limits) {
        this.system = system;
        this.limits = limits;
    }

    /**
     * {@return the imports of a system, with the default limits}
     *
     * @param system where the instances are born
     */
    public static Imports of(ActorSystem system) {
        return of(system, ImportLimits.DEFAULT);
    }

    /**
     * {@return the imports of a system}
     *
     * @param system where the instances are born
     * @param limits the largest file
     */
    public static Imports of(ActorSystem system, ImportLimits limits) {
        return new Imports(system, limits);
    }

    /**
     * {@return an import that makes a birth of each row}
     *
     * @param birth one of {@link #births}
     * @throws IllegalArgumentException if no actor type of the system is born from it
     */
    public Import of(Class<? extends Record> birth) {
        return new Import();
    }

    /** {@return the births of the application's actor types, sorted by name} */
    public List<Class<? extends Record>> births() {
        throw new UnsupportedOperationException(system.toString());
    }

    /** {@return the largest file} */
    public ImportLimits limits() {
        return limits;
    }
}
