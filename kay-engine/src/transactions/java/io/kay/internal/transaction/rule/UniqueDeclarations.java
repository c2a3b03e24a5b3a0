package io.kay.internal.transaction.rule;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.KeyAddress;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.extension.Spelling;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.FormerConstants;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.transaction.Unique;
import io.kay.transaction.UniqueTogether;

/** Reads the rules of an actor type from its annotations, and refuses those that could not hold. */
final class UniqueDeclarations {

    private record Declared(List<String> members, boolean ignoreCase) {}

    /** The key of a getter's rule is the getter's name, so that an override replaces the rule. */
    private static final ClassValue<Map<String, Declared>> DECLARED = new ClassValue<>() {
        @Override
        protected Map<String, Declared> computeValue(Class<?> type) {
            Map<String, Declared> found = new TreeMap<>();
            if (type.getClassLoader() != null) {
                above(type).forEach(above -> found.putAll(get(above)));
                Stream.of(type.getDeclaredFields()).forEach(field -> add(field, field.getName(), found));
                Stream.of(type.getDeclaredMethods()).forEach(getter -> add(getter, getter.getName(), found));
                for (UniqueTogether unique : type.getDeclaredAnnotationsByType(UniqueTogether.class)) {
                    Declared rule = new Declared(Stream.of(unique.fields()).distinct().toList(), unique.ignoreCase());
                    found.put(rule.toString(), rule);
                }
            }
            return found;
        }
    };

    private UniqueDeclarations() {}

    private static Stream<Class<?>> above(Class<?> type) {
        return Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()));
    }

    private static void add(AnnotatedElement member, String name, Map<String, Declared> found) {
        Unique unique = member.getAnnotation(Unique.class);
        if (unique != null) {
            found.put(name, new Declared(List.of(name), unique.ignoreCase()));
        }
    }

    /** Rules with fewer fields come first, so that a refusal names as few as possible. */
    static List<UniqueRule> read(ActorTypeDefinition<?> type) {
        Map<String, UniqueRule> byName = new TreeMap<>();
        for (Declared declared : DECLARED.get(type.type()).values()) {
            UniqueRule rule = rule(type, declared);
            byName.putIfAbsent(rule.name(), rule);
        }
        return byName.values().stream().sorted(Comparator.comparingInt(rule -> rule.members().size())).toList();
    }

    /** The users' converters on the way to the members of a rule, and inside them. */
    private static List<Class<?>> converters(Class<?> actor, List<String> members) {
        return members.stream().flatMap(member -> {
            List<String> path = List.of(member.split("\\.", -1));
            Stream<ValueType> declared = Stream.concat(
                    ActorClasses.fields(actor)
                            .stream()
                            .filter(field -> field.getName().equals(path.getFirst()))
                            .map(field -> ValueTypes.ofField(field, actor)),
                    ActorClasses.methods(actor)
                            .filter(method -> isGetter(method, path.getFirst()))
                            .map(getter -> ValueTypes.ofResult(getter, actor)));
            return declared.flatMap(type -> converters(type, path.subList(1, path.size())));
        }).distinct().toList();
    }

    private static Stream<Class<?>> converters(ValueType type, List<String> path) {
        return switch (type.present()) {
            case ValueType.Converted converted when !converted.form().isOfJdk() ->
                Stream.concat(Stream.of(converted.form().converter()), converters(converted.stored(), path));
            case ValueType.Composite whole -> whole.components()
                    .stream()
                    .filter(part -> path.isEmpty() || part.name().equals(path.getFirst()))
                    .flatMap(part -> converters(part.type(), path.stream().skip(1).toList()));
            default -> Stream.empty();
        };
    }

    private static boolean isGetter(Method method, String name) {
        return method.getName().equals(name) && method.getParameterCount() == 0
                && Modifier.isAbstract(method.getModifiers());
    }

    private static UniqueRule rule(ActorTypeDefinition<?> type, Declared declared) {
        List<String> sorted = declared.members.stream().sorted().toList();
        String path = type.name() + (sorted.size() == 1 ? "." + sorted.getFirst() : sorted);
        List<UniquePart> parts = sorted.stream()
                .flatMap(member -> parts(type, member, declared.ignoreCase).stream())
                .sorted(Comparator.comparing(part -> part.field().name()))
                .toList();
        if (parts.stream().allMatch(UniquePart::ofKey)) {
            throw new IllegalArgumentException(
                    path + " has @Unique, but no field outside the key; add one, or remove @Unique");
        }
        if (declared.ignoreCase && parts.stream().allMatch(part -> part.spelling() == null)) {
            throw new IllegalArgumentException(path + " has no text whose case could be ignored; remove ignoreCase");
        }
        String label = declared.ignoreCase ? path + " ignoring case" : path;
        return new UniqueRule(
                UniqueRule.isOneText(parts) ? label
                        : label + " " + parts.stream().map(part -> signature(type, part)).toList(),
                label, declared.members, parts, converters(type.type(), declared.members), false);
    }

    /** A claim has the name of its constant, so stored instances claim anew when one is renamed. */
    private static String signature(ActorTypeDefinition<?> type, UniquePart part) {
        Map<String, String> renamed = FormerConstants.of(classesOf(type.type(), part.field()).getLast());
        return part.signature() + (renamed.isEmpty() ? "" : " " + renamed);
    }

    private static List<UniquePart> parts(ActorTypeDefinition<?> type, String member, boolean ignoreCase) {
        KeyDefinition key = type.key();
        if (key != null && key.name().equals(member)) {
            throw new IllegalArgumentException(
                    type.name() + "." + member + " is the key, which is unique already; remove @Unique");
        }
        List<StateField> state = type.layout().fields().stream().filter(field -> !field.isHidden()).toList();
        List<UniquePart> parts = new ArrayList<>();
        for (StateField field : state) {
            if ((field.name() + ".").startsWith(member + ".")) {
                requireValue(type, field);
                boolean ofKey = key != null && member.startsWith(key.name() + ".");
                parts.add(new UniquePart(member, field, ofKey ? null : spelling(type, field, ignoreCase), ofKey));
            }
        }
        if (parts.isEmpty()) {
            throw new IllegalArgumentException(type.name() + "." + member + " has @Unique, but is no state; use one of "
                    + state.stream().map(StateField::name).toList());
        }
        return parts;
    }

    private static void requireValue(ActorTypeDefinition<?> type, StateField field) {
        boolean isValue = switch (field.kind()) {
            case ALARM, ANSWER, EXTERNAL -> false;
            case STRING, DECIMAL, BYTES -> !field.isPacked();
            default -> !field.kind().hasTail();
        };
        if (!isValue) {
            throw new IllegalArgumentException(type.name() + "." + field.name() + " has @Unique, but is a collection or"
                    + " a handle; name single values in @UniqueTogether(fields = ...) on the class");
        }
    }

    private static @Nullable Spelling spelling(ActorTypeDefinition<?> type, StateField field, boolean ignoreCase) {
        if ((field.kind() != FieldKind.STRING && field.kind() != FieldKind.TEXT) || isInAddress(type.type(), field)) {
            return null;
        }
        // A converter has chosen the spelling of its texts already.
        return ignoreCase ? Spelling.IGNORING_CASE : field.form() == null ? Spelling.EXACT : null;
    }

    /** A layout does not tell an address from its key, so this follows the field's path through the classes. */
    private static boolean isInAddress(Class<?> actor, StateField field) {
        return classesOf(actor, field).contains(KeyAddress.class);
    }

    /** The actor's class, and then the class at each step of a field's path. */
    private static List<Class<?>> classesOf(Class<?> actor, StateField field) {
        List<Class<?>> classes = new ArrayList<>(List.of(actor));
        for (String step : field.name().split("\\.", -1)) {
            classes.add(content(typesOf(classes.getLast(), step).findFirst().orElse(Object.class)));
        }
        return classes;
    }

    private static Stream<Type> typesOf(Class<?> holder, String member) {
        Stream<Type> fields = Stream.of(holder.getDeclaredFields())
                .filter(field -> field.getName().equals(member))
                .map(Field::getGenericType);
        Stream<Type> getters = Stream.of(holder.getDeclaredMethods())
                .filter(method -> isGetter(method, member))
                .map(Method::getGenericReturnType);
        return Stream.concat(Stream.concat(fields, getters), above(holder).flatMap(above -> typesOf(above, member)));
    }

    private static Class<?> content(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type raw = generic.getRawType();
            return content(raw.equals(Optional.class) ? generic.getActualTypeArguments()[0] : raw);
        }
        return type instanceof Class<?> plain ? plain : Object.class;
    }
}
