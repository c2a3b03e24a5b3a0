package io.kay.internal.processor.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** A migration that runs beside the traffic. Each row has a mark for it. */
public record OnlineMigration(ExecutableElement method, int number) {

    /** Those of an actor class, by their numbers. */
    public static List<OnlineMigration> all(Mirrors mirrors, TypeElement type) {
        return new Members(mirrors, type).all()
                .stream()
                .flatMap(method -> of(mirrors, method).stream())
                .sorted(Comparator.comparingInt(OnlineMigration::number))
                .toList();
    }

    public static List<ExecutableElement> methods(Mirrors mirrors, TypeElement type) {
        return all(mirrors, type).stream().map(OnlineMigration::method).toList();
    }

    public static Optional<OnlineMigration> of(Mirrors mirrors, ExecutableElement method) {
        return mirrors.annotation(method, Names.MIGRATION)
                .filter(mark -> mirrors.value(mark, "online").getValue() instanceof Boolean online && online)
                .map(mark -> mirrors.value(mark, "value").getValue() instanceof Integer number
                        ? new OnlineMigration(method, number)
                        : null);
    }

    public RowLayout.Field mark() {
        return RowLayout.Field.hidden("migration" + number, RowLayout.FLAG);
    }
}
