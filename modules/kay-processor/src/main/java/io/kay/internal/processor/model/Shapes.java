package io.kay.internal.processor.model;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** Walks the parts of a message or an answer. */
public final class Shapes {

    private Shapes() {}

    /** A shape and all that it contains, each once, in the order of declaration. */
    public static Set<Shape> within(Shape shape) {
        Set<Shape> found = new LinkedHashSet<>();
        add(shape, found);
        return found;
    }

    /** The first part that kay takes only on a JVM: a class, a converted value, or a collection other than a {@code List} or {@code Map}. */
    public static Optional<Shape> beyondPages(Shape shape) {
        return within(shape).stream().filter(part -> switch (part) {
            case Shape.Composite composite -> !composite.isRecord();
            case Shape.Sequence sequence -> sequence.isMutable() && !sequence.isArray();
            case Shape.Mapping mapping -> mapping.isMutable();
            default -> false;
        }).findFirst();
    }

    /** The error for such a part. */
    public static String notForPages(String path, Shape part) {
        return path + ": pages cannot have a " + part.type().toString().replaceAll("\\b(?:[a-z]\\w*\\.)+", "")
                + "; use a record, a List, an Instant, a LocalDate or a String";
    }

    private static void add(Shape shape, Set<Shape> found) {
        if (!found.add(shape)) {
            return;
        }
        switch (shape) {
            case Shape.Sequence sequence -> add(sequence.element(), found);
            case Shape.Growing growing -> growing.element().ifPresent(element -> add(element, found));
            case Shape.Option option -> add(option.element(), found);
            case Shape.Mapping mapping -> {
                add(mapping.key(), found);
                add(mapping.value(), found);
            }
            case Shape.Composite composite -> composite.components().forEach(each -> add(each.shape(), found));
            default -> {
                // has no parts
            }
        }
    }
}
