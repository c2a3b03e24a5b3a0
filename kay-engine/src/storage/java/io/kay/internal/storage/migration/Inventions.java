package io.kay.internal.storage.migration;

import java.lang.invoke.MethodType;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.SnapshotException;
import io.kay.annotation.RequestId;
import io.kay.internal.row.form.ValueType;
import io.kay.sim.SeededRandom;

/**
 * Finds the new fields and components whose value kay would have to invent for what is stored without them. Java gives
 * a new text, enum, time, box or record null, but unless it may be absent, its bytes would read as an empty text, the
 * first constant, 1970 or zero. A primitive's zero and an empty collection are no inventions.
 */
final class Inventions {

    /** The zeros of these say that there is no value, or no element. */
    private static final Set<Class<?>> HONEST = Set.of(Id.class, Answer.class, SeededRandom.class, byte[].class);

    private Inventions() {}

    /** The paths that would be invented in a value that is new as a whole. */
    static List<String> within(String path, Backfills backfills) {
        ValueType type = backfills.type(path);
        if (type instanceof ValueType.Option || type instanceof ValueType.Unsupported
                || type instanceof ValueType.Sequence || type instanceof ValueType.Mapping || type.type().isPrimitive()
                || HONEST.contains(type.type()) || backfills.isGiven(path) || isRequestId(path, backfills)) {
            return List.of();
        } else if (type instanceof ValueType.Composite whole && backfills.initial(path) != null) {
            return whole.components()
                    .stream()
                    .flatMap(part -> within(Backfills.path(path, part.name()), backfills).stream())
                    .toList();
        }
        return List.of(path);
    }

    /** An empty text is no request id, and {@link StoredClass} refuses the other types. */
    private static boolean isRequestId(String path, Backfills backfills) {
        return backfills.type(Backfills.parent(path)) instanceof ValueType.Composite message && Stream
                .ofNullable(message.type().getRecordComponents())
                .flatMap(Stream::of)
                .anyMatch(part -> part.getName().equals(path) && part.isAnnotationPresent(RequestId.class));
    }

    /**
     * The refusal for the instances of an actor type.
     *
     * @param past its migrations
     */
    static SnapshotException inInstances(String type, Collection<String> paths, Backfills backfills,
            MigrationSketch.Past past) {
        StringBuilder text = new StringBuilder("The stored instances of " + type + " lack values that this version"
                + " adds, and kay invents none. Nothing was changed.");
        boolean isPlain = backfills.nextMigration() > 0;
        for (String path : paths) {
            text.append("\n  " + type + "." + FieldChanges.shown(path) + ": " + waysOut(path, backfills));
            if (isPlain && Backfills.parent(path).isEmpty()) {
                text.append(", or give it an initializer: " + declaration(path, backfills) + " = ...;");
            }
        }
        List<String> fields = paths.stream().map(Backfills::outermost).distinct().toList();
        return new SnapshotException(!isPlain ? text.toString()
                : text + "\n  Or assign " + String.join(", ", fields) + " in each instance, by a migration that is not"
                        + " online:" + MigrationSketch.assigning(fields, backfills, past));
    }

    /** The clause that refuses a message or an answer. */
    static String inValue(Collection<String> paths, Backfills backfills) {
        return paths.stream()
                .map(path -> FieldChanges.shown(path) + " is new, and kay invents no value for it; "
                        + waysOut(path, backfills))
                .collect(Collectors.joining(". "));
    }

    private static String waysOut(String path, Backfills backfills) {
        ValueType type = backfills.type(path);
        String declared = declaration(path, backfills);
        return "declare it as @Nullable " + (type.type().isPrimitive() ? boxed(type.type()) + " " + Backfills.name(path)
                : declared) + switch (type.present()) {
                    case ValueType.Composite _ -> ", or give each of its components a @Backfill";
                    case ValueType.Sequence _,ValueType.Mapping _ -> "";
                    case ValueType other when !takesBackfill(other.type()) -> "";
                    default -> ", or as @Backfill(\"...\") " + declared;
                };
    }

    private static boolean takesBackfill(Class<?> type) {
        return type != KeyAddress.class && !HONEST.contains(type);
    }

    private static String boxed(Class<?> primitive) {
        return MethodType.methodType(primitive).wrap().returnType().getSimpleName();
    }

    private static String declaration(String path, Backfills backfills) {
        Class<?> type = backfills.type(path).type();
        return type.getSimpleName() + (type.getTypeParameters().length == 0 ? " " : "<...> ") + Backfills.name(path);
    }
}
