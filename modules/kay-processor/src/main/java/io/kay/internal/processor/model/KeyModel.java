package io.kay.internal.processor.model;

import java.util.List;

import com.palantir.javapoet.ClassName;

/**
 * The key of an actor type.
 *
 * @param property the state that it is
 * @param births the records that instances are made from
 */
public record KeyModel(Property property, List<Birth> births) {

    /** A record that spawns an instance, and its component with the key. */
    public record Birth(ClassName message, String component) {}
}
