package io.kay.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import io.kay.LimitExceededException;
import io.kay.annotation.MaxLength;

/**
 * Checks the texts of one class of messages against their {@link MaxLength}. A message is checked where it is made or
 * enters, and never where it is delivered. Immutable; any thread.
 */
public final class TextBounds {

    /** No message has more levels. Writing one that has, or that contains itself, fails and says why. */
    private static final int MAX_DEPTH = 256;

    private static final ClassValue<TextBounds> OF_MESSAGES = new ClassValue<>() {
        @Override
        protected TextBounds computeValue(Class<?> message) {
            return new TextBounds(ValueTypes.of(message));
        }
    };

    /** A component with a bound, or with one inside. Its own bound is 0 if it has none. */
    private record Part(ValueType.Component component, int maxLength) {}

    private final ValueType message;
    /** Has only the records and classes that lead to a bound. */
    private final Map<ValueType.Composite, List<Part>> parts = new HashMap<>();

    private TextBounds(ValueType message) {
        this.message = message;
        collect(message);
    }

    /** Whether a class of messages has a bound at any depth. */
    public static boolean areWithin(Class<?> message) {
        return !OF_MESSAGES.get(message).parts.isEmpty();
    }

    /** Throws a {@link LimitExceededException} if a component of the message itself is too long. */
    public static void requireOwn(Object message) {
        TextBounds bounds = OF_MESSAGES.get(message.getClass());
        if (bounds.message instanceof ValueType.Composite whole) {
            for (Part part : bounds.parts.getOrDefault(whole, List.of())) {
                if (part.maxLength > 0) {
                    require(whole.get(message, part.component), part, "");
                }
            }
        }
    }

    /** Returns a message unless a text is too long at any depth. Throws a {@link LimitExceededException} then. */
    public static <M> M checked(M message) {
        TextBounds bounds = OF_MESSAGES.get(message.getClass());
        var _ = bounds.visit(message, bounds.message, "", 0);
        return message;
    }

    private void collect(ValueType type) {
        if (!(type instanceof ValueType.Composite whole)) {
            inside(type).forEach(this::collect);
        } else if (!parts.containsKey(whole) && leadsToBound(whole, new HashSet<>())) {
            List<Part> own = new ArrayList<>();
            parts.put(whole, own);
            for (ValueType.Component component : whole.components()) {
                int maxLength = maxLength(whole, component);
                if ((maxLength > 0 || leadsToBound(component.type(), new HashSet<>())) && isOpen(whole, component)) {
                    own.add(new Part(component, maxLength));
                    collect(component.type());
                }
            }
        }
    }

    private static boolean isOpen(ValueType.Composite whole, ValueType.Component component) {
        boolean open = whole.type().isRecord()
                ? Reflection.call(() -> whole.type().getMethod(component.name())).trySetAccessible()
                : component.field().trySetAccessible();
        if (!open) {
            LoggerFactory.getLogger(MaxLength.class)
                    .warn("@MaxLength in {}.{} is not checked in calls, as kay cannot read it. Open the package {} to"
                            + " io.kay.engine", whole.type().getName(), component.name(),
                            whole.type().getPackageName());
        }
        return open;
    }

    private static boolean leadsToBound(ValueType type, Set<ValueType> seen) {
        return seen.add(type) && ((type instanceof ValueType.Composite whole
                && whole.components().stream().anyMatch(component -> maxLength(whole, component) > 0))
                || inside(type).anyMatch(part -> leadsToBound(part, seen)));
    }

    private static Stream<ValueType> inside(ValueType type) {
        return switch (type) {
            case ValueType.Composite whole -> whole.components().stream().map(ValueType.Component::type);
            case ValueType.Option option -> Stream.of(option.element());
            case ValueType.Sequence sequence -> Stream.of(sequence.element());
            case ValueType.Mapping mapping -> Stream.of(mapping.value());
            default -> Stream.of();
        };
    }

    /** An accessor that is written out may have the annotation instead of its component. */
    private static int maxLength(ValueType.Composite whole, ValueType.Component component) {
        MaxLength bound = component.field().getAnnotation(MaxLength.class);
        if (bound == null && whole.type().isRecord()) {
            bound = Reflection.call(() -> whole.type().getMethod(component.name())).getAnnotation(MaxLength.class);
        }
        return bound == null || component.type().present().type() != String.class ? 0 : bound.value();
    }

    /**
     * Returns false if the value is too deep, which ends the search. The path has no key of a map, as that is a value.
     */
    private boolean visit(@Nullable Object value, ValueType type, String path, int depth) {
        return value == null || switch (type) {
            case ValueType.Composite whole -> depth < MAX_DEPTH && visitParts(value, whole, path, depth + 1);
            case ValueType.Option option -> visit(option.unwrap(value), option.element(), path, depth);
            case ValueType.Sequence sequence -> visitAll(sequence.elements(value), sequence.element(), path, depth);
            case ValueType.Mapping mapping -> visitAll(((Map<?, ?>) value).values(), mapping.value(), path, depth);
            default -> true;
        };
    }

    private boolean visitParts(Object value, ValueType.Composite whole, String path, int depth) {
        for (Part part : parts.getOrDefault(whole, List.of())) {
            Object content = whole.get(value, part.component);
            if (part.maxLength > 0) {
                require(content, part, path);
            } else if (!visit(content, part.component.type(), path + part.component.name() + ".", depth)) {
                return false;
            }
        }
        return true;
    }

    private boolean visitAll(Iterable<?> elements, ValueType type, String path, int depth) {
        for (Object element : elements) {
            if (!visit(element, type, path, depth)) {
                return false;
            }
        }
        return true;
    }

    private static void require(@Nullable Object content, Part part, String path) {
        Object value = content instanceof Optional<?> optional ? optional.orElse(null) : content;
        if (value instanceof String text && text.length() > part.maxLength) {
            // Clients of Fir know the first words for a parameter, and the others for a text inside an argument.
            throw new LimitExceededException(path + part.component.name()
                    + (path.isEmpty() ? " has " : " is too long: it has ") + text.length() + " characters; at most "
                    + part.maxLength + " are allowed");
        }
    }
}
