package io.kay.internal.message.schema;

import java.util.List;
import java.util.Locale;

import io.kay.internal.row.FieldKind;

/** The type of a message, an answer or a part of one, as far as its bytes depend on it. {@link SchemaParser} makes it. */
public sealed interface Schema {

    /** What an error calls the type. */
    default String show() {
        return switch (this) {
            case Fixed fixed -> fixed.kind().name().toLowerCase(Locale.ROOT);
            case Text _ -> "text";
            case Decimal _ -> "decimal";
            case Enumeration _ -> "an enum";
            case Sequence _ -> "a list";
            case Mapping _ -> "a map";
            case Option _ -> "an Optional";
            case Named named -> named.name().replace("$", "");
            case Composite _,Recursion _ -> "a record";
        };
    }

    /** Whether values take no bytes. As elements of a list they take one. */
    default boolean isEmpty() {
        if (this instanceof Named named) {
            return named.stored().isEmpty();
        }
        return this instanceof Composite composite
                && composite.components().stream().allMatch(component -> component.schema().isEmpty());
    }

    /** A value of constant size, whose default is all zeros. */
    record Fixed(FieldKind kind) implements Schema {

        public int bytes() {
            return kind.size();
        }
    }

    /** An int with twice the length, plus one if chars take two bytes; then the chars. */
    record Text() implements Schema {}

    /** The scale as a short, then the unscaled value as a list of at least one byte. */
    record Decimal() implements Schema {}

    /** The ordinal as a short. */
    record Enumeration(List<String> constants) implements Schema {}

    /** An int with the size, then the elements. */
    record Sequence(Schema element) implements Schema {}

    /** An int with the size, then each key and its value. */
    record Mapping(Schema key, Schema value) implements Schema {}

    /** A boolean, then the element if it is true. */
    record Option(Schema element) implements Schema {}

    /** A set, or a class with a form: it has the bytes of another type, and a name that tells it from that type. */
    record Named(String name, Schema stored) implements Schema {}

    /** A component of a record, and the names that it had before. */
    record Component(String name, List<String> formerly, Schema schema) {}

    /** The components one after the other. The name is that of the class, or empty if the text does not tell. */
    record Composite(String name, List<Component> components) implements Schema {}

    /** A record inside itself: one of those that enclose it. Equal only to itself, as it closes a cycle. */
    final class Recursion implements Schema {

        public final String name;
        public final List<Composite> enclosing;

        Recursion(String name, List<Composite> enclosing) {
            this.name = name;
            this.enclosing = enclosing;
        }

        /** The record that it stands for, in a schema that has the names of classes. */
        public Composite record() {
            return enclosing.reversed().stream().filter(outer -> outer.name().equals(name)).findFirst().orElseThrow();
        }
    }
}
