package io.kay.internal.processor.read;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Reads the methods of a plain class that have {@code @Migration}. */
public record Migrations(Mirrors mirrors, Members members) {

    /** The migrations of both kinds, in their order. */
    List<ExecutableElement> all() {
        return members.all()
                .stream()
                .filter(method -> mirrors.has(method, Names.MIGRATION))
                .sorted(Comparator.comparingInt(this::number))
                .toList();
    }

    public List<ExecutableElement> atStart() {
        return all().stream().filter(method -> !isOnline(method)).toList();
    }

    /** Zero if the annotation has no number, which javac reports. */
    public int number(ExecutableElement method) {
        return attribute(method, "value").orElse(0) instanceof Integer number ? number : 0;
    }

    boolean isOnline(ExecutableElement method) {
        return attribute(method, "online").equals(Optional.of(true));
    }

    private Optional<Object> attribute(ExecutableElement method, String name) {
        return mirrors.annotation(method, Names.MIGRATION)
                .stream()
                .flatMap(annotation -> annotation.getElementValues().entrySet().stream())
                .filter(entry -> entry.getKey().getSimpleName().contentEquals(name))
                .map(entry -> entry.getValue().getValue())
                .findFirst();
    }
}
