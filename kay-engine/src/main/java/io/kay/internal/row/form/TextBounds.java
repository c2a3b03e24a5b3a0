package io.kay.internal.row.form;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.LimitExceededException;
import io.kay.annotation.MaxLength;
import io.kay.internal.guard.ActorClasses;

/**
 * Checks the texts, collections and arrays in one type of values against their {@link MaxLength}. A message is checked
 * where it is made or enters, and never where it is delivered. Immutable; any thread.
 */
public final class TextBounds {

    /** No message has more levels. Writing one that has, or that contains itself, fails and says why. */
    private static final int MAX_DEPTH = 256;

    private static final ClassValue<TextBounds> OF_MESSAGES = new ClassValue<>() {
        @Override
        protected TextBounds computeValue(Class<?> message) {
            return new TextBounds(ValueTypes.of(message), "");
        }
    };

    private static final int NO_BOUND = Integer.MAX_VALUE;

    /** Ends the search in a value that is too deep. */
    private static final Excess TOO_DEEP = new Excess("", "");

    /** A component with a bound of its own, with one inside, or with both. */
    private record Part(ValueType.Component component, int maxLength, boolean hasBoundInside) {}

    /** What is too long. The path has no key of a map, as that is a value. */
    private record Excess(String path, String text) {}

    private final ValueType root;
    /** What a path begins with. */
    private final String prefix;
    /** Has only the records and classes that lead to a bound. */
    private final Map<ValueType.Composite, List<Part>> parts = new HashMap<>();

    private TextBounds(ValueType root, String prefix) {
        this.root = root;
        this.prefix = prefix;
        collect(root);
    }

    /**
     * The bounds inside a field of a plain class, for those that the layout of its row does not enforce.
     *
     * @param ofElements whether the field is a list, set or map, whose values are checked one by one
     */
    public static TextBounds ofState(Class<?> actor, String name, boolean ofElements) {
        Field field =
                ActorClasses.fields(actor).stream().filter(it -> it.getName().equals(name)).findFirst().orElseThrow();
        ValueType type = ValueTypes.ofField(field, actor);
        return new TextBounds(ofElements ? inside(type.present()).toList().getLast() : type,
                actor.getSimpleName() + "." + name + ".");
    }

    /**
     * Whether a class of messages has a bound at any depth.
     *
     * @throws IllegalStateException if a bound is in a package that is closed to kay
     */
    public static boolean areWithin(Class<?> message) {
        return !OF_MESSAGES.get(message).parts.isEmpty();
    }

    /** Returns a message unless a part is too long at any depth. Throws a {@link LimitExceededException} then. */
    public static <M> M checked(M message) {
        return OF_MESSAGES.get(message.getClass()).fitting(message);
    }

    /** As {@link #checked}, for a value of this type. */
    public <T extends @Nullable Object> T fitting(T value) {
        Excess excess = visit(value, root, 0);
        if (excess != null && !excess.equals(TOO_DEEP)) {
            String path = prefix + excess.path;
            throw new LimitExceededException(path + (path.contains(".") ? " is too long: it " : " ") + excess.text);
        }
        return value;
    }

    /** Checks an argument against the bound of its parameter. */
    public static void requireFit(@Nullable Object argument, int maxLength, String parameter) {
        String excess = excess(argument, maxLength);
        if (excess != null) {
            throw new LimitExceededException(parameter + " " + excess);
        }
    }

    /** The rest of a sentence that begins with a value and says that it is too long; null if it is not. */
    public static @Nullable String excess(@Nullable Object content, int maxLength) {
        Object value = content instanceof Optional<?> optional ? optional.orElse(null) : content;
        int length = value instanceof String text ? text.length() : size(value);
        return length <= maxLength ? null
                : "has " + length + (value instanceof String ? " characters" : " elements") + "; at most " + maxLength
                        + " are allowed";
    }

    private static int size(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case Collection<?> elements -> elements.size();
            case Map<?, ?> entries -> entries.size();
            default -> value.getClass().isArray() ? Array.getLength(value) : 0;
        };
    }

    private void collect(ValueType type) {
        if (!(type instanceof ValueType.Composite whole)) {
            inside(type).forEach(this::collect);
        } else if (!parts.containsKey(whole) && leadsToBound(whole, new HashSet<>())) {
            List<Part> own = new ArrayList<>();
            parts.put(whole, own);
            for (ValueType.Component component : whole.components()) {
                Part part = new Part(component, maxLength(whole, component),
                        leadsToBound(component.type(), new HashSet<>()));
                if (part.maxLength != NO_BOUND || part.hasBoundInside) {
                    requireOpen(whole, component);
                    own.add(part);
                    collect(component.type());
                }
            }
        }
    }

    private static void requireOpen(ValueType.Composite whole, ValueType.Component component) {
        boolean open = whole.type().isRecord()
                ? Reflection.call(() -> whole.type().getMethod(component.name())).trySetAccessible()
                : component.field().trySetAccessible();
        if (!open) {
            throw new IllegalStateException("@MaxLength in " + whole.type().getName() + "." + component.name()
                    + " cannot be checked, as kay cannot read it. Write this into module-info.java: opens "
                    + whole.type().getPackageName() + " to io.kay.engine;");
        }
    }

    private static boolean leadsToBound(ValueType type, Set<ValueType> seen) {
        return seen.add(type) && ((type instanceof ValueType.Composite whole
                && whole.components().stream().anyMatch(component -> maxLength(whole, component) != NO_BOUND))
                || inside(type).anyMatch(part -> leadsToBound(part, seen)));
    }

    private static Stream<ValueType> inside(ValueType type) {
        return switch (type) {
            case ValueType.Composite whole -> whole.components().stream().map(ValueType.Component::type);
            case ValueType.Option option -> Stream.of(option.element());
            case ValueType.Sequence sequence -> Stream.of(sequence.element());
            case ValueType.Mapping mapping -> Stream.of(mapping.key(), mapping.value());
            default -> Stream.of();
        };
    }

    /** An accessor that is written out may have the annotation instead of its component. */
    private static int maxLength(ValueType.Composite whole, ValueType.Component component) {
        MaxLength bound = component.field().getAnnotation(MaxLength.class);
        if (bound == null && whole.type().isRecord()) {
            bound = Reflection.call(() -> whole.type().getMethod(component.name())).getAnnotation(MaxLength.class);
        }
        return bound == null ? NO_BOUND : bound.value();
    }

    private @Nullable Excess visit(@Nullable Object value, ValueType type, int depth) {
        return value == null ? null : switch (type) {
            case ValueType.Composite whole -> depth < MAX_DEPTH ? visitParts(value, whole, depth + 1) : TOO_DEEP;
            case ValueType.Option option -> visit(option.unwrap(value), option.element(), depth);
            case ValueType.Sequence sequence -> visitAll(sequence.elements(value), sequence.element(), depth);
            case ValueType.Mapping mapping -> {
                Excess inKey = visitAll(((Map<?, ?>) value).keySet(), mapping.key(), depth);
                yield inKey != null ? inKey : visitAll(((Map<?, ?>) value).values(), mapping.value(), depth);
            }
            default -> null;
        };
    }

    private @Nullable Excess visitParts(Object value, ValueType.Composite whole, int depth) {
        for (Part part : parts.getOrDefault(whole, List.of())) {
            Object content = whole.get(value, part.component);
            String own = excess(content, part.maxLength);
            if (own != null) {
                return new Excess(part.component.name(), own);
            }
            Excess inner = part.hasBoundInside ? visit(content, part.component.type(), depth) : null;
            if (inner != null) {
                return inner.equals(TOO_DEEP) ? inner
                        : new Excess(part.component.name() + "." + inner.path, inner.text);
            }
        }
        return null;
    }

    private @Nullable Excess visitAll(Iterable<?> elements, ValueType type, int depth) {
        for (Object element : elements) {
            Excess excess = visit(element, type, depth);
            if (excess != null) {
                return excess;
            }
        }
        return null;
    }
}
