package io.kay.internal.processor.source;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/** Reads annotations as Spring and Bean Validation do: also those that are repeated, or are part of another. */
public final class Annotations {

    private Annotations() {}

    public static Stream<AnnotationMirror> on(Element annotated) {
        return annotated.getAnnotationMirrors().stream().flatMap(Annotations::repeated);
    }

    /** The annotations in a container of repeated ones, else the annotation itself. */
    public static Stream<AnnotationMirror> repeated(AnnotationMirror annotation) {
        List<AnnotationMirror> inside = annotation.getElementValues()
                .entrySet()
                .stream()
                .filter(entry -> entry.getKey().getSimpleName().contentEquals("value"))
                .flatMap(entry -> entry.getValue().getValue() instanceof List<?> values ? values.stream() : Stream.of())
                .map(value -> ((AnnotationValue) value).getValue())
                .filter(AnnotationMirror.class::isInstance)
                .map(AnnotationMirror.class::cast)
                .toList();
        return inside.isEmpty() ? Stream.of(annotation) : inside.stream();
    }

    /** Spring takes an annotation for all that it is annotated with, at any depth. */
    public static void composition(TypeElement annotation, Set<String> names) {
        if (names.add(annotation.getQualifiedName().toString())) {
            on(annotation)
                    .forEach(meta -> composition((TypeElement) meta.getAnnotationType().asElement(), names));
        }
    }
}
