package io.kay.processor;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

import org.jspecify.annotations.Nullable;

/** Reads {@code @SuppressWarnings("kay")} in the sources. */
final class Waivers {

    private Waivers() {}

    /** Whether the source of a member has a waiver. That of a method covers its parameters and its body. */
    static boolean isWaived(@Nullable Element element) {
        return withEnclosing(element).anyMatch(each -> !(each instanceof TypeElement) && isMarked(each));
    }

    /** Whether a declaration, or one around it, wants no advice. */
    static boolean isSilenced(@Nullable Element element) {
        return withEnclosing(element).anyMatch(Waivers::isMarked);
    }

    static Stream<Element> withEnclosing(@Nullable Element element) {
        return element == null ? Stream.of()
                : Stream.concat(Stream.of(element), withEnclosing(element.getEnclosingElement()));
    }

    private static boolean isMarked(Element element) {
        if (element instanceof RecordComponentElement component) { // Java passes the annotation on to the field
            return classOf(component).getEnclosedElements()
                    .stream()
                    .anyMatch(field -> field.getKind().isField()
                            && field.getSimpleName().equals(component.getSimpleName()) && isMarked(field));
        }
        SuppressWarnings mark = element.getAnnotation(SuppressWarnings.class);
        return mark != null && Arrays.asList(mark.value()).contains("kay");
    }

    static TypeElement classOf(Element element) {
        return element instanceof TypeElement type ? type
                : classOf(Objects.requireNonNull(element.getEnclosingElement()));
    }
}
