package io.kay.processor;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/** A migration that runs beside the traffic. Each row has a mark for it. */
record OnlineMigration(ExecutableElement method, int number) {

    /** Those of an actor class, by their numbers. */
    static List<OnlineMigration> all(Mirrors mirrors, TypeElement type) {
        return new Members(mirrors, type).all()
                .stream()
                .flatMap(method -> of(mirrors, method).stream())
                .sorted(Comparator.comparingInt(OnlineMigration::number))
                .toList();
    }

    static List<ExecutableElement> methods(Mirrors mirrors, TypeElement type) {
        return all(mirrors, type).stream().map(OnlineMigration::method).toList();
    }

    static Optional<OnlineMigration> of(Mirrors mirrors, ExecutableElement method) {
        return mirrors.annotation(method, Names.MIGRATION)
                .filter(mark -> mirrors.value(mark, "online").getValue() instanceof Boolean online && online)
                .map(mark -> mirrors.value(mark, "value").getValue() instanceof Integer number
                        ? new OnlineMigration(method, number)
                        : null);
    }

    RowLayout.Field mark() {
        return RowLayout.Field.hidden("migration" + number, RowLayout.FLAG);
    }
}
