package io.kay.internal.processor.model;

/** Finds collections and other mutable objects in a shape, at any depth. */
public final class Sequences {

    private Sequences() {}

    /** Whether a value that was read can be changed. The lists and maps of records are unmodifiable. */
    public static boolean arrayIn(Shape shape) {
        return Shapes.within(shape).stream().anyMatch(part -> switch (part) {
            case Shape.Sequence sequence -> sequence.isMutable();
            case Shape.Mapping mapping -> mapping.isMutable();
            case Shape.Composite composite -> composite.isMutable();
            default -> false;
        });
    }

    /** Whether a value that the user has made may change. */
    public static boolean anyIn(Shape shape) {
        return arrayIn(shape) || Shapes.within(shape)
                .stream()
                .anyMatch(part -> part instanceof Shape.Sequence || part instanceof Shape.Mapping);
    }
}
