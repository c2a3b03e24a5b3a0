package io.kay.internal.dispatch.plain;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.plain.MethodFinder.Finding;

/**
 * The objects that an {@link EffectScan} has met. It tracks one through variables, arguments and results. One that goes
 * anywhere else, as into a field or a list, is <i>lost</i>: each unknown value of a fitting type may then be that
 * object. It serves one scan, on one thread.
 */
final class KnownObjects {

    /** An object that is lost, a number, or data that harmless code has returned. */
    static final Value OTHER = new Other();

    private static final int MOST_LOST = 1000;

    /** What a slot may hold. */
    sealed interface Value {}

    private record Other() implements Value {}

    /** An object of exactly this class that the run makes, or that cannot change. A lambda counts as its interface. */
    record Made(Class<?> type) implements Value {}

    /** An object that was there before the run, and outlasts it. */
    record Shared(Object object) implements Value {

        @Override
        @SuppressWarnings("ReferenceEquality") // two equal lists are two objects
        public boolean equals(@Nullable Object other) {
            return other instanceof Shared shared && shared.object == object;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(object);
        }
    }

    private final Set<Class<?>> made = new LinkedHashSet<>();
    private final Set<Shared> lost = new LinkedHashSet<>();
    private final Set<Shared> opened = new HashSet<>();
    private final Set<List<Object>> watched = new HashSet<>();
    private final List<BooleanSupplier> premises = new ArrayList<>();

    /** Grows with each new object or class. */
    int count() {
        return made.size() + lost.size();
    }

    /** Each is true while a field or a collection is as it was read. */
    List<BooleanSupplier> premises() {
        return List.copyOf(premises);
    }

    Made made(Class<?> type) {
        if (!KnownCode.isOfJdk(type)) {
            made.add(type);
        }
        return new Made(type);
    }

    /** Records and constants that cannot change count only by their classes, as there may be thousands. */
    Value valueOf(@Nullable Object object) {
        if (object == null || (object.getClass().isArray() && Array.getLength(object) == 0)
                || (KnownCode.isOfJdk(object.getClass()) && KnownCode.isImmutable(object.getClass()))) {
            return OTHER;
        } else if (object instanceof Record || object instanceof Enum) {
            Class<?> type = object instanceof Enum<?> constant ? constant.getDeclaringClass() : object.getClass();
            if (Stream.of(type, object.getClass())
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .allMatch(field -> Modifier.isFinal(field.getModifiers())
                            && KnownCode.isImmutable(field.getType()))) {
                return made(object.getClass());
            }
        }
        return new Shared(object);
    }

    Value merge(Value one, Value another) {
        if (one.equals(another)) {
            return one;
        }
        lose(one);
        lose(another);
        return OTHER;
    }

    void lose(Value value) {
        if (value instanceof Shared shared && lost.add(shared)) {
            if (lost.size() > MOST_LOST) {
                throw new Finding("it may use more objects than kay follows");
            }
            loseContent(shared.object);
        }
    }

    /** Loses what an array or a container of the JDK holds. */
    void loseContent(Object container) {
        if ((KnownCode.isOfJdk(container.getClass()) || container.getClass().isArray())
                && opened.add(new Shared(container))) {
            int size = size(container);
            premises.add(() -> size(container) == size);
            content(container).forEach(element -> lose(valueOf(element)));
        }
    }

    private static List<?> content(Object container) {
        return switch (container) {
            case Object[] array -> Arrays.asList(array);
            case Collection<?> all -> new ArrayList<>(all);
            case Map<?, ?> map -> Stream.of(map.keySet(), map.values()).<Object>flatMap(Collection::stream).toList();
            case Optional<?> optional -> optional.stream().toList();
            case AtomicReference<?> reference -> Stream.ofNullable(reference.get()).toList();
            case ThreadLocal<?> local -> Stream.ofNullable(local.get()).toList();
            case ScopedValue<?> scoped -> scoped.isBound() ? Stream.ofNullable(scoped.get()).toList() : List.of();
            default -> List.of();
        };
    }

    private static int size(Object container) {
        return switch (container) {
            case Collection<?> all -> all.size();
            case Map<?, ?> map -> map.size();
            default -> content(container).size();
        };
    }

    /** The objects that an unknown value of a type may be, apart from data of exactly that type. */
    List<Value> mayBe(Class<?> type) {
        Set<Value> all = new LinkedHashSet<>();
        addPossible(type, all);
        for (Class<?> each : List.copyOf(made)) {
            if (type.isAssignableFrom(each)) {
                addPossible(each, all);
                all.add(new Made(each));
            }
        }
        lost.stream().filter(shared -> type.isInstance(shared.object)).forEach(all::add);
        all.removeIf(value -> value instanceof Made(Class<?> of) && !of.isInterface()
                && Modifier.isAbstract(of.getModifiers()));
        return List.copyOf(all);
    }

    /** An enum and a sealed type say themselves which objects there can be. */
    private void addPossible(Class<?> type, Set<Value> all) {
        if (KnownCode.isOfJdk(type)) {
            return;
        } else if (type.isEnum()) {
            Stream.of(type.getEnumConstants()).map(this::valueOf).forEach(all::add);
        } else if (type.isSealed()) {
            for (Class<?> permitted : type.getPermittedSubclasses()) {
                addPossible(permitted, all);
                if (!permitted.isInterface()) {
                    all.add(made(permitted));
                }
            }
        }
    }

    /** What a field of a value may hold. Whatever the run has stored there is lost already. */
    Value readOf(Value owner, Field field) {
        if (owner instanceof Shared shared) {
            return read(field, shared.object);
        } else if (owner.equals(OTHER)) {
            List.copyOf(lost)
                    .stream()
                    .filter(shared -> field.getDeclaringClass().isInstance(shared.object))
                    .forEach(shared -> lose(read(field, shared.object)));
        }
        return OTHER;
    }

    /** @param owner null for a static field */
    @SuppressWarnings("ReferenceEquality") // an equal object may hold other beans
    Value read(Field field, @Nullable Object owner) {
        Class<?> type = field.getType();
        if (KnownCode.isOfJdk(type) && KnownCode.isImmutable(type)) {
            return OTHER;
        }
        Object value = get(field, owner);
        if (!Modifier.isFinal(field.getModifiers())
                && watched.add(List.of(field, owner == null ? OTHER : new Shared(owner)))) {
            premises.add(() -> get(field, owner) == value);
        }
        return valueOf(value);
    }

    private static @Nullable Object get(Field field, @Nullable Object owner) {
        try {
            var _ = field.trySetAccessible();
            return field.get(owner);
        } catch (IllegalAccessException _) {
            throw new Finding("kay cannot read the field " + field.getName() + " of "
                    + field.getDeclaringClass().getSimpleName());
        }
    }
}
