package io.kay.processor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

/** The code by which a start calls the migrations of a plain class. They are no handlers, so no message can reach them. */
record MigrationCode(Mirrors mirrors, PlainModel actor) {

    /** The migrations of both kinds, in their order. */
    List<ExecutableElement> all() {
        return actor.members()
                .all()
                .stream()
                .filter(method -> mirrors.has(method, Names.MIGRATION))
                .sorted(Comparator.comparingInt(this::number))
                .toList();
    }

    private List<ExecutableElement> atStart() {
        return all().stream().filter(method -> !isOnline(method)).toList();
    }

    /** Zero if the annotation has no number, which javac reports. */
    int number(ExecutableElement method) {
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

    /** Lets the dispatcher pass a call on to its flyweight, whose accessors then work on the row itself. */
    // @Override
    // public Object migrate(int number, Object[] former, World world) { return self.migrate$(number, former, world); }
    static void addTo(TypeSpec.Builder dispatcher, ActorModel actor) {
        if (actor.base().getEnclosedElements().stream().anyMatch(it -> it.getSimpleName().contentEquals("migrate$"))) {
            dispatcher.addSuperinterface(ClassName.get("io.kay.internal.dispatch.plain", "Migrating"))
                    .addMethod(MethodSpec.methodBuilder("migrate")
                            .addAnnotation(Override.class)
                            .addModifiers(Modifier.PUBLIC)
                            .returns(Object.class)
                            .addParameter(int.class, "number")
                            .addParameter(Object[].class, "former")
                            .addParameter(Names.WORLD, "world")
                            .addStatement("return self.migrate$$(number, former, world)")
                            .build());
        }
    }
}
