package io.kay.internal.processor.model;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.source.Nullness;

/**
 * A field of a plain class that is state, or that kay sets.
 *
 * @param type with the type arguments of its class filled in
 * @param mirror the same type, with its marks of null
 * @param arguments those of a list, set or map
 * @param isMutable whether a handler can change its value, or an element of its view, without telling kay
 * @param bit stands for it in the engine's {@code FieldUse}
 */
public record PlainField(VariableElement element, TypeName type, TypeMirror mirror, Kind kind, List<TypeName> arguments,
        boolean isMutable, long bit) {

    /** The annotations that an accessor takes over from its field. */
    public static final List<String> ANNOTATIONS =
            List.of("Backfill", "Formerly", "Hidden", "Index", "Key", "MaxLength", "OrderedIndex");

    /** How the field is loaded and stored. */
    public enum Kind {
        /** A primitive or an enum, which is no object of its own. */
        SCALAR,
        /** An id, a time or the like. It is stored whenever the handler can assign it. */
        SMALL,
        /** A decimal, a record or an {@code Optional}. It is stored only if it was replaced. */
        LARGE,
        /** Like a large value, but not read if the handler can only assign it. */
        TEXT,
        /** An object that can change. It is stored if it differs, by each handler that reads it. */
        MUTABLE,
        /** A {@code SeededRandom} that cannot be null. One object serves all instances, unless the class hands it out. */
        RANDOM,
        BYTES, LIST, SET, MAP, WORLD, ALARM, OWN_ID,
        /** The key or a companion. It is loaded and never stored. */
        GIVEN
    }

    public String name() {
        return element.getSimpleName().toString();
    }

    public boolean isView() {
        return kind == Kind.LIST || kind == Kind.SET || kind == Kind.MAP;
    }

    public boolean hasSetter() {
        return EnumSet.range(Kind.SCALAR, Kind.BYTES).contains(kind);
    }

    public boolean isStored() {
        return hasSetter() || isView();
    }

    public boolean changesInPlace() {
        return isView() || isMutable || kind == Kind.BYTES || kind == Kind.ALARM || raw(type).equals("io.kay.External");
    }

    /** Whether its value is an object that belongs to one instance. */
    public boolean holdsObject() {
        return kind != Kind.SCALAR && kind != Kind.WORLD && kind != Kind.RANDOM && !type.isPrimitive();
    }

    private TypeMirror lastArgument() {
        return ((DeclaredType) mirror).getTypeArguments().getLast();
    }

    /** Whether the elements of its view may be null. */
    public boolean takesNull() {
        return isView() && Nullness.isMarked(lastArgument());
    }

    /** Whether it is a map whose keys are stored as their texts, because no stored map has their type. */
    public boolean hasKeysAsTexts() {
        return kind == Kind.MAP && !raw(arguments.getFirst()).matches("java.lang.(String|Long|Integer)|io.kay.Id");
    }

    /** The type of its accessor; empty for a map with ids that do not say what they address. */
    public Optional<String> storedType() {
        if (!isView()) {
            return Optional.of(Nullness.withInnerMarks(mirror).toString());
        }
        TypeName first = arguments.getFirst();
        TypeName last = Nullness.withMarks(lastArgument());
        String ofId = first instanceof ParameterizedTypeName id ? id.typeArguments().getFirst().toString() : "?";
        if (kind == Kind.MAP) {
            return Optional.ofNullable(switch (raw(first)) {
                case "java.lang.Long", "java.lang.Integer" -> "io.kay.LongMap<";
                case "io.kay.Id" -> ofId.startsWith("?") ? null : "io.kay.IdMap<" + ofId + ", ";
                default -> "io.kay.TextMap<";
            }).map(start -> start + last + ">");
        }
        return Optional.of("io.kay." + switch (takesNull() ? "" : raw(first)) {
            case "java.lang.Integer" -> "IntList";
            case "java.lang.Long" -> "LongList";
            case "java.lang.Double" -> "DoubleList";
            case "java.lang.String" -> "TextList";
            case String id when id.equals("io.kay.Id") && !ofId.startsWith("?") -> "IdList<" + ofId + ">";
            default -> "RecordList<" + last + ">";
        });
    }

    public static String raw(TypeName type) {
        return (type instanceof ParameterizedTypeName generic ? generic.rawType() : type).toString();
    }
}
