package io.kay.query;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.IdList;
import io.kay.IdMap;
import io.kay.KeyAddress;
import io.kay.LongMap;
import io.kay.RecordList;
import io.kay.TextMap;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.row.form.ValueClass;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/** The Java types of state and of results. A layout knows neither classes nor the user's converters. Any thread. */
final class DeclaredTypes {

    static final ValueType UNKNOWN = new ValueType.Unsupported(Object.class, Object.class);

    private DeclaredTypes() {}

    /** The type of the present value that a name of a query leads to; {@link #UNKNOWN} for other names. */
    static ValueType at(Class<?> actor, String path) {
        String[] steps = path.split("\\.", -1);
        ValueType type = ofState(actor, steps[0]).present();
        for (int i = 1; i < steps.length; i++) {
            type = inside(type, steps[i]).present();
        }
        return type;
    }

    private static ValueType ofState(Class<?> actor, String name) {
        if (isPlainActor(actor)) {
            return ValueClass.fieldsOf(actor)
                    .reversed()
                    .stream()
                    .filter(field -> field.getName().equals(name))
                    .findFirst()
                    .map(field -> ValueTypes.ofField(field, actor))
                    .orElse(UNKNOWN);
        }
        return getters(actor, name).findFirst()
                .map(getter -> ofAccessor(getter, actor))
                .orElse(UNKNOWN);
    }

    static boolean isPlainActor(Class<?> type) {
        return ActorClasses.withAccessors(type) != type;
    }

    private static Stream<Method> getters(Class<?> type, String name) {
        return ActorClasses.methods(type)
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == 0
                        && Modifier.isAbstract(method.getModifiers()));
    }

    /** The growing types of accessors stand for lists and maps. */
    private static ValueType ofAccessor(Method getter, Class<?> actor) {
        ValueType type = ValueTypes.ofResult(getter, actor);
        if (!(type.present() instanceof ValueType.Unsupported(Class<?> view, Type generic))) {
            return type;
        } else if (view == IdList.class) {
            return new ValueType.Sequence(List.class, new ValueType.Simple(Id.class, generic));
        }
        return view == RecordList.class ? new ValueType.Sequence(List.class, ValueTypes.ofElements(getter, actor))
                : view == LongMap.class || view == IdMap.class || view == TextMap.class
                        ? new ValueType.Mapping(Map.class, UNKNOWN, ValueTypes.ofElements(getter, actor))
                        : type;
    }

    static ValueType inside(ValueType type, String name) {
        return switch (type.present()) {
            case ValueType.Converted converted -> inside(converted.stored(), name);
            case ValueType.Mapping map -> name.equals("key") ? map.key() : map.value();
            case ValueType.Sequence list -> {
                ValueType component = inside(list.element(), name);
                boolean isCollection = list.element().present() instanceof ValueType.Sequence
                        || list.element().present() instanceof ValueType.Mapping;
                yield name.equals("value") && (isCollection || component.equals(UNKNOWN)) ? list.element() : component;
            }
            case ValueType.Composite record -> record.components()
                    .stream()
                    .filter(component -> component.name().equals(name))
                    .map(ValueType.Component::type)
                    .findFirst()
                    .orElse(UNKNOWN);
            default -> UNKNOWN;
        };
    }

    /** A result may have types that state may not, such as {@code Iterable} or a raw {@code List}. */
    static ValueType ofResult(ValueType type) {
        return type instanceof ValueType.Unsupported other ? of(other.generic()) : type;
    }

    static ValueType of(Type type) {
        Class<?> raw = raw(type);
        if (raw == Optional.class) {
            return new ValueType.Option(raw, of(argument(type, 0)));
        } else if (Iterable.class.isAssignableFrom(raw)
                && (raw.isAssignableFrom(ArrayList.class) || raw.isAssignableFrom(LinkedHashSet.class))) {
            return new ValueType.Sequence(raw, of(argument(type, 0)));
        } else if (Map.class.isAssignableFrom(raw) && raw.isAssignableFrom(LinkedHashMap.class)) {
            return new ValueType.Mapping(raw, of(argument(type, 0)), of(argument(type, 1)));
        }
        return raw == Id.class || raw == KeyAddress.class ? new ValueType.Simple(raw, type) : ValueTypes.of(raw);
    }

    /** The actor type that an {@code Id} or a {@code KeyAddress} names. */
    static Class<?> actorOf(ValueType address) {
        return raw(argument(((ValueType.Simple) address).generic(), 0));
    }

    static ValueType keyOf(Class<?> actor) {
        return ValueTypes.of(Objects.requireNonNull(ActorTypeDefinitions.of(actor).key()).type());
    }

    private static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> raw(generic.getRawType());
            default -> Object.class;
        };
    }

    private static Type argument(Type type, int index) {
        return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[index] : Object.class;
    }
}
