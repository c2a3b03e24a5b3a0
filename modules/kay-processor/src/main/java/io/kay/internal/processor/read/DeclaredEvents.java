package io.kay.internal.processor.read;

import java.util.List;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import io.kay.internal.processor.source.Mirrors;

/** Reads {@code @Publishes}. */
public final class DeclaredEvents {

    private DeclaredEvents() {}

    /** One for each class that it names. That of a class which does not exist has no type. */
    public static List<AnnotationValue> values(AnnotationMirror publishes, Mirrors mirrors) {
        return mirrors.elements()
                .getElementValuesWithDefaults(publishes)
                .values()
                .stream()
                .flatMap(value -> (value.getValue() instanceof List<?> all ? all : List.of(value)).stream())
                .map(AnnotationValue.class::cast)
                .toList();
    }

    /** For a sealed interface all that it permits, at any depth; for any other type that type. */
    public static List<TypeMirror> standingFor(TypeMirror named, Mirrors mirrors) {
        TypeElement type = named.getKind() == TypeKind.DECLARED ? mirrors.element(named) : null;
        if (type == null || type.getKind() != ElementKind.INTERFACE || !type.getModifiers().contains(Modifier.SEALED)) {
            return List.of(named);
        }
        return type.getPermittedSubclasses()
                .stream()
                .flatMap(permitted -> standingFor(permitted, mirrors).stream())
                .toList();
    }
}
