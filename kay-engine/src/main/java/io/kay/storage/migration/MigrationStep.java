package io.kay.storage.migration;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.form.ValueType;
import io.kay.form.ValueTypes;
import io.kay.hidden.Hidden;
import io.kay.plain.MigrationMethod;
import io.kay.route.RegisteredType;
import io.kay.state.InstanceBytes;
import io.kay.state.StateLayout;
import io.kay.upgrade.Backfill;

/**
 * One migration that is due, and where its arguments come from. An argument is what it would be if each earlier migration
 * had had a release of its own. So the first of these counts: what an earlier migration has returned, the present field
 * of the same type, the stored field, and the parameter's {@code @Backfill} or absence. One thread.
 */
final class MigrationStep {

    final MigrationMethod method;
    private final List<Argument> arguments = new ArrayList<>();
    private final ValueType.@Nullable Composite result;

    /**
     * @param stored null if no field of its name is stored
     * @param present null unless the class has the field with the parameter's type
     * @param takenBefore whether an earlier migration of this start has had the field as a parameter
     */
    private record Argument(ValueType.Component parameter, String storedName, TakenFields.@Nullable Part stored,
            TakenFields.@Nullable Part present, boolean takenBefore) {}

    MigrationStep(RegisteredType<?> type, MigrationMethod method, StateLayout old, List<MigrationStep> earlier) {
        this.method = method;
        Class<?> returned = method.method().getReturnType();
        this.result = ValueTypes.of(returned, type.type()) instanceof ValueType.Composite whole ? whole : null;
        Set<String> names = TakenFields.names(old);
        names.removeIf(name -> name.startsWith("#"));
        for (ValueType.Component parameter : ((ValueType.Composite) ValueTypes.of(method.parameters(), type.type()))
                .components()) {
            Optional<Field> successor = TakenFields.successor(type.type(), parameter.name());
            String name = Stream.concat(Stream.of(parameter.field()), successor.stream())
                    .flatMap(FormerValues::names)
                    .filter(names::contains)
                    .findFirst()
                    .orElse(parameter.name());
            Argument argument = new Argument(parameter, name,
                    names.contains(name) ? TakenFields.Part.of(old, Set.of(name)) : null,
                    successor.filter(field -> field.getGenericType().equals(parameter.field().getGenericType()))
                            .map(field -> TakenFields.Part.of(type.definition().layout(), Set.of(field.getName())))
                            .filter(part -> !part.layout().fields().isEmpty())
                            .orElse(null),
                    earlier.stream().flatMap(MigrationStep::taken).anyMatch(name::equals));
            if (argument.stored == null && argument.present == null && !(parameter.type() instanceof ValueType.Option)
                    && !parameter.field().isAnnotationPresent(Backfill.class)
                    && earlier.stream().noneMatch(step -> step.returns(name))) {
                throw new SnapshotException(type.name() + ": " + method + " takes " + name
                        + ", but the stored fields are " + names + ". Correct the parameter's name. If only a skipped"
                        + " release had that field, give the parameter @Backfill or @Nullable, or let an earlier"
                        + " migration return it in a record");
            }
            arguments.add(argument);
        }
    }

    private boolean returns(String name) {
        return result != null && result.components().stream().anyMatch(part -> part.name().equals(name));
    }

    /** The names of the stored fields that it takes. */
    Stream<String> taken() {
        return arguments.stream().filter(argument -> argument.stored != null).map(Argument::storedName);
    }

    /** Those that it takes in their former type to fill their successors, which would else have each element twice. */
    Stream<String> refilled() {
        return arguments.stream()
                .filter(argument -> argument.stored != null && argument.present == null)
                .map(Argument::storedName)
                .filter(name -> TakenFields.successor(method.actor(), name).filter(method::fills).isPresent());
    }

    /** Those whose parameters hide something. */
    Stream<String> hidden() {
        return arguments.stream()
                .filter(argument -> hides(argument.parameter, new HashSet<>()))
                .map(Argument::storedName);
    }

    private static boolean hides(ValueType.Component part, Set<ValueType> seen) {
        return part.field().isAnnotationPresent(Hidden.class) || hides(part.type(), seen);
    }

    private static boolean hides(ValueType type, Set<ValueType> seen) {
        return switch (type.present()) {
            case ValueType.Sequence all -> hides(all.element(), seen);
            case ValueType.Mapping map -> hides(map.value(), seen);
            case ValueType.Converted converted -> hides(converted.stored(), seen);
            case ValueType.Composite whole ->
                seen.add(whole) && whole.components().stream().anyMatch(part -> hides(part, seen));
            default -> false;
        };
    }

    /**
     * Migrates the instance in a row. Throws what the user's code throws.
     *
     * @param unconverted the stored fields whose values are not in the row
     * @param returned what the earlier migrations have returned for this instance, to which this one adds
     */
    void run(MigrationCalls calls, int row, InstanceBytes stored, Set<String> unconverted,
            Map<String, @Nullable Object> returned) {
        @Nullable
        Object[] values = new Object[arguments.size()];
        for (int i = 0; i < values.length; i++) {
            Argument argument = arguments.get(i);
            ValueType.Component parameter = argument.parameter;
            if (returned.containsKey(parameter.name())) {
                values[i] = returned.get(parameter.name());
            } else if (argument.present != null
                    && (argument.takenBefore || !unconverted.contains(argument.storedName))) {
                values[i] = read(parameter, argument.present, InstanceConversion.instance(calls.store, row));
            } else {
                values[i] = read(parameter, argument.stored, stored);
            }
        }
        Object value = calls.call(method.number(), row, values);
        if (result != null) {
            Object record = Objects.requireNonNull(value, "It has returned null; return a record");
            for (ValueType.Component part : result.components()) {
                returned.put(part.name(), result.get(record, part));
            }
        }
    }

    private static @Nullable Object read(ValueType.Component parameter, TakenFields.@Nullable Part field,
            InstanceBytes instance) {
        Object shown = field == null ? null : field.read(instance).sequencedValues().getFirst();
        boolean lacking = field == null || (shown == null && !(parameter.type() instanceof ValueType.Option));
        Backfill backfill = lacking ? parameter.field().getAnnotation(Backfill.class) : null;
        return backfill != null ? FormerValues.parse(parameter.type(), backfill.value())
                : FormerValues.of(parameter.name(), parameter.type(), shown);
    }
}
