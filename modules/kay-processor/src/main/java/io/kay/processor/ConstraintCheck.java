package io.kay.processor;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

/** Warns of the constraints of Bean Validation that kay does not check: all but those of a plain class's arguments. */
record ConstraintCheck(Mirrors mirrors, Findings findings) {

    private static final Pattern CONSTRAINT =
            Pattern.compile("(jakarta|javax)\\.validation\\.(Constraint|constraints\\..*)");
    private static final ClassName VALID = ClassName.get("jakarta.validation", "Valid");
    private static final ClassName TARGET =
            ClassName.get("jakarta.validation.constraintvalidation", "SupportedValidationTarget");

    private static final String OF_STATE = "kay does not validate state; move it to the parameter of the handler that"
            + " sets the value, or throw a RefusedException there";
    private static final String OF_RESULT =
            "kay does not validate results; check the value in the handler, and throw a RefusedException";
    private static final String OF_RECORD = "kay validates only the arguments of a plain class's public methods; use"
            + " such a method, or throw a RefusedException in the handler";

    /** Looks at a class, a field or a method of an actor type or its supertypes. */
    void checkMember(Element member, TypeElement actor) {
        if (!(member instanceof ExecutableElement method) || method.getParameters().isEmpty()) {
            // A final field stands for no state.
            if (member.getKind() != ElementKind.FIELD || !member.getModifiers().contains(Modifier.FINAL)) {
                constraints(member).forEach(constraint -> warn(member, actor, constraint, OF_STATE));
            }
            return;
        }
        Places places = new Places(mirrors);
        boolean isCall =
                places.hasFormOfCall(method) && (mirrors.isPlain(actor) || !mirrors.has(actor, Names.ACTOR_TYPE));
        // Spring does not validate what a class passes to its own helpers either.
        if (!isCall && !places.takesRecord(method) && !mirrors.has(method, MigrationCode.MIGRATION)
                && !method.getModifiers().contains(Modifier.ABSTRACT)) {
            return;
        }
        constraints(method).filter(constraint -> !isCall || !spansParameters(constraint, method))
                .forEach(constraint -> warn(method, actor, constraint, isCall ? OF_RESULT : OF_RECORD));
        for (Element parameter : method.getParameters()) {
            constraints(parameter).filter(constraint -> !isCall || name(constraint).startsWith("javax."))
                    .forEach(constraint -> warn(parameter, actor, constraint,
                            isCall ? "kay reads only jakarta.validation; import it from there" : OF_RECORD));
        }
    }

    /** Whether a constraint on a method is about its arguments together, by the rules of Bean Validation. */
    private boolean spansParameters(AnnotationMirror constraint, ExecutableElement method) {
        TypeElement type = mirrors.element(constraint.getAnnotationType());
        String chosen = mirrors.elements()
                .getElementValuesWithDefaults(constraint)
                .entrySet()
                .stream()
                .filter(entry -> entry.getKey().getSimpleName().contentEquals("validationAppliesTo"))
                .map(entry -> entry.getValue().getValue().toString())
                .findFirst()
                .orElse("");
        Stream<Element> validators = mirrors.annotation(type, VALID.peerClass("Constraint"))
                .stream()
                .flatMap(mark -> mark.getElementValues().values().stream())
                .flatMap(value -> value.getValue() instanceof List<?> all ? all.stream() : Stream.of(value))
                .flatMap(value -> ((AnnotationValue) value).getValue() instanceof DeclaredType validator
                        ? Stream.of(validator.asElement())
                        : Stream.of());
        return !chosen.endsWith("RETURN_VALUE") && (chosen.endsWith("PARAMETERS")
                || method.getReturnType().getKind() == TypeKind.VOID
                || type.getSimpleName().contentEquals("ParameterScriptAssert")
                || Stream.concat(Stream.of(type), validators)
                        .flatMap(each -> mirrors.annotation(each, TARGET).stream())
                        .anyMatch(target -> target.toString().contains("PARAMETERS")));
    }

    /**
     * Looks at a record or a class that an actor type stores. Its constraints hold if it cannot change, and comes in
     * through a parameter with {@code @Valid} rather than from the type's own code.
     */
    void checkStored(TypeElement value, List<Element> declarations, TypeElement actor, Element state) {
        if (declarations.stream().flatMap(this::constraints).findAny().isEmpty()
                || (mirrors.isRecord(value) && validated(actor).contains(value) && !isConstructed(value, actor))) {
            return;
        }
        for (Element declaration : declarations) {
            if (!(declaration instanceof ExecutableElement method) || method.getParameters().isEmpty()) {
                constraints(declaration).forEach(constraint -> findings.advise(declaration, state,
                        text(declaration, constraint, "kay does not validate what a handler of " + Names.display(actor)
                                + " makes or changes; take a record as a parameter with @Valid and store that, or"
                                + " throw a RefusedException in the handler")));
            }
        }
    }

    /** The classes whose constraints some call of an actor type is checked against. */
    private Set<TypeElement> validated(TypeElement actor) {
        Set<TypeElement> found = new HashSet<>();
        new Members(mirrors, actor).all()
                .stream()
                .filter(method -> mirrors.isPlain(actor) && new Places(mirrors).hasFormOfCall(method))
                .flatMap(method -> method.getParameters().stream())
                .forEach(parameter -> cascade(parameter.asType(), mirrors.has(parameter, VALID), found));
        return found;
    }

    private void cascade(TypeMirror type, boolean isMarked, Set<TypeElement> found) {
        boolean valid = isMarked
                || type.getAnnotationMirrors().stream().anyMatch(mark -> mirrors.is(mark.getAnnotationType(), VALID));
        if (type instanceof ArrayType array) {
            cascade(array.getComponentType(), valid, found);
        } else if (type.getKind() == TypeKind.DECLARED && ValueClasses.isForeign(mirrors.element(type))) {
            ((DeclaredType) type).getTypeArguments().forEach(argument -> cascade(argument, valid, found));
        } else if (type.getKind() == TypeKind.DECLARED && valid && found.add(mirrors.element(type))) {
            new ValueClasses(mirrors).fields(mirrors.element(type))
                    .forEach(field -> cascade(field.asType(), mirrors.has(field, VALID), found));
        }
    }

    /** Whether an actor type or the record itself calls the record's constructor. Names are not resolved yet. */
    private boolean isConstructed(TypeElement record, TypeElement actor) {
        Trees trees = mirrors.trees();
        Pattern name = Pattern.compile("(.*\\.)?" + Pattern.quote(record.getSimpleName().toString()) + "(<.*>)?");
        Set<String> constructed = new HashSet<>();
        TreeScanner<@Nullable Void, @Nullable Void> scanner = new TreeScanner<>() {
            @Override
            public @Nullable Void visitNewClass(NewClassTree call, @Nullable Void nothing) {
                constructed.add(call.getIdentifier().toString());
                return super.visitNewClass(call, null);
            }

            @Override
            public @Nullable Void visitMemberReference(MemberReferenceTree reference, @Nullable Void nothing) {
                if (reference.getMode() == MemberReferenceTree.ReferenceMode.NEW) {
                    constructed.add(reference.getQualifierExpression().toString());
                }
                return super.visitMemberReference(reference, null);
            }
        };
        Stream.concat(mirrors.hierarchy(actor).stream(), Stream.of(record))
                .flatMap(type -> type.getEnclosedElements().stream())
                .filter(member -> !(member instanceof TypeElement))
                .flatMap(member -> Stream.<Tree>ofNullable(trees == null ? null : trees.getTree(member)))
                .forEach(code -> scanner.scan(code, null));
        return constructed.stream().anyMatch(name.asMatchPredicate());
    }

    /**
     * Looks at the records that an actor type handles. Only a controller can validate them, by its own {@code @Valid}.
     */
    void checkMessages(TypeElement actor) {
        new Members(mirrors, actor).handlers()
                .stream()
                .flatMap(handler -> handler.getParameters().stream().limit(1))
                .filter(message -> message.asType().getKind() == TypeKind.DECLARED)
                .map(message -> mirrors.element(message.asType()))
                .flatMap(record -> Stream.<Element>concat(Stream.of(record),
                        new ValueClasses(mirrors).fields(record).stream()))
                .forEach(declaration -> constraints(declaration)
                        .forEach(constraint -> warn(declaration, actor, constraint, OF_RECORD)));
    }

    /** Those of a declaration and of its type, with its type arguments. */
    private Stream<AnnotationMirror> constraints(Element declaration) {
        return Stream
                .concat(declaration.getAnnotationMirrors().stream(), switch (declaration) {
                    case TypeElement _ -> Stream.<AnnotationMirror>of();
                    case ExecutableElement method -> inside(method.getReturnType());
                    default -> inside(declaration.asType());
                })
                .flatMap(BeanAnnotationCheck::repeated)
                .filter(annotation -> {
                    Set<String> names = new HashSet<>();
                    BeanAnnotationCheck.composition(mirrors.element(annotation.getAnnotationType()), names);
                    return names.stream().anyMatch(CONSTRAINT.asMatchPredicate());
                });
    }

    private static Stream<AnnotationMirror> inside(TypeMirror type) {
        return Stream.concat(type.getAnnotationMirrors().stream(), type instanceof DeclaredType generic
                ? generic.getTypeArguments().stream().flatMap(ConstraintCheck::inside)
                : Stream.of());
    }

    private String name(AnnotationMirror annotation) {
        return mirrors.element(annotation.getAnnotationType()).getQualifiedName().toString();
    }

    private void warn(Element declaration, TypeElement actor, AnnotationMirror constraint, String reason) {
        findings.advise(declaration, actor, text(declaration, constraint, reason));
    }

    private static String text(Element declaration, AnnotationMirror constraint, String reason) {
        return Places.path(declaration) + ": @" + constraint.getAnnotationType().asElement().getSimpleName()
                + " has no effect, because " + reason;
    }
}
