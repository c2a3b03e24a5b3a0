package io.kay.internal.processor.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.source.Names;

/** The parts of a value, as bytes. */
public sealed interface Shape {

    /** The result of {@link #fixedSize()} if values differ in size. */
    int VARIABLE = -1;

    /** The type as the user wrote it. */
    TypeName type();

    /** Bytes of each value, or {@link #VARIABLE}. */
    int fixedSize();

    /** Whether the size is the same for all values. */
    default boolean isFixed() {
        return fixedSize() != VARIABLE;
    }

    /** The fewest bytes that a value takes. */
    default int leastSize() {
        return isFixed() ? fixedSize() : Integer.BYTES; // the length of a text, the number of elements
    }

    /** Whether a value could be null although it must not. */
    default boolean isReference() {
        return !type().isPrimitive();
    }

    /**
     * Whether values can be the keys of a map. Two of them are equal if their bytes are, in Java and in pages, and
     * reading them runs no code of the user: the check of a map reads its keys.
     */
    default boolean isKey() {
        return switch (this) {
            case Primitive primitive -> primitive.scalar().isExact();
            case Text _,Address _,Value _,Enumeration _ -> true;
            case Composite composite -> composite.origin() instanceof Origin.Converted && !composite.isMutable();
            case Decimal _,Sequence _,Mapping _,Option _,Growing _ -> false;
        };
    }

    /** Whether a value can be the key of an instance. */
    default boolean isKeyOfInstance() {
        return switch (this) {
            case Primitive primitive -> primitive.scalar() == Scalar.LONG || primitive.scalar() == Scalar.INT;
            case Value value -> value.value().kind().equals("UUID");
            case Text _,Enumeration _ -> true;
            case Composite composite -> composite.isRecord() && !composite.components().isEmpty()
                    && composite.components().stream().allMatch(component -> component.shape().isKeyOfInstance());
            case Address _,Decimal _,Sequence _,Mapping _,Option _,Growing _ -> false;
        };
    }

    /** The shape of a value that is there. */
    default Shape present() {
        return this instanceof Option option ? option.element() : this;
    }

    /** A primitive or its box. */
    record Primitive(TypeName type, Scalar scalar) implements Shape {
        @Override
        public int fixedSize() {
            return scalar.size();
        }
    }

    /** A {@code String}. */
    record Text(TypeName type) implements Shape {
        @Override
        public int fixedSize() {
            return VARIABLE;
        }
    }

    /** A {@code BigDecimal}: its scale as a short, then its unscaled value like an array of bytes, at least one. */
    record Decimal(TypeName type) implements Shape {
        @Override
        public int fixedSize() {
            return VARIABLE;
        }

        @Override
        public int leastSize() {
            return Short.BYTES + Integer.BYTES + 1;
        }
    }

    /** An {@code Id}. */
    record Address(TypeName type) implements Shape {
        @Override
        public int fixedSize() {
            return Long.BYTES;
        }
    }

    /** A value of a class of the JDK, as the numbers it consists of. */
    record Value(TypeName type, JdkValue value) implements Shape {
        @Override
        public int fixedSize() {
            return value.size();
        }
    }

    /** An enum constant, as its ordinal. */
    record Enumeration(ClassName type, List<String> constants) implements Shape {
        @Override
        public int fixedSize() {
            return Short.BYTES;
        }
    }

    /**
     * An array, list or set: values of one shape, one after the other.
     *
     * @param isMutable whether the one that is read can be changed
     */
    record Sequence(TypeName type, Shape element, boolean isArray, boolean isMutable) implements Shape {
        Sequence(TypeName type, Shape element, boolean isArray) {
            this(type, element, isArray, isArray);
        }

        public boolean isSet() {
            return type instanceof ParameterizedTypeName generic && generic.rawType().simpleName().endsWith("Set");
        }

        @Override
        public int fixedSize() {
            return VARIABLE;
        }

        /**
         * Whether elements are records without components. Each takes a byte nevertheless: the bytes that are there
         * limit the number of elements that another process can claim.
         */
        public boolean isPadded() {
            return element.fixedSize() == 0;
        }

        /** What the elements are if all of them can be copied at once: an array of primitives, except for booleans. */
        public Optional<Scalar> bulk() {
            return isArray && element instanceof Primitive(TypeName each, Scalar scalar) && each.isPrimitive()
                    && scalar != Scalar.BOOLEAN ? Optional.of(scalar) : Optional.empty();
        }

        /** The fewest bytes that an element takes, at least one. */
        public int leastElementSize() {
            return isPadded() ? 1 : element.leastSize();
        }
    }

    /** A {@code Map}: each key with its value behind it, in the order of the map. */
    record Mapping(TypeName type, Shape key, Shape value, boolean isMutable) implements Shape {
        @Override
        public int fixedSize() {
            return VARIABLE;
        }

        /** The fewest bytes that a key and its value take. */
        public int leastEntrySize() {
            return key.leastSize() + value.leastSize();
        }
    }

    /** An {@code Optional}, or a reference that may be null: whether there is a value, as a boolean, then that value. */
    record Option(TypeName type, Shape element) implements Shape {
        /** Whether null stands for no value. */
        public boolean isNullable() {
            return type.equals(element.type());
        }

        @Override
        public boolean isReference() {
            return !isNullable();
        }

        @Override
        public int fixedSize() {
            return VARIABLE;
        }

        @Override
        public int leastSize() {
            return Scalar.BOOLEAN.size();
        }
    }

    /**
     * State that lies outside the row.
     *
     * @param element its elements or values, unless the kind says what they are
     * @param key the keys of a map, if they are stored as their texts
     */
    record Growing(TypeName type, GrowingKind kind, Optional<Shape> element, Optional<Shape> key) implements Shape {
        public Growing(TypeName type, GrowingKind kind, Optional<Shape> element) {
            this(type, kind, element, Optional.empty());
        }

        @Override
        public int fixedSize() {
            return kind.rowBytes();
        }
    }

    /** One component of a record and the names it had before; {@code maxLength} is 0 where none is declared. */
    record Component(String name, List<String> formerly, Shape shape, int maxLength) {}

    /** How the value of a {@link Composite} is made of its components. */
    sealed interface Origin {

        /** By the constructor of a record or a {@code KeyAddress}. */
        record Constructed() implements Origin {}

        /** By setting the fields of an ordinary class. */
        record Filled() implements Origin {}

        /** By a converter, from the only component. Layouts and schemas store the name of the form. */
        record Converted(ClassName converter, String form, boolean isMutable) implements Origin {}

        /**
         * In state, from the only component: the bytes that a message would have for the content.
         *
         * @param levelsAround how many levels of a value that contains itself lie outside these bytes
         */
        record Packed(Shape content, int levelsAround) implements Origin {}
    }

    /**
     * A record, or another value that is made of parts. Its components are added after its construction, because a record may hold a list of itself.
     */
    final class Composite implements Shape {

        private final TypeName type;
        private final String simpleName;
        private final List<Component> components = new ArrayList<>();

        private final Origin origin;

        public Composite(TypeName type, String simpleName) {
            this(type, simpleName, new Origin.Constructed());
        }

        public Composite(TypeName type, String simpleName, Origin origin) {
            this.type = type;
            this.simpleName = simpleName;
            this.origin = origin;
        }

        public Origin origin() {
            return origin;
        }

        public boolean isRecord() {
            return origin instanceof Origin.Constructed;
        }

        /** Whether it is stored as its only component, which has no name of its own. */
        public boolean isStoredAsPart() {
            return isKeyAddress() || origin instanceof Origin.Converted || origin instanceof Origin.Packed;
        }

        /** Whether it is the engine's {@code Pair}, a form in two parts. */
        public boolean isPair() {
            return type instanceof ParameterizedTypeName generic
                    && generic.rawType().canonicalName().equals("io.kay.internal.row.form.Pair");
        }

        /** Whether the object itself may change, whatever its components are. */
        public boolean isMutable() {
            return origin instanceof Origin.Converted converted ? converted.isMutable() : !isRecord();
        }

        @Override
        public TypeName type() {
            return type;
        }

        /** The type of a record that is not generic. */
        public ClassName className() {
            return (ClassName) type;
        }

        /** Whether it is a {@code KeyAddress}. Its one component is the key, and it is stored exactly as that. */
        public boolean isKeyAddress() {
            return type instanceof ParameterizedTypeName generic && generic.rawType().equals(Names.KEY_ADDRESS);
        }

        /** The class name without package and outer classes. */
        public String simpleName() {
            return simpleName;
        }

        /** The name of a component in errors: {@code Position.x}. */
        public String path(Component component) {
            return simpleName + "." + component.name();
        }

        public List<Component> components() {
            return components;
        }

        @Override
        public int fixedSize() {
            int size = 0;
            for (Component component : components) {
                if (!component.shape().isFixed()) {
                    return VARIABLE;
                }
                size += component.shape().fixedSize();
            }
            return size;
        }

        @Override
        public int leastSize() {
            return components.stream().mapToInt(component -> component.shape().leastSize()).sum();
        }

        /** Whether a record can contain others of its type, for which something that may be empty lies between. */
        public boolean isRecursive() {
            Set<Composite> seen = new HashSet<>();
            return components.stream().anyMatch(component -> isWithin(component.shape(), seen));
        }

        private boolean isWithin(Shape shape, Set<Composite> seen) {
            return switch (shape) {
                case Sequence sequence -> isWithin(sequence.element(), seen);
                case Mapping mapping -> isWithin(mapping.value(), seen);
                case Option option -> isWithin(option.element(), seen);
                case Composite composite -> composite.equals(this) || (seen.add(composite)
                        && composite.components.stream().anyMatch(component -> isWithin(component.shape(), seen)));
                default -> false;
            };
        }
    }
}
