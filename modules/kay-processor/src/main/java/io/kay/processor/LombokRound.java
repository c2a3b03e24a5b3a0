package io.kay.processor;

import java.util.Collection;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.source.Mirrors;

/**
 * Lombok adds its members in the first round of javac, before or after this processor, and then forces another round.
 * Only that one shows all of them. In Eclipse's compiler they are there from the start, and no round is forced.
 */
final class LombokRound {

    private boolean first = true;

    /** Whether all classes of the current round must wait for the next. Called once in each round. */
    boolean defers(Collection<TypeElement> types, Mirrors mirrors) {
        boolean defers = first && types.stream().anyMatch(mirrors::isPlain)
                && types.stream()
                        .anyMatch(type -> type.getClass().getName().startsWith("com.sun.tools.javac.")
                                && usesLombok(type));
        first = false;
        return defers;
    }

    private static boolean usesLombok(TypeElement type) {
        return Stream.<Element>concat(Stream.of(type), type.getEnclosedElements().stream())
                .flatMap(element -> element.getAnnotationMirrors().stream())
                .map(mark -> mark.getAnnotationType().toString())
                // These two also stand in sources that are compiled without Lombok's processor.
                .anyMatch(name -> name.startsWith("lombok.") && !name.matches("lombok.(Generated|NonNull)"));
    }
}
