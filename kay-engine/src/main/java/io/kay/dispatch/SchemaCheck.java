package io.kay.dispatch;

import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.kay.Actor;
import io.kay.Id;
import io.kay.IdMap;
import io.kay.KeyAddress;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.TextMap;
import io.kay.annotation.ActorTrait;
import io.kay.message.MessageCodec;
import io.kay.message.QuestionCodec;
import io.kay.state.FieldKind;
import io.kay.state.StateField;

/**
 * Checks generated code that has no {@code CompiledAgainst}, as far as it describes itself: the loaded classes must give the
 * layout of its rows and the schemas of its messages.
 */
final class SchemaCheck {

    private static final Set<Class<?>> WITH_ELEMENTS =
            Set.of(RecordList.class, LongMap.class, IdMap.class, TextMap.class);

    /** Where the next text of a schema or the next value of a row comes from. */
    private record Piece(Class<?> owner, String text) {}

    private final List<Piece> pieces = new ArrayList<>();
    /** The records around the one that is described: a record may hold a list of itself. */
    private final Deque<LoadedType> around = new ArrayDeque<>();
    /** False after an address whose key is not known. */
    private boolean complete = true;

    private SchemaCheck() {}

    static void requireMessage(MessageCodec<?> codec) {
        Class<?> type = codec.type();
        MessageCodec.Kind kind = Question.class.isAssignableFrom(type) ? MessageCodec.Kind.QUESTION
                : Message.class.isAssignableFrom(type) ? MessageCodec.Kind.MESSAGE : MessageCodec.Kind.SPAWNING;
        if (kind != codec.kind()) {
            throw StaleDefinitionException.differs(type, type, List.of(word(codec.kind())), List.of(word(kind)));
        }
        try {
            LoadedType message = LoadedType.of(type);
            new SchemaCheck().requireSchema(type, message, codec.schema().replaceFirst(" with a key$", ""));
            if (codec instanceof QuestionCodec<?, ?> question) {
                new SchemaCheck().requireSchema(type, message.as(Question.class).argument(1), question.answerSchema());
            }
        } catch (TypeNotPresentException _) {
            // The A of an Id<A> may be absent, and the code runs.
        } catch (NoClassDefFoundError e) {
            throw StaleDefinitionException.lacks(type, e);
        }
    }

    private void requireSchema(Class<?> origin, LoadedType type, String expected) {
        schema(type, origin);
        String loaded = String.join("", pieces.stream().map(Piece::text).toList());
        if (!complete || loaded.equals(expected)) {
            return;
        }
        Class<?> changed = origin;
        int at = 0;
        for (Piece piece : pieces) {
            if (!expected.startsWith(piece.text, at)) {
                changed = piece.owner;
                break;
            }
            at += piece.text.length();
        }
        throw StaleDefinitionException.differs(origin, changed, List.of(expected), List.of(loaded));
    }

    /** As {@code Schemas} in the processor. */
    private void schema(LoadedType type, Class<?> owner) {
        Class<?> raw = type.raw();
        if (raw == KeyAddress.class) {
            key(type).ifPresent(key -> schema(key, owner));
        } else if (raw.isArray() || raw == List.class || raw == Map.class) {
            add(owner, "[");
            schema(type.argument(0), owner);
            if (raw == Map.class) {
                add(owner, ": ");
                schema(type.argument(1), owner);
            }
            add(owner, "]");
        } else if (raw == Optional.class) {
            schema(type.argument(0), owner);
            add(owner, "?");
        } else if (!raw.isRecord() || raw == Id.class) {
            add(raw.isEnum() ? raw : owner, word(raw));
        } else if (around.contains(type)) {
            add(owner, raw.getSimpleName());
        } else {
            around.push(type);
            add(owner, "(");
            String separator = "";
            for (RecordComponent component : raw.getRecordComponents()) {
                add(raw, separator + component.getName() + " ");
                schema(type.resolve(component.getGenericType()), raw);
                separator = ", ";
            }
            add(raw, ")");
            around.pop();
        }
    }

    private void add(Class<?> owner, String text) {
        pieces.add(new Piece(owner, text));
    }

    /** The type of the key in a {@code KeyAddress}. */
    private Optional<LoadedType> key(LoadedType address) {
        Class<?> actor = address.argument(0).raw();
        Optional<LoadedType> key = ActorTypeDefinitions.keyName(actor).map(getters(actor)::get);
        complete &= key.isPresent();
        return key;
    }

    static void requireState(ActorTypeDefinition<?> definition) {
        Class<?> type = definition.type();
        for (Class<?> each : LoadedType.hierarchy(type)) {
            if (each.isAnnotationPresent(ActorTrait.class) && !definition.traits().contains(each)) {
                throw StaleDefinitionException.differs(type, type, List.of(), List.of("the trait " + each.getName()));
            }
        }
        Map<String, List<String>> stored = new TreeMap<>();
        for (StateField field : definition.layout().fields()) {
            if (!field.isHidden()) {
                values(field, field.name(),
                        stored.computeIfAbsent(field.name().split("\\.", -1)[0], _ -> new ArrayList<>()));
            }
        }
        try {
            Map<String, LoadedType> getters = getters(type);
            Set<String> names = new TreeSet<>(stored.keySet());
            names.addAll(getters.keySet());
            for (String name : names) {
                SchemaCheck check = new SchemaCheck();
                Optional.ofNullable(getters.get(name)).ifPresent(loaded -> check.values(loaded, name, type));
                check.requireValues(type, stored.getOrDefault(name, List.of()));
            }
        } catch (TypeNotPresentException | NoClassDefFoundError _) {
            // Reflection loads each class that any method names. Such a class may be absent, and the code runs.
        }
    }

    private void requireValues(Class<?> origin, List<String> expected) {
        List<String> loaded = pieces.stream().map(Piece::text).toList();
        if (complete && !loaded.equals(expected)) {
            int first = 0;
            while (first < Math.min(expected.size(), loaded.size() - 1)
                    && loaded.get(first).equals(expected.get(first))) {
                first++;
            }
            throw StaleDefinitionException.differs(origin, pieces.isEmpty() ? origin : pieces.get(first).owner,
                    expected, loaded);
        }
    }

    /** The types of the state by name. */
    private static Map<String, LoadedType> getters(Class<?> actor) {
        Map<String, Method> nearest = new TreeMap<>();
        for (Class<?> each : LoadedType.hierarchy(actor)) {
            for (Method method : each.getDeclaredMethods()) {
                if (method.getParameterCount() == 0 && method.getReturnType() != void.class && !method.isSynthetic()
                        && !Modifier.isStatic(method.getModifiers()) && !Modifier.isPrivate(method.getModifiers())) {
                    nearest.merge(method.getName(), method, (known, other) -> overrides(other, known) ? other : known);
                }
            }
        }
        Map<String, LoadedType> getters = new TreeMap<>();
        nearest.forEach((name, method) -> {
            if (Modifier.isAbstract(method.getModifiers()) && method.getDeclaringClass() != Actor.class) {
                getters.put(name,
                        LoadedType.of(actor).as(method.getDeclaringClass()).resolve(method.getGenericReturnType()));
            }
        });
        return getters;
    }

    /** The method of a class wins over that of an interface, and that of a subtype over that of its supertype. */
    private static boolean overrides(Method method, Method other) {
        Class<?> declaring = method.getDeclaringClass();
        return declaring.isInterface() == other.getDeclaringClass().isInterface()
                ? other.getDeclaringClass().isAssignableFrom(declaring)
                : !declaring.isInterface();
    }

    private static void values(StateField field, String path, List<String> values) {
        FieldKind kind = field.holdsRecordsWithTexts() ? field.kind().withFixedElements() : field.kind();
        values.add(path + " " + switch (kind) {
            case ENUM -> braced(field.constants());
            case STRING -> "text";
            case LONG_TEXT_MAP -> word(FieldKind.LONG_MAP);
            case ID_TEXT_MAP -> word(FieldKind.ID_MAP);
            default -> word(kind);
        });
        if (kind != FieldKind.TEXT_LIST) {
            field.element()
                    .forEach(each -> values(each, field.holdsPlainValues() ? path : path + "." + each.name(), values));
        }
    }

    /** As {@code RowLayout} in the processor. */
    private void values(LoadedType type, String path, Class<?> owner) {
        Class<?> raw = type.raw();
        if (raw == KeyAddress.class) {
            key(type).ifPresent(key -> values(key, path, owner));
        } else if (raw.isRecord() && raw != Id.class && !around.contains(type)) {
            around.push(type);
            for (RecordComponent component : raw.getRecordComponents()) {
                values(type.resolve(component.getGenericType()), path + "." + component.getName(), raw);
            }
            around.pop();
        } else {
            add(raw.isEnum() ? raw : owner, path + " " + word(raw));
            if (WITH_ELEMENTS.contains(raw)) {
                values(type.argument(type.arguments().size() - 1), path, owner);
            }
        }
    }

    private static String word(Class<?> type) {
        if (type.isEnum()) {
            return braced(LoadedType.constants(type));
        }
        return switch (type.getName()) {
            case "java.lang.String" -> "text";
            case "java.math.BigDecimal" -> "decimal";
            case "[B" -> "bytes";
            default -> MethodType.methodType(type)
                    .unwrap()
                    .returnType()
                    .getSimpleName()
                    .replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", "_")
                    .toLowerCase(Locale.ROOT);
        };
    }

    private static String word(Enum<?> kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static String braced(List<String> constants) {
        return "{" + String.join(", ", constants) + "}";
    }
}
