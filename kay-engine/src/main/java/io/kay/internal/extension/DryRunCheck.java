package io.kay.internal.extension;

import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Examines stored values whose meaning the engine does not know, such as events in JSON. */
@FunctionalInterface
public interface DryRunCheck {

    /**
     * Throws if this version could not go on with them.
     *
     * @param instances gives the whole state of each stored instance of an actor class, by the names of its fields
     */
    void check(Function<Class<?>, Stream<Map<String, Object>>> instances);
}
