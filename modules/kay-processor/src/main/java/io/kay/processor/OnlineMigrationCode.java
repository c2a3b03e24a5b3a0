package io.kay.processor;

import static io.kay.processor.PlainModel.join;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;

/** The message and the mark of a migration that runs beside the traffic; see the engine's {@code OnlineMigration}. */
record OnlineMigrationCode(ExecutableElement method, int number) {

    /** Those of an actor class, by their numbers. */
    static List<OnlineMigrationCode> all(Mirrors mirrors, TypeElement type) {
        return new Members(mirrors, type).all()
                .stream()
                .flatMap(method -> of(mirrors, method).stream())
                .sorted(Comparator.comparingInt(OnlineMigrationCode::number))
                .toList();
    }

    static List<ExecutableElement> methods(Mirrors mirrors, TypeElement type) {
        return all(mirrors, type).stream().map(OnlineMigrationCode::method).toList();
    }

    static Optional<OnlineMigrationCode> of(Mirrors mirrors, ExecutableElement method) {
        return mirrors.annotation(method, Names.MIGRATION)
                .filter(mark -> mirrors.value(mark, "online").getValue() instanceof Boolean online && online)
                .map(mark -> mirrors.value(mark, "value").getValue() instanceof Integer number
                        ? new OnlineMigrationCode(method, number)
                        : null);
    }

    RowLayout.Field mark() {
        return RowLayout.Field.hidden("migration" + number, RowLayout.FLAG);
    }

    private String record() {
        return PlainModel.record(method) + "Migration" + number;
    }

    String declaration(ClassName actor) {
        return "record " + record() + "() implements io.kay.Question<" + actor
                + ", java.lang.Boolean>, io.kay.internal.dispatch.plain.OnlineMigration.Call {}\n";
    }

    /** The parameters of its handler before the world. Only a handler with a handle can both answer and die. */
    String parameters() {
        return record() + " message, io.kay.Answer<java.lang.Boolean> answer, ";
    }

    /** The first statements of its handler. The answer counts only if the method returns. */
    String prologue() {
        return "\n    Definition$." + constant() + ".requireOwn(message);\n    world.answer(answer, true);";
    }

    private String constant() {
        return "MIGRATION$" + number;
    }

    /** The members of the generated definition. */
    static String definition(List<OnlineMigrationCode> all) {
        return all.isEmpty() ? ""
                : join(all, "", OnlineMigrationCode::field)
                        + """
                                @java.lang.Override default java.util.List<io.kay.internal.dispatch.plain.OnlineMigration> onlineMigrations() {
                                    return java.util.List.of(%s);
                                }
                                """
                                .formatted(join(all, ", ", OnlineMigrationCode::constant));
    }

    private String field() {
        return "io.kay.internal.dispatch.plain.OnlineMigration %s = new io.kay.internal.dispatch.plain.OnlineMigration(%s, \"%s\", new %s());\n"
                .formatted(constant(), number, method.getSimpleName(), record());
    }
}
