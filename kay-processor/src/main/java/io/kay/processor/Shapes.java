package io.kay.processor;

import java.util.LinkedHashSet;
import java.util.Set;

/** Walks the parts of a message or an answer. */
final class Shapes {

    private Shapes() {}

    /** A shape and all that it contains, each once, in the order of declaration. */
    static Set<Shape> within(Shape shape) {
        Set<Shape> found = new LinkedHashSet<>();
        add(shape, found);
        return found;
    }

    private static void add(Shape shape, Set<Shape> found) {
        if (!found.add(shape)) {
            return;
        }
        switch (shape) {
            case Shape.Sequence sequence -> add(sequence.element(), found);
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
