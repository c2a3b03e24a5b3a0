package io.kay.internal.processor.write.plain;

import static io.kay.internal.processor.model.PlainModel.annotations;
import static io.kay.internal.processor.model.PlainModel.join;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.OnlineMigration;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.read.KeyReader;
import io.kay.internal.processor.read.MaxLengths;
import io.kay.internal.processor.read.ParameterMarks;
import io.kay.internal.processor.read.PlainAccessors;
import io.kay.internal.processor.read.StateValues;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Nullness;

/** The caller's side of a plain class: a record for each public method, and the reference that makes these records. */
public record CallCode(Mirrors mirrors, PlainModel actor) {

    /** An annotation without effect on each component, by whose absence the loss of the others shows. */
    private static final String MARK = "@java.lang.SuppressWarnings(\"all\") ";

    /** Whether the compiler shows a generated class with just the components and annotations of its source. */
    public static boolean isAsWritten(TypeElement generated) {
        return generated.getRecordComponents().size() == ElementFilter.fieldsIn(generated.getEnclosedElements())
                .stream()
                .filter(field -> field.getAnnotation(SuppressWarnings.class) != null)
                .count();
    }

    String members() {
        return join(actor.calls(), "", this::record)
                + firstUse()
                        .map(name -> "%spublic record %s(%s) implements %s {}\n".formatted(formerly(name, List.of()),
                                name, String.join("", key()), birthType()))
                        .orElse("")
                + join(migrations(), "", migration -> migration.declaration(actor.name())) + reference() + definition();
    }

    private List<OnlineMigrationCode> migrations() {
        return OnlineMigration.all(mirrors, actor.type()).stream().map(OnlineMigrationCode::new).toList();
    }

    /** The name of the birth of a type without a {@code @Spawn} method. Types with records mostly call it {@code Open}. */
    Optional<String> firstUse() {
        if (actor.handlers().stream().anyMatch(this::isBirth)) {
            return Optional.empty();
        }
        return Optional.of(Stream
                .concat(actor.calls().stream().map(PlainModel::record),
                        mirrors.recordsIn(actor.type()).stream().map(record -> record.getSimpleName().toString()))
                .anyMatch("Open"::equals) ? "FirstUse$" : "Open");
    }

    boolean isBirth(ExecutableElement method) {
        return mirrors.has(method, Names.SPAWN);
    }

    /** A method without a result answers {@code true}, as commands with records do. */
    TypeName answer(ExecutableElement call) {
        return actor.result(call).equals(TypeName.VOID) ? TypeName.BOOLEAN : actor.result(call);
    }

    private Optional<TypeName> keyType() {
        return actor.members().key().map(key -> TypeName.get(actor.members().valueType(key)));
    }

    private List<String> key() {
        return actor.members()
                .key()
                .stream()
                .map(key -> MARK + "@io.kay.annotation.Key " + annotations(key, "Formerly") + keyType().orElseThrow()
                        + " "
                        + key.getSimpleName())
                .toList();
    }

    private String birthType() {
        return (keyType().isPresent() ? "io.kay.KeyedSpawning<" : "io.kay.Spawning<") + actor.name() + ">";
    }

    private String record(ExecutableElement call) {
        List<String> components = new ArrayList<>(isBirth(call) ? key() : List.of());
        for (int i = 0; i < call.getParameters().size(); i++) {
            VariableElement parameter = call.getParameters().get(i);
            TypeMirror type = actor.members().signature(call).getParameterTypes().get(i);
            components.add(
                    MARK + new ParameterMarks(mirrors, actor.type()).source(parameter)
                            + nullMark(call, parameter, type) + Nullness.withInnerMarks(type) + " "
                            + parameter.getSimpleName());
        }
        String name = PlainModel.record(call);
        TypeMirror result = actor.members().signature(call).getReturnType();
        TypeName answer = answer(call).isPrimitive() ? answer(call).box() : Nullness.withInnerMarks(result);
        return "%s%spublic record %s(%s) implements %s {}\n".formatted(
                annotations(call, "Essential", "FromBrowser", "MayBeStale")
                        + (answer.equals(Names.FATE) ? "" : nullMark(call, call, result)),
                formerly(name, mirrors.formerNames(call)), name, String.join(", ", components),
                isBirth(call) ? birthType() : "io.kay.Question<" + actor.name() + ", " + answer + ">");
    }

    private String nullMark(ExecutableElement call, Element declaration, TypeMirror type) {
        return type.getKind() != TypeKind.VOID && new PlainAccessors(mirrors, actor.type()).isOfNullable(call)
                ? "@io.kay.internal.row.form.MayBeNull "
                : Nullness.mark(declaration, type);
    }

    /** Each name that a method has had may have been stored under each name of its class. */
    private String formerly(String record, List<String> ofMethod) {
        List<String> names = new ArrayList<>();
        ofMethod.forEach(name -> names.add(name.contains(".") || name.isEmpty() ? name : Names.capitalized(name)));
        List<String> simple =
                Stream.concat(Stream.of(record), names.stream().filter(name -> !name.contains("."))).toList();
        mirrors.formerNames(actor.type()).forEach(type -> simple.forEach(name -> names.add(type + "." + name)));
        return names.isEmpty() ? ""
                : "@io.kay.annotation.Formerly({"
                        + join(names, ", ", name -> mirrors.elements().getConstantExpression(name))
                        + "}) ";
    }

    private String reference() {
        return """

                static final class Reference$ extends %1$s implements io.kay.internal.dispatch.plain.Reference, java.lang.Cloneable {
                    private io.kay.internal.dispatch.plain.Reference.Route route$;

                    private Reference$(%2$s) { super(%3$s); }

                    @java.lang.Override public java.lang.Object via$(io.kay.internal.dispatch.plain.Reference.Route route) {
                        try {
                            Reference$ copy = (Reference$) super.clone();
                            copy.route$ = route;
                            return copy;
                        } catch (java.lang.CloneNotSupportedException e) {
                            throw new java.lang.AssertionError(e);
                        }
                    }

                    @java.lang.Override public java.lang.String toString() { return "A reference to a %4$s"; }
                    @java.lang.Override public boolean equals(java.lang.Object other) {
                        return other instanceof Reference$ that && route$.equals(that.route$);
                    }
                    @java.lang.Override public int hashCode() { return route$.hashCode(); }

                %5$s}
                """
                .formatted(actor.name(), actor.parameters(actor.constructor()),
                        PlainModel.arguments(actor.constructor()), Names.display(actor.type()),
                        actor.members()
                                .all()
                                .stream()
                                .filter(actor.members()::canOverride)
                                .map(this::method)
                                .distinct()
                                .collect(Collectors.joining())
                                .indent(4));
    }

    private String method(ExecutableElement method) {
        String variables = method.getTypeParameters().isEmpty() ? ""
                : "<" + join(method.getTypeParameters(), ", ",
                        variable -> variable.getSimpleName() + " extends "
                                + (variable.getBounds().isEmpty() ? "java.lang.Object"
                                        : join(variable.getBounds(), " & ", bound -> TypeName.get(bound).toString())))
                        + "> ";
        String body = actor.calls().contains(method) ? send(method)
                : "throw io.kay.internal.dispatch.plain.Reference.noHandler(\"" + Names.display(actor.type()) + "."
                        + method.getSimpleName() + "\");";
        return "@java.lang.Override public %s%s %s(%s) {\n%s}\n".formatted(variables, actor.result(method),
                method.getSimpleName(), actor.parameters(method), body.indent(4));
    }

    private String send(ExecutableElement call) {
        StringBuilder code = new StringBuilder(new PlainAccessors(mirrors, actor.type()).guard(call));
        List<String> arguments = new ArrayList<>();
        keyType().filter(_ -> isBirth(call)).ifPresent(key -> arguments.add("(" + key.box() + ") route$.key()"));
        for (int i = 0; i < call.getParameters().size(); i++) {
            VariableElement parameter = call.getParameters().get(i);
            String name = "p" + i;
            arguments.add(name);
            new ParameterMarks(mirrors, actor.type()).bearer(parameter, "MaxLength")
                    .flatMap(bearer -> mirrors.annotation(bearer, Names.MAX_LENGTH))
                    .ifPresent(limit -> code.append("io.kay.internal.row.form.TextBounds.requireFit(%s, %s, \"%s\");\n"
                            .formatted(name, mirrors.value(limit, "value").getValue(), parameter.getSimpleName())));
        }
        TypeName result = actor.result(call);
        String blank = blank(result);
        String message = "new %s.%s(%s)".formatted(Names.plain(actor.name()).simpleName(), PlainModel.record(call),
                String.join(", ", arguments));
        boolean isVoid = result.equals(TypeName.VOID);
        if (hasBoundsInside(call)) {
            message = "io.kay.internal.row.form.TextBounds.checked(" + message + ")";
        } else if (!isBirth(call) || keyType().isEmpty()) {
            code.append(
                    "if (route$ instanceof io.kay.internal.dispatch.plain.CallWriter<?> writer && writer.write(%s)) return%s;\n"
                            .formatted(message, isVoid ? "" : " " + blank));
        }
        return code + (isVoid ? "" : "return (" + result.box() + ") ")
                + "route$.call(%s, %s);".formatted(message, blank);
    }

    /** What a method returns in place of an answer that comes later. */
    static String blank(TypeName result) {
        return result.equals(TypeName.BOOLEAN) ? "false" : result.isPrimitive() ? "(" + result + ") 0" : "null";
    }

    /** Whether a record or a class in an argument has a {@code @MaxLength}. Other calls do not pay for the search. */
    private boolean hasBoundsInside(ExecutableElement call) {
        return actor.members()
                .signature(call)
                .getParameterTypes()
                .stream()
                .anyMatch(type -> MaxLengths.areWithin(new StateValues(mirrors, actor.type()), type));
    }

    /** The definition implements this interface, so the start can check the class before the code that scans it runs. */
    private String definition() {
        return """

                interface Definition$ extends io.kay.internal.dispatch.plain.PlainDefinition%s {
                    java.util.List<java.lang.String> FIELDS$ = java.util.List.of(%s);

                    @java.lang.Override default java.lang.Class<Reference$> referenceClass() { return Reference$.class; }
                    @java.lang.Override default java.util.List<java.lang.String> fieldNames() { return FIELDS$; }
                    @java.lang.Override default java.lang.Object firstUse(java.lang.Object key) { return %s; }
                %s}
                """
                .formatted(migrations().isEmpty() ? "" : ", io.kay.internal.dispatch.plain.OnlineMigration.Declared",
                        join(actor.fields(), ", ", field -> '"' + field.name() + '"'),
                        firstUse().map(name -> "new " + name + "("
                                + keyType().map(key -> "(" + key.box() + ") key").orElse("") + ")").orElse("null"),
                        (withKey() + OnlineMigrationCode.definition(migrations())
                                + new ValidationCode(mirrors, actor).definition()).indent(4));
    }

    /** The lambda of a creation runs once, before the key is known. So its birth is copied with the key. */
    private String withKey() {
        if (actor.members().key().filter(key -> mirrors.has(key, KeyReader.GENERATED)).isEmpty()) {
            return "";
        }
        return """
                @java.lang.Override default java.lang.Object withKey(java.lang.Object birth, java.lang.Object key) {
                %s    return io.kay.internal.dispatch.plain.PlainDefinition.super.withKey(birth, key);
                }
                """.formatted(join(actor.calls().stream().filter(this::isBirth).toList(), "",
                birth -> "    if (birth instanceof %1$s it) return new %1$s((%2$s) key%3$s);\n".formatted(
                        PlainModel.record(birth), keyType().orElseThrow().box(),
                        join(birth.getParameters(), "", parameter -> ", it." + parameter.getSimpleName() + "()"))));
    }
}
