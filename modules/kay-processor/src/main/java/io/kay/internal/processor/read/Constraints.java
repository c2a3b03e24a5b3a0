package io.kay.internal.processor.read;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.Annotations;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Reads the annotations of Bean Validation by its rules. {@code @Valid} counts as a constraint. */
public record Constraints(Mirrors mirrors) {

    private static final Pattern CONSTRAINT =
            Pattern.compile("(jakarta|javax)\\.validation\\.(Constraint|Valid|constraints\\..*)");
    private static final ClassName DEFINITION = ClassName.get("jakarta.validation", "Constraint");
    private static final ClassName TARGET =
            ClassName.get("jakarta.validation.constraintvalidation", "SupportedValidationTarget");

    /** Those of a declaration and of its type, with its type arguments. */
    public Stream<AnnotationMirror> on(Element declaration) {
        return Stream
                .concat(declaration.getAnnotationMirrors().stream(),
                        declaration instanceof TypeElement ? Stream.of() : inside(typeOf(declaration)))
                .flatMap(Annotations::repeated)
                .filter(annotation -> composition(annotation).anyMatch(CONSTRAINT.asMatchPredicate()));
    }

    /** Whether a declaration has one that a validator reads. */
    public boolean areOn(Element declaration) {
        return !on(declaration).allMatch(this::isOfJavax);
    }

    /** Those of a method that are about its result, and not about its arguments together. */
    public Stream<AnnotationMirror> onResult(ExecutableElement method) {
        return on(method).filter(constraint -> !spansParameters(constraint, method));
    }

    /** Whether Bean Validation takes a method for a property, and so calls it when it validates an object. */
    public static boolean isProperty(ExecutableElement method) {
        TypeKind result = method.getReturnType().getKind();
        return method.getParameters().isEmpty() && result != TypeKind.VOID && method.getSimpleName()
                .toString()
                .matches(result == TypeKind.BOOLEAN ? "(get|is|has).*" : "get.*");
    }

    public boolean isOfJavax(AnnotationMirror constraint) {
        return composition(constraint).anyMatch(name -> name.startsWith("javax.validation."));
    }

    public static boolean isValid(AnnotationMirror annotation) {
        return annotation.getAnnotationType().toString().matches("(jakarta|javax)\\.validation\\.Valid");
    }

    /** Adds the user's classes that {@code @Valid} leads to from a declaration, at any depth. */
    public void cascade(Element declaration, boolean isMarked, Set<TypeElement> found) {
        cascade(typeOf(declaration), isMarked || leadsOn(declaration, null), found);
    }

    /**
     * Whether {@code @Valid} stands on a declaration, or on the getter of a field.
     *
     * @param heir the class that may have the getter; null for that of the field
     */
    public boolean leadsOn(Element declaration, @Nullable TypeElement heir) {
        return declaration.getAnnotationMirrors().stream().anyMatch(Constraints::isValid)
                || (declaration.getKind().isField() && getters(heir != null ? heir : Members.declaring(declaration))
                        .filter(getter -> getter.getSimpleName()
                                .contentEquals("get" + Names.capitalized(declaration.getSimpleName().toString())))
                        .flatMap(this::on)
                        .anyMatch(Constraints::isValid));
    }

    /** The {@linkplain #isProperty properties} of a class and its supertypes. */
    public Stream<ExecutableElement> getters(TypeElement type) {
        return mirrors.hierarchy(type)
                .stream()
                .flatMap(each -> ElementFilter.methodsIn(each.getEnclosedElements()).stream())
                .filter(Constraints::isProperty);
    }

    private void cascade(TypeMirror type, boolean isMarked, Set<TypeElement> found) {
        boolean valid = isMarked || type.getAnnotationMirrors().stream().anyMatch(Constraints::isValid);
        if (valid && type.getKind() == TypeKind.DECLARED && !ValueClasses.isForeign(mirrors.element(type))
                && found.add(mirrors.element(type))) {
            new ValueClasses(mirrors).fields(mirrors.element(type)).forEach(field -> cascade(field, false, found));
        }
        parts(type).forEach(part -> cascade(part, valid, found));
    }

    private static TypeMirror typeOf(Element declaration) {
        return declaration instanceof ExecutableElement method ? method.getReturnType() : declaration.asType();
    }

    private static Stream<AnnotationMirror> inside(TypeMirror type) {
        return Stream.concat(type.getAnnotationMirrors().stream(), parts(type).flatMap(Constraints::inside));
    }

    /** The type arguments of a type, or its elements. */
    public static Stream<? extends TypeMirror> parts(TypeMirror type) {
        return switch (type.getKind()) {
            case DECLARED -> ((DeclaredType) type).getTypeArguments().stream();
            case ARRAY -> Stream.of(((ArrayType) type).getComponentType());
            case WILDCARD -> Stream.ofNullable(((WildcardType) type).getExtendsBound());
            default -> Stream.of();
        };
    }

    private Stream<String> composition(AnnotationMirror annotation) {
        Set<String> names = new HashSet<>();
        Annotations.composition(mirrors.element(annotation.getAnnotationType()), names);
        return names.stream();
    }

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
        Stream<Element> validators = mirrors.annotation(type, DEFINITION)
                .stream()
                .flatMap(mark -> mark.getElementValues().values().stream())
                .flatMap(value -> value.getValue() instanceof List<?> all ? all.stream() : Stream.of(value))
                .flatMap(value -> ((AnnotationValue) value).getValue() instanceof DeclaredType validator
                        ? Stream.of(validator.asElement())
                        : Stream.of());
        return !method.getParameters().isEmpty() && !chosen.endsWith("RETURN_VALUE") && (chosen.endsWith("PARAMETERS")
                || method.getReturnType().getKind() == TypeKind.VOID
                || type.getSimpleName().contentEquals("ParameterScriptAssert")
                || Stream.concat(Stream.of(type), validators)
                        .flatMap(each -> mirrors.annotation(each, TARGET).stream())
                        .anyMatch(target -> target.toString().contains("PARAMETERS")));
    }
}
