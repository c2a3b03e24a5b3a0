package io.kay.internal.processor.model;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

import io.kay.internal.processor.source.EngineClasses;

/** Describes what a message consists of: {@code (from Id, speed double, names [text])}. */
public final class Schemas {

    /** A schema is a constant of a class file, which cannot be longer. */
    public static final int MAX_BYTES = 65_535;

    /** The records around the one that is described: a record may hold a list of itself. */
    private final Deque<Shape.Composite> around = new ArrayDeque<>();

    private final boolean declared;
    /** The characters that may still be written. It is limited only while a schema is measured. */
    private long room = Long.MAX_VALUE;

    private Schemas(boolean declared) {
        this.declared = declared;
    }

    /**
     * A message as journals and snapshots describe it. A birth with a key has more bytes than its components, and says
     * so. The births of the built-in actor types were released without that mark.
     */
    public static String of(MessageModel message) {
        boolean marked = message.declaration().isKeyed() && !EngineClasses.isBuiltIn(message.declaration().record());
        return of(message.shape()) + (marked ? " with a key" : "");
    }

    public static String of(Shape shape) {
        return new Schemas(false).describe(shape);
    }

    /** With former names, and the classes of records that contain themselves: {@code Node(children|kids [Node])}. */
    public static String declared(Shape shape) {
        return new Schemas(true).describe(shape);
    }

    /** The length of the declared schema. Measuring stops somewhere beyond {@link #MAX_BYTES}. */
    public static int bytes(Shape shape) {
        Schemas measuring = new Schemas(true);
        measuring.room = MAX_BYTES;
        return measuring.describe(shape).getBytes(StandardCharsets.UTF_8).length;
    }

    /** Tells the shapes of one type apart, which differ by their marks of null and by their converters. */
    public static String identity(Shape shape) {
        return shape.type() + of(shape) + Shapes.within(shape)
                .stream()
                .map(part -> part instanceof Shape.Composite value
                        && value.origin() instanceof Shape.Origin.Converted converted ? converted.toString() : "")
                .collect(Collectors.joining());
    }

    private String describe(Shape shape) {
        return switch (shape) {
            case Shape.Primitive primitive -> primitive.scalar().name().toLowerCase(java.util.Locale.ROOT);
            case Shape.Text _ -> "text";
            case Shape.Decimal _ -> "decimal";
            case Shape.Address _ -> "id";
            case Shape.Value value -> value.value().kind().toLowerCase(java.util.Locale.ROOT);
            case Shape.Enumeration enumeration -> "{" + String.join(", ", enumeration.constants()) + "}";
            case Shape.Sequence set when set.isSet() -> "Set<[" + describe(set.element()) + "]>";
            case Shape.Sequence sequence -> "[" + describe(sequence.element()) + "]";
            case Shape.Mapping mapping -> "[" + describe(mapping.key()) + ": " + describe(mapping.value()) + "]";
            case Shape.Option option -> describe(option.element()) + "?";
            case Shape.Growing growing -> growing.kind().name();
            case Shape.Composite value when value.origin() instanceof Shape.Origin.Converted converted ->
                converted.form() + "<" + describe(value.components().getFirst().shape()) + ">";
            case Shape.Composite value when value.origin() instanceof Shape.Origin.Packed packed ->
                describe(packed.content());
            case Shape.Composite address when address.isKeyAddress() ->
                describe(address.components().getFirst().shape());
            case Shape.Composite composite -> describe(composite);
        };
    }

    private String describe(Shape.Composite composite) {
        if (around.contains(composite) || room < 0) {
            return composite.simpleName();
        }
        long roomBefore = room;
        around.push(composite);
        String components = composite.components()
                .stream()
                .map(component -> names(component) + " " + describe(component.shape()))
                .collect(Collectors.joining(", ", "(", ")"));
        around.pop();
        room = roomBefore - components.length();
        return declared && composite.isRecursive() ? composite.simpleName() + components : components;
    }

    private String names(Shape.Component component) {
        return component.name() + component.formerly()
                .stream()
                .filter(former -> declared && SourceVersion.isIdentifier(former)) // no component had any other name
                .map(former -> "|" + former)
                .collect(Collectors.joining());
    }
}
