package io.kay.spring.boot.autoconfigure;

import java.util.List;

import io.kay.internal.dispatch.ActorTypeDefinitions;

/** The actor classes and traits found in the application's packages, sorted by class name. */
final class ActorTypeClasses {

    private final List<Class<?>> classes;

    ActorTypeClasses(Class<?>... classes) {
        this.classes = List.of(classes);
    }

    /** The actor classes whose instances live in this application. */
    List<Class<?>> list() {
        return classes.stream().filter(type -> !ActorTypeDefinitions.livesInPages(type)).toList();
    }

    /** The actor classes and traits whose instances live in pages of browsers. */
    List<Class<?>> inBrowser() {
        return classes.stream().filter(ActorTypeDefinitions::livesInPages).toList();
    }
}
