package io.kay.imports.read;

import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.LimitExceededException;
import io.kay.annotation.MaxLength;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.dispatch.ActorTypeDefinitions;
import io.kay.dispatch.KeyDefinition;
import io.kay.guard.HiddenComponents;
import io.kay.state.KeyFormat;

/** Finds the shapes of a birth and of all that is in it, once for each file. */
final class Shapes {

    private static final TypeFactory TYPES = TypeFactory.createDefaultInstance();
    private static final Map<Class<?>, Object> EMPTY =
            Map.of(Id.class, Id.none(), Answer.class, Answer.none(), byte[].class, new byte[0]);
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "+Infinity", "-Infinity");

    private record Enclosing(JavaType type, boolean hidden) {}

    private final Numbers numbers;
    private final Times times;
    private final Columns columns;
    private final Map<Enclosing, RecordShape> enclosing = new HashMap<>();

    Shapes(Numbers numbers, Times times, Columns columns) {
        this.numbers = numbers;
        this.times = times;
        this.columns = columns;
    }

    RecordShape ofBirth(Class<?> birth) {
        if (!birth.isRecord()) {
            throw new IllegalArgumentException(birth.getName() + " is not a record; give the record of a birth");
        }
        return record(TYPES.constructType(birth), "", false);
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

    private Shape of(JavaType type, String prefix, boolean hidden, int maxLength) {
        Class<?> raw = MethodType.methodType(type.getRawClass()).wrap().returnType();
        Shape word = word(raw, hidden);
        if (word != null) {
            return word;
        } else if (raw == String.class || raw == Character.class) {
            return new Shape.Text(hidden, maxLength, raw == Character.class);
        } else if (raw == Optional.class) {
            return Shape.Wrapper.optional(of(type.containedTypeOrUnknown(0), prefix, hidden, maxLength));
        } else if (raw == KeyAddress.class) {
            Keys keys = Keys.of(type.containedTypeOrUnknown(0).getRawClass());
            return new Shape.Wrapper(of(TYPES.constructType(keys.key.type()), prefix, hidden, Integer.MAX_VALUE),
                    key -> new KeyAddress<>(keys.actor, keys.checked(key)), null);
        } else if (raw == List.class || raw.isArray()) {
            return new Shape.Sequence(of(type.getContentType(), prefix, hidden, Integer.MAX_VALUE),
                    raw.getComponentType());
        } else if (raw == Map.class) {
            return new Shape.Mapping(of(type.getKeyType(), prefix, hidden, Integer.MAX_VALUE),
                    of(type.getContentType(), prefix, hidden, Integer.MAX_VALUE));
        } else if (raw.isRecord()) {
            return record(type, prefix, hidden);
        }
        throw new IllegalArgumentException(prefix.substring(0, prefix.length() - 1) + " is a " + raw.getName()
                + ", which no message carries; give the record of a birth");
    }

    private @Nullable Shape word(Class<?> type, boolean hidden) {
        Function<String, Object> number = Scalars.number(type);
        if (number != null) {
            boolean binary = type == Double.class || type == Float.class;
            boolean whole = !binary && type != BigDecimal.class;
            return new Shape.Word(hidden, type, text -> {
                if (binary && !Character.isDigit(text.charAt(text.length() - 1)) && NOT_FINITE.contains(text)) {
                    return type == Float.class ? (Object) Float.valueOf(text) : (Object) Double.valueOf(text);
                }
                return number.apply(numbers.plain(text, whole));
            }, number, null);
        }
        Function<String, Object> word = type == byte[].class ? Scalars::bytes : Scalars.word(type, times);
        return word == null ? null : new Shape.Word(hidden, type, word, word, EMPTY.get(type));
    }

    private RecordShape record(JavaType type, String prefix, boolean hidden) {
        Enclosing place = new Enclosing(type, hidden);
        RecordShape outer = enclosing.get(place);
        if (outer != null) {
            return outer;
        }
        RecordShape record = new RecordShape(type.getRawClass(), prefix, hidden,
                hidden || holdsHidden(type, new HashSet<>()), columns);
        enclosing.put(place, record);
        for (RecordComponent component : type.getRawClass().getRecordComponents()) {
            MaxLength limit = component.getAnnotation(MaxLength.class);
            String name = component.getName();
            record.components.add(new RecordShape.Component(name, Names.plain(name), of(typeOf(component, type),
                    prefix + name + ".", hidden || HiddenComponents.isHidden(component),
                    limit == null ? Integer.MAX_VALUE : limit.value())));
        }
        enclosing.remove(place);
        return record;
    }

    private static JavaType typeOf(RecordComponent component, JavaType record) {
        return TYPES.resolveMemberType(component.getGenericType(), record.getBindings());
    }

    private static boolean holdsHidden(JavaType type, Set<JavaType> seen) {
        if (!seen.add(type)) {
            return false;
        }
        List<JavaType> parts = new ArrayList<>(type.getBindings().getTypeParameters());
        if (type.isArrayType()) {
            parts.add(type.getContentType());
        } else if (type.isRecordType()) {
            for (RecordComponent component : type.getRawClass().getRecordComponents()) {
                if (HiddenComponents.isHidden(component)) {
                    return true;
                }
                parts.add(typeOf(component, type));
            }
        }
        return parts.stream().anyMatch(part -> holdsHidden(part, seen));
    }

    /** That of the key of an actor type, or without a key that of an id. */
    Shape ofAddress(ActorTypeDefinition<?> actor, String column) {
        return of(TYPES.constructParametricType(actor.key() == null ? Id.class : KeyAddress.class, actor.type()),
                column + ".", false, Integer.MAX_VALUE);
    }
}
