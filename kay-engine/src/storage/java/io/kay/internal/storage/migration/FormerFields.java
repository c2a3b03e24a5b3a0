package io.kay.internal.storage.migration;

import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

import io.kay.annotation.Formerly;
import io.kay.internal.guard.ActorClasses;

/** Finds the fields of a class by their present and former names. */
final class FormerFields {

    private FormerFields() {}

    /** The field of the class that has or had a name. */
    static Optional<Field> successor(Class<?> actor, String name) {
        return ActorClasses.fields(actor)
                .stream()
                .filter(field -> names(field).anyMatch(name::equals))
                .min(Comparator.comparing(field -> !field.getName().equals(name)));
    }

    /** The present name of a field, and then its former ones. */
    static Stream<String> names(Field field) {
        Formerly formerly = field.getAnnotation(Formerly.class);
        return Stream.concat(Stream.of(field.getName()), formerly == null ? Stream.of() : Stream.of(formerly.value()));
    }
}
