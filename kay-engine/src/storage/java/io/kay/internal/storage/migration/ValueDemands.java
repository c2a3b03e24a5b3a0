package io.kay.internal.storage.migration;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.ActorClasses;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.ValueType;

/**
 * What the classes of one field demand of its values, beyond what the layout says: the constructors of records, the
 * converters, the {@code equals} of the elements of sets, and {@code Integer} as a key. Immutable once it is returned.
 *
 * <p>A snapshot has a line such as {@code checked/1 Product.price 5f1c09e2} for each field that could have such
 * demands, among the {@link StoredBackfills}. The stamp at its end changes with the field's type and with that code. So
 * a start that finds its own line need not read the field's values.
 */
final class ValueDemands {

    private static final String LINE = "checked/1 ";

    /** Keeps reading class files out of all takeovers and snapshots but the first of a process. */
    private static final ClassValue<AtomicReference<@Nullable List<ValueDemands>>> OF_CLASSES = new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable List<ValueDemands>> computeValue(Class<?> actor) {
            return new AtomicReference<>();
        }
    };

    final String name;
    /** The stored fields that hold its value. */
    final List<StateField> fields;
    /** The declared type of the value; for a stored list or map, of an element. */
    final ValueType type;
    final boolean isSet;
    final boolean hasIntegerKeys;
    private final String stamp;
    private boolean runsCode;
    private boolean isReachable = true;

    private record Visit(ValueType type, boolean isCompared) {}

    private ValueDemands(Class<?> actor, String name, List<StateField> fields, Backfills declared) {
        this.name = name;
        this.fields = fields;
        this.type = declared.type(isCollection() ? Backfills.path(name, Backfills.ELEMENT) : name);
        this.isSet = isCollection() && declared.sets().contains(name);
        this.hasIntegerKeys = isCollection() && hasLongKeys(fields.getFirst())
                && ActorClasses.fields(actor).stream().anyMatch(it -> it.getName().equals(name) && hasIntegerKeys(it));
        CodeStamp code = new CodeStamp();
        code.add(FieldSchemas.describe(fields, name) + " " + isSet + " " + hasIntegerKeys);
        visit(type, isSet, code, new HashSet<>());
        this.stamp = code.finish();
    }

    /** A type variable may stand for either class, and is taken for {@code Long}. */
    private static boolean hasIntegerKeys(Field field) {
        return field.getType() == Map.class && field.getGenericType() instanceof ParameterizedType map
                && map.getActualTypeArguments()[0] == Integer.class;
    }

    static List<ValueDemands> of(RegisteredType<?> type) {
        // Volatile reads and writes: any thread may be the first, and all find the same.
        return Objects.requireNonNull(
                OF_CLASSES.get(type.type()).updateAndGet(known -> known != null ? known : find(type)));
    }

    private static List<ValueDemands> find(RegisteredType<?> type) {
        List<StateField> all = type.definition().layout().fields();
        Backfills declared = Backfills.of(type.type());
        return all.stream()
                .filter(ValueDemands::mayHaveDemands)
                .map(field -> Backfills.outermost(field.name()))
                .distinct()
                .map(name -> new ValueDemands(type.type(), name, FieldSchemas.within(all, name), declared))
                .toList();
    }

    /** Spares the fields with simple values all reflection. */
    private static boolean mayHaveDemands(StateField field) {
        return !field.isHidden() && (field.name().contains(".") || field.form() != null || hasLongKeys(field)
                || field.element()
                        .stream()
                        .anyMatch(part -> !part.name().equals(StateField.PLAIN)
                                || part.form() != null));
    }

    private static boolean hasLongKeys(StateField field) {
        return field.kind().withFixedElements() == FieldKind.LONG_MAP;
    }

    /** @param isCompared whether the value is part of an element of a set, or of a key */
    private void visit(ValueType value, boolean isCompared, CodeStamp code, Set<Visit> seen) {
        code.add(value.type().getName());
        switch (value) {
            case ValueType.Option option -> visit(option.element(), isCompared, code, seen);
            case ValueType.Sequence all -> visit(all.element(), isCompared || all.isSet(), code, seen);
            case ValueType.Mapping map -> {
                visit(map.key(), true, code, seen);
                visit(map.value(), isCompared, code, seen);
            }
            case ValueType.Converted converted when !converted.form().isOfJdk() -> {
                add(converted.form().converter(), "fromStored", code);
                if (isCompared) {
                    code.add(converted.type(), "equals");
                }
                visit(converted.stored(), false, code, seen);
            }
            case ValueType.Composite whole when seen.add(new Visit(whole, isCompared)) -> {
                isReachable &= isOpen(whole.type());
                if (whole.type().isRecord() && CodeStamp.hasOwnConstructor(whole.type())) {
                    add(whole.type(), "<init>", code);
                }
                if (isCompared) {
                    add(whole.type(), "equals", code);
                }
                whole.components().forEach(part -> visit(part.type(), isCompared, code, seen));
            }
            default -> {
                // It has no code of the user.
            }
        }
    }

    private void add(Class<?> owner, String method, CodeStamp code) {
        runsCode = true;
        isReachable &= isOpen(owner);
        code.add(owner, method);
    }

    /** Generated code also reaches the classes of a module that is closed to reflection. */
    private static boolean isOpen(Class<?> type) {
        return type.getModule().isOpen(type.getPackageName(), ValueDemands.class.getModule());
    }

    boolean isCollection() {
        return fields.getFirst().name().equals(name) && FieldSchemas.isCollection(fields.getFirst());
    }

    /** Whether code of the user could reject a value, or find two elements equal. */
    boolean runsCode() {
        return runsCode && isReachable;
    }

    /** The beginning of its line, which is the same in all versions. */
    String subject(RegisteredType<?> owner) {
        return LINE + owner.name() + "." + name + " ";
    }

    String line(RegisteredType<?> owner) {
        return subject(owner) + stamp;
    }

    /** The lines for this build. */
    static String lines(Registry registry) {
        return registry.types()
                .stream()
                .flatMap(type -> of(type).stream().map(field -> field.line(type) + "\n"))
                .collect(Collectors.joining());
    }
}
