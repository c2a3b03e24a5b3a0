package io.kay.internal.processor.write.plain;

import static io.kay.internal.processor.model.PlainModel.join;

import java.util.List;
import javax.lang.model.element.ExecutableElement;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.model.OnlineMigration;
import io.kay.internal.processor.model.PlainModel;

/** The message of a migration that runs beside the traffic; see the engine's {@code OnlineMigration}. */
record OnlineMigrationCode(ExecutableElement method, int number) {

    OnlineMigrationCode(OnlineMigration migration) {
        this(migration.method(), migration.number());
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
