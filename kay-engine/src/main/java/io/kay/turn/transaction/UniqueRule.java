package io.kay.turn.transaction;

import java.lang.IllegalArgumentException;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.dispatch.ActorTypeDefinition;
import io.kay.dispatch.KeyDefinition;
import io.kay.extension.Spelling;
import io.kay.state.FieldKind;
import io.kay.state.RowAccess;
import io.kay.state.StateField;
import io.kay.store.InstanceStore;
import io.kay.transaction.Unique;
import io.kay.turn.TurnState;
import io.kay.turn.request.RequestHash;

/**
 * One field with {@link Unique}.
 *
 * @param name is stored, and is part of each digest. So a changed rule has no claims in common with the one before
 */
public record UniqueRule(String name, StateField field, Spelling spelling) {

    private static final ClassValue<Map<String, Unique>> DECLARED = new ClassValue<>() {
        @Override
        protected Map<String, Unique> computeValue(Class<?> type) {
            Map<String, Unique> found = new TreeMap<>();
            if (type.getClassLoader() != null) {
                Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                        .forEach(above -> found.putAll(get(above)));
                for (Field field : type.getDeclaredFields()) {
                    Optional.ofNullable(field.getAnnotation(Unique.class))
                            .ifPresent(unique -> found.put(field.getName(), unique));
                }
                for (Method getter : type.getDeclaredMethods()) {
                    Optional.ofNullable(getter.getAnnotation(Unique.class))
                            .ifPresent(unique -> found.put(getter.getName(), unique));
                }
            }
            return found;
        }
    };

    /** The rules of an actor type; mostly none. */
    public static List<UniqueRule> of(ActorTypeDefinition<?> type) {
        return DECLARED.get(type.type())
                .entrySet()
                .stream()
                .map(each -> of(type, each.getKey(), each.getValue()))
                .toList();
    }

    private static UniqueRule of(ActorTypeDefinition<?> type, String name, Unique declared) {
        String path = type.name() + "." + name;
        KeyDefinition key = type.key();
        if (key != null && key.name().equals(name)) {
            throw new IllegalArgumentException(path + " is the key, which is unique already; remove @Unique");
        }
        StateField field = type.layout()
                .fields()
                .stream()
                .filter(each -> each.name().equals(name)
                        && (each.kind() == FieldKind.STRING || each.kind() == FieldKind.TEXT))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(path
                        + " has @Unique, but is not state of type String; keep the value in such a field, and annotate that"));
        return declared.ignoreCase() ? new UniqueRule(path + " ignoring case", field, Spelling.IGNORING_CASE)
                : new UniqueRule(path, field, Spelling.EXACT);
    }

    /** The key of the claim of a value; null for a blank one. */
    public @Nullable UUID digest(String value) {
        String canonical = spelling.canonical(value);
        return canonical.isEmpty() ? null
                : RequestHash.digest((name + "\0" + canonical).getBytes(StandardCharsets.UTF_8));
    }

    String value(InstanceStore store, int row) {
        return field.hasTail() ? store.tails().getString(store.chunk(row), store.offset(row), field.offset())
                : RowAccess.getText(MemorySegment.ofArray(store.layout().copy(store.chunk(row), store.offset(row))),
                        field.offset());
    }

    /** The value before the last handler call, which was on this row. */
    String valueBefore(TurnState turn, int row) {
        InstanceStore store = turn.store();
        return field.hasTail() ? store.tails().stringBefore(store.chunk(row), store.offset(row), field)
                : RowAccess.getText(MemorySegment.ofArray(turn.rowBefore(row)), field.offset());
    }
}
