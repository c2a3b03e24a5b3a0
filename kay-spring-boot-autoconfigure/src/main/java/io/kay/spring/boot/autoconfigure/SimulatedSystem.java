package io.kay.spring.boot.autoconfigure;

import java.util.function.Supplier;

import io.kay.api.Internal;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;

/** The bean with which {@code @KayTest} builds the system. It leaves the application's storage and cluster aside. */
@Internal
@FunctionalInterface
public interface SimulatedSystem {

    /**
     * {@return the system of the context}
     *
     * @param builders gives a new builder with the application's actor types, properties and customizers
     */
    Engine build(Supplier<ActorSystemBuilder> builders);
}
