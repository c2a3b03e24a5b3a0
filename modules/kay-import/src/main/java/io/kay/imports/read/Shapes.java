package io.kay.imports.read;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LimitExceededException;
import io.kay.Spawning;
import io.kay.annotation.MaxLength;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.value.GeneratedKey;

/** Finds the shapes of a birth and of all that is in it, once for each file. */
final class Shapes {

    private static final Map<Class<?>, Object> EMPTY =
            Map.of(Id.class, Id.none(), Answer.class, Answer.none(), byte[].class, new byte[0]);
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "+Infinity", "-Infinity");

    private record Enclosing(ValueType type, boolean hidden) {}

    /**
     * Where a value stands.
     *
     * @param declared tells the actor type of a {@code KeyAddress<A>} in a generic record
     */
    private record Place(ResolvableType declared, String prefix, boolean hidden, int maxLength) {

        Place holding(ResolvableType content) {
            return new Place(content, prefix, hidden, maxLength);
        }

        Place element(int argument) {
            return new Place(declared.isArray() ? declared.getComponentType() : declared.getGeneric(argument), prefix,
                    hidden, Integer.MAX_VALUE);
        }
    }

    private final Numbers numbers;
    private final Times times;
    private final Columns columns;
    private final @Nullable Character listSeparator;
    private final Map<Enclosing, RecordShape> enclosing = new HashMap<>();

    Shapes(Numbers numbers, Times times, Columns columns, @Nullable Character listSeparator) {
        this.numbers = numbers;
        this.times = times;
        this.columns = columns;
        this.listSeparator = listSeparator;
    }

    RecordShape ofBirth(Class<?> birth) {
        if (!birth.isRecord()) {
            throw new IllegalArgumentException(birth.getName() + " is not a record; give the record of a birth");
        }
        Class<?> kind = KeyedSpawning.class.isAssignableFrom(birth) ? KeyedSpawning.class : Spawning.class;
        Class<?> actor = ResolvableType.forClass(birth).as(kind).getGeneric(0).toClass();
        RecordShape shape = ofMessage(birth, actor);
        ReflectionUtils.doWithFields(actor, field -> shape.generatedKey = field.getName(),
                field -> field.isAnnotationPresent(GeneratedKey.class));
        return shape;
    }

    /** The actor type may name converters. */
    RecordShape ofMessage(Class<?> message, Class<?> actor) {
        return record((ValueType.Composite) ValueTypes.of(message, actor),
                new Place(ResolvableType.forClass(message), "", false, Integer.MAX_VALUE));
    }

    /** The keys of an actor type. */
    private record Keys(Class<?> actor, KeyDefinition key, KeyFormat format) {

        static Keys of(Class<?> actor) {
            ActorTypeDefinition<?> definition = ActorTypeDefinitions.of(actor);
            KeyDefinition key = definition.key();
            if (key == null) {
                throw new IllegalArgumentException(actor.getName() + " has no key; annotate a getter with @Key");
            }
            return new Keys(actor, key, new KeyFormat(definition.name(), key.name(), definition.layout()));
        }

        Object checked(Object value) {
            try {
                format.encode(key.parts(value));
                return value;
            } catch (LimitExceededException _) {
                throw new BadValue("the key " + actor.getSimpleName() + "." + key.name() + " is too long",
                        "shorten it to its @MaxLength, and to 4,096 bytes");
            }
        }
    }

    private Shape of(ValueType type, Place place) {
        return switch (type) {
            case ValueType.Simple simple -> simple(simple, place);
            case ValueType.Option option when option.type() == Optional.class ->
                Shape.Wrapper.optional(of(option.element(), place.holding(place.declared.getGeneric(0))));
            case ValueType.Option option -> Shape.Wrapper.nullable(of(option.element(), place));
            case ValueType.Converted converted -> converted(converted, place);
            case ValueType.Sequence sequence ->
                new Shape.Sequence(of(sequence.element(), place.element(0)), sequence, listSeparator);
            case ValueType.Mapping map ->
                new Shape.Mapping(of(map.key(), place.element(0)), of(map.value(), place.element(1)));
            case ValueType.Composite composite -> record(composite, place);
            case ValueType.Unsupported _ ->
                throw new IllegalArgumentException(place.prefix.substring(0, place.prefix.length() - 1) + " is a "
                        + type.type().getName() + ", which no message carries; give the record of a birth");
        };
    }

    private Shape simple(ValueType.Simple type, Place place) {
        Class<?> raw = MethodType.methodType(type.type()).wrap().returnType();
        if (raw == String.class || raw == Character.class) {
            return new Shape.Text(place.hidden, place.maxLength, raw == Character.class);
        } else if (raw == KeyAddress.class) {
            Class<?> written = ResolvableType.forType(type.generic()).getGeneric(0).toClass();
            return address(Keys.of(place.declared.getGeneric(0).resolve(written)), place.prefix, place.hidden);
        }
        return Objects.requireNonNull(word(raw, place.hidden));
    }

    private Shape address(Keys keys, String prefix, boolean hidden) {
        Class<?> type = keys.key.type();
        Place place = new Place(ResolvableType.forClass(type), prefix, hidden, Integer.MAX_VALUE);
        return new Shape.Wrapper(of(ValueTypes.of(type, keys.actor), place),
                key -> new KeyAddress<>(keys.actor, keys.checked(key)), null);
    }

    private Shape converted(ValueType.Converted type, Place place) {
        Form form = type.form();
        if (form.isOfJdk()) {
            return new JdkWords(numbers, times).shapeOf(form, place.hidden);
        }
        Place stored = new Place(ResolvableType.forClass(form.storedClass()), place.prefix,
                place.hidden || HiddenComponents.mayHide(type.type()), place.maxLength);
        return Shape.Wrapper.converted(of(type.stored(), stored), form);
    }

    private @Nullable Shape word(Class<?> type, boolean hidden) {
        Function<String, Object> number = Scalars.number(type);
        if (number != null) {
            boolean binary = type == Double.class || type == Float.class;
            boolean whole = !binary && type != BigDecimal.class;
            Amounts amounts = new Amounts(numbers);
            return new Shape.Word(hidden, type, text -> {
                if (binary && !Character.isDigit(text.charAt(text.length() - 1)) && NOT_FINITE.contains(text)) {
                    return type == Float.class ? (Object) Float.valueOf(text) : (Object) Double.valueOf(text);
                }
                return number.apply(amounts.plain(text, whole));
            }, number, null);
        }
        Function<String, Object> word = type == byte[].class ? Scalars::bytes : Scalars.word(type, times);
        return word == null ? null : new Shape.Word(hidden, type, word, word, EMPTY.get(type));
    }

    private RecordShape record(ValueType.Composite type, Place place) {
        Enclosing around = new Enclosing(type, place.hidden);
        RecordShape outer = enclosing.get(around);
        if (outer != null) {
            return outer;
        }
        RecordShape record = new RecordShape(type, place.prefix, place.hidden,
                place.hidden || holdsHidden(type, new HashSet<>()), columns);
        enclosing.put(around, record);
        for (ValueType.Component component : type.components()) {
            MaxLength limit = component.field().getAnnotation(MaxLength.class);
            String name = component.name();
            Place inner = new Place(ResolvableType.forField(component.field(), place.declared),
                    place.prefix + name + ".", place.hidden || isHidden(type, component),
                    limit == null ? Integer.MAX_VALUE : limit.value());
            record.components.add(new RecordShape.Component(name, Names.plain(name), of(component.type(), inner)));
        }
        enclosing.remove(around);
        return record;
    }

    private static boolean isHidden(ValueType owner, ValueType.Component component) {
        return HiddenComponents.partOf(owner.type(), component.field()).isHidden();
    }

    private static boolean holdsHidden(ValueType type, Set<ValueType> seen) {
        return seen.add(type) && switch (type) {
            case ValueType.Simple _,ValueType.Unsupported _ -> false;
            case ValueType.Option option -> holdsHidden(option.element(), seen);
            case ValueType.Sequence sequence -> holdsHidden(sequence.element(), seen);
            case ValueType.Mapping map -> holdsHidden(map.key(), seen) || holdsHidden(map.value(), seen);
            case ValueType.Converted converted -> !converted.form().isOfJdk()
                    && (HiddenComponents.mayHide(type.type()) || holdsHidden(converted.stored(), seen));
            case ValueType.Composite composite -> composite.components()
                    .stream()
                    .anyMatch(part -> isHidden(type, part) || holdsHidden(part.type(), seen));
        };
    }

    /** That of the key of an actor type, or without a key that of an id. */
    Shape ofAddress(ActorTypeDefinition<?> actor, String column) {
        return actor.key() == null ? Objects.requireNonNull(word(Id.class, false))
                : address(Keys.of(actor.type()), column + ".", false);
    }
}
