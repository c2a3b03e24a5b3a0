package io.kay.internal.processor.check;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

import org.jspecify.annotations.Nullable;

/** Reads {@code @SuppressWarnings("kay:name")} in the sources. It waives one check, and {@code "kay"} waives all. */
public final class Waivers {

    static final String ALL = "kay";

    private Waivers() {}

    /** The word by which a waiver names one check. */
    static String word(String check) {
        return ALL + ":" + check;
    }

    /** The annotation that waives one check. */
    static String annotation(String check) {
        return "@SuppressWarnings(\"" + word(check) + "\")";
    }

    /** Whether the source of a member has a waiver. That of a method covers its parameters and its body. */
    static boolean isWaived(@Nullable Element element, String check) {
        return withEnclosing(element).anyMatch(each -> !(each instanceof TypeElement) && isMarked(each, check));
    }

    /** Whether a declaration, or one around it, wants no advice. */
    static boolean isSilenced(@Nullable Element element, String check) {
        return withEnclosing(element).anyMatch(each -> isMarked(each, check));
    }

    static Stream<Element> withEnclosing(@Nullable Element element) {
        return element == null ? Stream.of()
                : Stream.concat(Stream.of(element), withEnclosing(element.getEnclosingElement()));
    }

    private static boolean isMarked(Element element, String check) {
        List<String> words = words(element);
        return words.contains(ALL) || words.contains(word(check));
    }

    /** The words for kay in the annotation of this very element. */
    static List<String> words(Element element) {
        if (element instanceof RecordComponentElement component) { // Java passes the annotation on to the field
            return classOf(component).getEnclosedElements()
                    .stream()
                    .filter(field -> field.getKind().isField()
                            && field.getSimpleName().equals(component.getSimpleName()))
                    .flatMap(field -> words(field).stream())
                    .toList();
        }
        SuppressWarnings mark = element.getAnnotation(SuppressWarnings.class);
        return mark == null ? List.of()
                : Stream.of(mark.value()).filter(word -> word.equals(ALL) || word.startsWith(word(""))).toList();
    }

    public static TypeElement classOf(Element element) {
        return element instanceof TypeElement type ? type
                : classOf(Objects.requireNonNull(element.getEnclosingElement()));
    }
}
