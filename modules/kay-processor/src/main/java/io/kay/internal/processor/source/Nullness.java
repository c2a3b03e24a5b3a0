package io.kay.internal.processor.source;

import java.util.Set;
import javax.lang.model.AnnotatedConstruct;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

/** Reads {@code @Nullable} of any package, on a declaration or on a type, and carries it into generated sources. */
public final class Nullness {

    private static final ClassName MAY_BE_NULL = ClassName.get("io.kay.internal.row.form", "MayBeNull");
    private static final Set<String> NAMES = Set.of("Nullable", "CheckForNull", MAY_BE_NULL.simpleName());

    private Nullness() {}

    public static boolean isOn(AnnotatedConstruct construct) {
        return construct.getAnnotationMirrors()
                .stream()
                .anyMatch(mark -> NAMES.contains(mark.getAnnotationType().asElement().getSimpleName().toString()));
    }

    /** In {@code @Nullable byte[]}, Java puts the mark on the bytes, but it can only mean the array. */
    public static boolean isMarked(TypeMirror type) {
        return !type.getKind().isPrimitive() && (isOn(type) || (type instanceof ArrayType array
                && array.getComponentType().getKind().isPrimitive() && isOn(array.getComponentType())));
    }

    /** Whether a field, a parameter, a component or the result of a method is marked. */
    public static boolean isMarked(Element declaration, TypeMirror type) {
        TypeMirror declared =
                declaration instanceof ExecutableElement method ? method.getReturnType() : declaration.asType();
        return !type.getKind().isPrimitive() && type.getKind() != TypeKind.VOID && (isOn(declaration)
                || isMarked(type) || isMarked(declared)
                || (declaration instanceof RecordComponentElement component && isOnMembers(component)));
    }

    /** An annotation that does not target components goes only to the field and the accessor. */
    private static boolean isOnMembers(RecordComponentElement component) {
        return isOn(component.getAccessor())
                || ElementFilter.fieldsIn(Members.declaring(component).getEnclosedElements())
                        .stream()
                        .anyMatch(field -> field.getSimpleName().equals(component.getSimpleName()) && isOn(field));
    }

    /** The annotation for what is generated of a declaration, with a blank behind it; empty if that is not marked. */
    public static String mark(Element declaration, TypeMirror type) {
        return isMarked(declaration, type) ? "@" + MAY_BE_NULL + " " : "";
    }

    /** A type with the marks of its elements and type arguments. */
    public static TypeName withInnerMarks(TypeMirror type) {
        TypeName name = TypeName.get(type).withoutAnnotations();
        if (type instanceof ArrayType array) {
            return ArrayTypeName.of(withMarks(array.getComponentType()));
        }
        return type instanceof DeclaredType declared && name instanceof ParameterizedTypeName generic
                && !declared.getTypeArguments().isEmpty()
                        ? ParameterizedTypeName.get(generic.rawType(),
                                declared.getTypeArguments().stream().map(Nullness::withMarks).toArray(TypeName[]::new))
                        : name;
    }

    // java.lang.@io.kay.internal.row.form.MayBeNull String
    public static TypeName withMarks(TypeMirror type) {
        return isMarked(type) ? withInnerMarks(type).annotated(AnnotationSpec.builder(MAY_BE_NULL).build())
                : withInnerMarks(type);
    }
}
