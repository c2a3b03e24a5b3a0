package io.kay.internal.processor.write.plain;

import static io.kay.internal.processor.model.PlainModel.join;

import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.GrowingKind;
import io.kay.internal.processor.model.PlainField;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.read.Constraints;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * The code by which the handlers of a plain class have their results and their state validated. It stands inside the
 * handler, so each way of a call passes it, and the engine undoes a violation as it undoes a refusal. A class without
 * such constraints gets none of it.
 *
 * <p>As in JPA, an instance is validated when it is born or changed, and not when it is read or dies. So one that was
 * stored before a constraint existed can still be read, mended and removed.
 */
final class ValidationCode {

    private final Mirrors mirrors;
    private final PlainModel actor;
    private final Constraints constraints;
    /** The classes, fields and getters with constraints. */
    private final List<Element> state;

    ValidationCode(Mirrors mirrors, PlainModel actor) {
        this.mirrors = mirrors;
        this.actor = actor;
        this.constraints = new Constraints(mirrors);
        this.state = Stream
                .of(mirrors.hierarchy(actor.type()).stream(), mirrors.variableFields(actor.type()).stream(),
                        methods().filter(Constraints::isProperty))
                .<Element>flatMap(each -> each)
                .filter(constraints::areOn)
                .toList();
    }

    /** With the overridden ones, whose constraints are inherited. */
    private Stream<ExecutableElement> methods() {
        return mirrors.hierarchy(actor.type())
                .stream()
                .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                .filter(method -> !method.getModifiers().contains(Modifier.STATIC));
    }

    private Stream<ExecutableElement> declarations(ExecutableElement call) {
        return methods().filter(other -> other.equals(call) || (other.getSimpleName().equals(call.getSimpleName())
                && mirrors.elements().overrides(call, other, actor.type())));
    }

    boolean checksState() {
        return !state.isEmpty();
    }

    /** The constraints of a getter are those of the state, so they do not keep anybody from reading. */
    private boolean checksResult(ExecutableElement method) {
        return actor.calls().contains(method) && !Constraints.isProperty(method)
                && !actor.result(method).equals(TypeName.VOID) && !mirrors.has(method, Names.ANSWERS_LATER)
                && declarations(method).flatMap(constraints::onResult).anyMatch(each -> !constraints.isOfJavax(each));
    }

    /** The members of the generated definition. */
    String definition() {
        List<Element> constrained = Stream.concat(state.stream(), actor.calls()
                .stream()
                .flatMap(this::declarations)
                .flatMap(method -> Stream.<Element>concat(Stream.of(method), method.getParameters().stream()))
                .filter(constraints::areOn)).distinct().toList();
        return constrained.isEmpty() ? ""
                : """
                        @java.lang.Override default java.util.List<java.lang.String> constraints() {
                            return java.util.List.of(%s);
                        }
                        @java.lang.Override default boolean validatesAfterCalls() { return %s; }
                        """.formatted(join(constrained, ", ", each -> '"' + describe(each) + '"'),
                        checksState() || actor.calls().stream().anyMatch(this::checksResult));
    }

    private String describe(Element constrained) {
        return "@"
                + constraints.on(constrained).findFirst().orElseThrow().getAnnotationType().asElement().getSimpleName()
                + " of " + Places.path(constrained);
    }

    /** The birth of a type without a {@code @Spawn} method. With a key, it is judged together with its first call. */
    String firstUse(String birth, String statements) {
        String start = "\n@io.kay.annotation.Spawn void firstUse$(" + birth + " birth";
        if (!checksState()) {
            return start + ") { born$(initial$); " + statements + "}\n";
        }
        return start + ", io.kay.World world) { born$(initial$); " + statements
                + (actor.members().key().isPresent() ? "newborn$ = self$();" : "changed$ = -1; validate$(world, true);")
                + " }\n";
    }

    /** The validator gets an object of its own, with all fields as they are stored. */
    String members(List<FieldCode> fields, String ownId) {
        return !checksState() ? ""
                : """

                        private long changed$;
                        /** The instance whose first use has just made it, and which nobody has validated yet. */
                        private long newborn$;

                        private long self$() { return #id().bits(); }

                        final #class changing$() {
                            changed$ = -1;
                            return this;
                        }

                        private void noteChanges$(Instance$ it, io.kay.internal.dispatch.plain.FieldUse use) {
                        #notes}

                        private void validate$(io.kay.World world, boolean keepsNewborn) {
                            if (newborn$ == self$() && (keepsNewborn || changed$ != 0)) changed$ = -1;
                            if (changed$ != 0) {
                                java.util.Set<java.lang.String> unchanged = new java.util.HashSet<>();
                        #unchanged        Instance$ it = template$.copy$();
                                try {
                                    loadAll$(it, world, io.kay.internal.dispatch.plain.FieldUse.ONLY_READS);
                                    io.kay.internal.dispatch.plain.CallChecks.requireValidState(world, #actor.class, it, unchanged);
                                } finally {
                                    scope$.end();
                                    it.row$ = null;
                                }
                            }
                            newborn$ = 0;
                        }
                        """
                        .replace("#id", ownId)
                        .replace("#class", Names.plain(actor.name()).simpleName())
                        .replace("#actor", actor.name().toString())
                        .replace("#notes", join(fields, "", FieldCode::noteIfChanged).indent(4))
                        .replace("#unchanged", join(actor.fields(), "", ValidationCode::noteIfUnchanged).indent(8));
    }

    /** JPA does not load a collection only to validate it either. An empty one costs nothing. */
    private static String noteIfUnchanged(PlainField field) {
        return !field.isView() ? ""
                : "if ((changed$ & %2$sL) == 0 && this.%1$s().size() > 0) unchanged.add(\"%1$s\");\n"
                        .formatted(field.name(), field.bit());
    }

    /**
     * What the accessor of a trait is called on. It passes by the fields, so it counts as a change if it is a setter,
     * or hands out a list or a map.
     */
    String receiverOf(ExecutableElement accessor) {
        boolean mayChange = !accessor.getParameters().isEmpty()
                || (mirrors.types().asElement(accessor.getReturnType()) instanceof TypeElement type
                        && GrowingKind.of(ClassName.get(type)).isPresent());
        return checksState() && mayChange ? "row$().changing$()." : "row$().";
    }

    String beforeCall(ExecutableElement method) {
        return checksState() ? "\n    changed$ = " + (mirrors.has(method, Names.SPAWN) ? "-1;" : "0;") : "";
    }

    /** It comes before the stores, which change what the views in a result show. */
    String afterReturn(ExecutableElement method) {
        return !checksResult(method) ? ""
                : "\n            io.kay.internal.dispatch.plain.CallChecks.requireValidResult(world, "
                        + PlainModel.record(method)
                        + ".class, it, result);";
    }

    String beforeStores() {
        return checksState() ? "\n        noteChanges$(it, use);" : "";
    }

    /** A first call that only answers may read the initial values, whatever the constraints say of them. */
    String afterStores(ExecutableElement method) {
        TypeName result = actor.result(method);
        return !checksState() ? ""
                : "\n        " + (result.equals(Names.FATE) ? "if (result != io.kay.Fate.DIE) " : "")
                        + "validate$(world, " + (result.equals(TypeName.VOID) || result.equals(Names.FATE)) + ");";
    }
}
