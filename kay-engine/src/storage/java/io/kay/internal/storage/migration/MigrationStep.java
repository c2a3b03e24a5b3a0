package io.kay.internal.storage.migration;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.hidden.Hidden;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/**
 * One migration that is due. It refuses the start where its result could differ from the one that it would have in a
 * release of its own, or where it would lose a value without saying so. One thread.
 */
final class MigrationStep {

    final MigrationMethod method;
    private final List<MigrationArgument> arguments = new ArrayList<>();
    private final ValueType.@Nullable Composite result;
    /** The collections that it takes in a former type, which start empty as they would else have each element twice. */
    private final List<MigrationArgument> refilled = new ArrayList<>();
    /** The collections that it is the first to work on, without having emptied them. */
    private final List<MigrationArgument> filled = new ArrayList<>();
    /** The arguments of later migrations whose fields it reads, although those may not have their values yet. */
    private final List<MigrationArgument> readEarly = new ArrayList<>();
    /** By name, the fields that it may change and a later migration takes. */
    private final Map<String, TakenFields.Part> watched = new HashMap<>();
    /** The answers of the scan of its code, which are needed for each instance. */
    private final Map<Field, Boolean> replaced = new HashMap<>();

    MigrationStep(RegisteredType<?> type, MigrationMethod method, StateLayout old, List<MigrationStep> earlier) {
        this.method = method;
        Class<?> returned = method.method().getReturnType();
        this.result = ValueTypes.of(returned, type.type()) instanceof ValueType.Composite whole ? whole : null;
        for (ValueType.Component parameter : ((ValueType.Composite) ValueTypes.of(method.parameters(), type.type()))
                .components()) {
            MigrationArgument argument = new MigrationArgument(type, method, parameter, old, earlier);
            arguments.add(argument);
            if (argument.field != null && argument.isStored()) {
                plan(argument, argument.field, earlier);
            }
        }
    }

    private void plan(MigrationArgument argument, Field field, List<MigrationStep> earlier) {
        List<MigrationStep> unaware = earlier.stream().takeWhile(step -> !step.sets(field)).toList();
        unaware.stream().filter(step -> step.readsOnlyField(field)).forEach(step -> step.readEarly.add(argument));
        if (method.fills(field) && !argument.hasPresentType
                && (!replaces(field) || earlier.stream().noneMatch(step -> step.uses(field)))) {
            refilled.add(argument);
        }
        if (method.fills(field) && !replaces(field) && unaware.size() == earlier.size()) {
            filled.add(argument);
        }
    }

    /** Refuses a result that is meant for a field of the class, but does not get there before it is needed. */
    static void requireResultsUsed(RegisteredType<?> type, List<MigrationStep> steps) {
        for (int i = 0; i < steps.size(); i++) {
            MigrationStep step = steps.get(i);
            List<MigrationStep> later = steps.subList(i + 1, steps.size());
            step.returned().flatMap(name -> FormerFields.successor(type.type(), name).stream()).forEach(field -> {
                List<MigrationStep> unaware = later.stream().takeWhile(each -> !each.sets(field)).toList();
                if (!step.mayChange(field) && (unaware.size() == later.size()
                        || unaware.stream().anyMatch(each -> each.readsOnlyField(field)))) {
                    throw new SnapshotException(type.name() + ": " + step.method + " returns " + field.getName()
                            + ", but a result only goes to the parameters of later migrations, so the field would"
                            + " lack it. Nothing was changed. Let " + step.method.name() + " assign this."
                            + field.getName() + " too");
                }
            });
        }
    }

    /** The stored fields that no migration takes, and whose values the first one that uses them replaces. */
    static Stream<String> overwritten(Class<?> actor, StateLayout old, List<MigrationStep> steps) {
        return steps.isEmpty() ? Stream.of()
                : TakenFields.names(old)
                        .stream()
                        .filter(name -> steps.stream().flatMap(MigrationStep::taken).noneMatch(name::equals))
                        .filter(name -> FormerFields.successor(actor, name)
                                .flatMap(field -> steps.stream()
                                        .filter(step -> step.uses(field))
                                        .findFirst()
                                        .filter(step -> step.replaces(field)))
                                .isPresent());
    }

    boolean mayChange(Field field) {
        return method.mayChange(List.of(field.getName()));
    }

    boolean replaces(Field field) {
        return replaced.computeIfAbsent(field, method::replaces);
    }

    private boolean uses(Field field) {
        return mayChange(field) || method.mayRead(field);
    }

    private boolean takes(Field field) {
        return arguments.stream().anyMatch(argument -> field.equals(argument.field));
    }

    /** Whether a field has its value after this migration, even if the conversion could not give it one. */
    private boolean sets(Field field) {
        return replaces(field) || (takes(field) && mayChange(field));
    }

    private boolean readsOnlyField(Field field) {
        return method.mayRead(field) && !takes(field);
    }

    /** Has it note for each instance whether it changes a field. */
    void watch(Field field, TakenFields.Part part) {
        watched.put(field.getName(), part);
    }

    /** The names of the components of its result. */
    Stream<String> returned() {
        return result == null ? Stream.of() : result.components().stream().map(ValueType.Component::name);
    }

    /** The names of the stored fields that it takes. */
    Stream<String> taken() {
        return arguments.stream().filter(MigrationArgument::isStored).map(argument -> argument.storedName);
    }

    /** Those whose successors start empty. */
    Stream<String> refilled() {
        return refilled.stream().map(argument -> argument.storedName);
    }

    /** Those whose parameters hide something. */
    Stream<String> hidden() {
        return arguments.stream()
                .filter(argument -> hides(argument.parameter, new HashSet<>()))
                .map(argument -> argument.storedName);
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

    /** Migrates an instance. Throws what the user's code throws, or a {@link MigratedInstance.Refusal}. */
    void run(MigrationCalls calls, TakenFields fields, MigratedInstance instance) {
        for (MigrationArgument later : readEarly) {
            if (instance.unconverted.contains(later.storedName)) {
                throw new MigratedInstance.Refusal(method + " reads " + later.parameter.name() + ", which gets its"
                        + " value only from a later migration. " + later.wayOut(method));
            }
        }
        @Nullable
        Object[] values = new Object[arguments.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments.get(i).value(instance);
        }
        Map<String, List<ByteBuffer>> before = new HashMap<>();
        watched.forEach((name, field) -> before.put(name, field.bytes(instance.current())));
        Object value = calls.call(method.number(), instance.row, values);
        watched.forEach((name, field) -> {
            if (!field.bytes(instance.current()).equals(before.get(name))) {
                instance.noteChange(this, name);
            }
        });
        for (MigrationArgument collection : filled) {
            if (instance.unconverted.contains(collection.storedName)
                    && fields.lacksElements(collection.storedName, instance)) {
                throw new MigratedInstance.Refusal(method + " would lose elements. " + whyEmpty(collection));
            }
        }
        if (result != null) {
            Object record = Objects.requireNonNull(value, "It has returned null; return a record");
            for (ValueType.Component part : result.components()) {
                instance.returned.put(part.name(), result.get(record, part));
            }
        }
    }

    /** Sentences for the end of a failure, which a collection that was unexpectedly empty may have caused. */
    String emptyCollections(MigratedInstance instance) {
        return String.join("", filled.stream()
                .filter(collection -> instance.unconverted.contains(collection.storedName))
                .map(collection -> ". " + whyEmpty(collection))
                .toList());
    }

    private String whyEmpty(MigrationArgument collection) {
        String field = "this." + Objects.requireNonNull(collection.field).getName();
        return field + " starts empty, as "
                + (collection.hasPresentType ? "kay cannot convert all its elements"
                        : "the method takes it in a former type")
                + ". If the method puts in all that is to stay, begin it with " + field + ".clear()"
                + (collection.hasPresentType ? ""
                        : ". To change only some elements, where kay can convert all, remove the parameter or give it"
                                + " the field's type");
    }
}
