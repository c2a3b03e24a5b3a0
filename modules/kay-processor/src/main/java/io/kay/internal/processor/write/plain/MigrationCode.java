package io.kay.internal.processor.write.plain;

import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.read.Migrations;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Nullness;

/** The code by which a start calls the migrations of a plain class. They are no handlers, so no message can reach them. */
record MigrationCode(Mirrors mirrors, PlainModel actor) {

    private List<ExecutableElement> atStart() {
        return new Migrations(mirrors, actor.members()).atStart();
    }

    private int number(ExecutableElement method) {
        return new Migrations(mirrors, actor.members()).number(method);
    }

    /** Precedes the expression that calls the actor's constructor. */
    String unlessBlank() {
        return atStart().isEmpty() ? ""
                : "io.kay.internal.dispatch.plain.Migrating.WITHOUT_CONSTRUCTOR.isBound() ? io.kay.internal.dispatch.plain.Migrating.blank(Instance$.class) : ";
    }

    /** The members of the generated class. */
    String members() {
        return atStart().isEmpty() ? ""
                : PlainModel.join(atStart(), "", this::declarations) + """

                        final java.lang.Object migrate$(int number, java.lang.Object[] former, io.kay.World world) {
                            io.kay.internal.dispatch.plain.FieldUse use = switch (number) {
                        %s        default -> throw new java.lang.IllegalArgumentException("No migration " + number);
                            };
                            Instance$ it = template$.copy$();
                            try {
                                loadAll$(it, world, use);
                                java.lang.Object result = it.migrate$(number, former);
                                storeAll$(it, use);
                                return result;
                            } finally {
                                scope$.end();
                                it.row$ = null;
                            }
                        }
                        """.formatted(PlainModel.join(atStart(), "",
                        method -> "        case %1$s -> MIGRATION$%1$s;\n".formatted(number(method))));
    }

    private String declarations(ExecutableElement method) {
        List<String> components = new ArrayList<>();
        for (VariableElement parameter : method.getParameters()) {
            TypeMirror type = actor.members().signature(method).getParameterTypes().get(components.size());
            components.add("@java.lang.SuppressWarnings(\"all\") " // see CallCode.isAsWritten
                    + PlainModel.annotations(parameter, "Backfill", "Formerly", "Hidden")
                    + Nullness.mark(parameter, type)
                    + Nullness.withInnerMarks(type) + " " + parameter.getSimpleName());
        }
        return """

                record Former$%2$s$%1$s(%3$s) {}
                private static final io.kay.internal.dispatch.plain.FieldUse MIGRATION$%1$s =
                        SCAN$.use("%2$s", Definition$.FIELDS$).changing(MUTABLE$);
                """.formatted(number(method), method.getSimpleName(), String.join(", ", components));
    }

    /** The member of the actor's subclass, which can also call a protected method. */
    String ofInstance() {
        return atStart().isEmpty() ? "" : """
                java.lang.Object migrate$(int number, java.lang.Object[] former) {
                %s    return null;
                }
                """.formatted(PlainModel.join(atStart(), "", this::call).indent(4));
    }

    private String call(ExecutableElement method) {
        List<String> arguments = new ArrayList<>();
        for (TypeMirror type : actor.members().signature(method).getParameterTypes()) {
            arguments.add("(" + TypeName.get(type) + ") former[" + arguments.size() + "]");
        }
        return "if (number == %s) %sthis.%s(%s);\n".formatted(number(method),
                actor.result(method).equals(TypeName.VOID) ? "" : "return ", method.getSimpleName(),
                String.join(", ", arguments));
    }
}
