package io.kay.internal.storage.migration;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.guard.UserCode;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.form.ValueType;
import io.kay.upgrade.Backfill;

/**
 * Finds the value of one parameter of a migration: what it would be if each earlier migration had had a release of its
 * own. One thread.
 *
 * <p>There are two candidates. The <em>given</em> value is what an earlier migration has returned, else the stored
 * field, else the parameter's {@code @Backfill} or absence. The <em>made</em> value is in the present field, on which
 * the earlier migrations work. Once one of those has changed the field, a parameter of a former type may mean either:
 * the author may have released both methods together, and expect the stored value. So it gets the made value only if
 * the method replaces the field, which would otherwise undo the earlier change. Any other difference refuses the start.
 */
final class MigrationArgument {

    final ValueType.Component parameter;
    final String storedName;
    /** Null if the class no longer has the field. */
    final @Nullable Field field;
    /** Whether the field has the parameter's type. */
    final boolean hasPresentType;

    private final MigrationMethod method;
    /** Null if no field of its name is stored. */
    private final TakenFields.@Nullable Part stored;
    private final TakenFields.@Nullable Part present;
    /** Null unless an earlier migration returns the value, perhaps under a former name. */
    private final @Nullable String returnedAs;
    /** The earlier migrations that may change the field after the given value was made. */
    private final List<MigrationStep> writers;
    private final boolean takenBefore;
    private final boolean replaces;

    MigrationArgument(RegisteredType<?> type, MigrationMethod method, ValueType.Component parameter, StateLayout old,
            List<MigrationStep> earlier) {
        this.method = method;
        this.parameter = parameter;
        StateLayout now = type.definition().layout();
        Field successor = FormerFields.successor(type.type(), parameter.name())
                .filter(found -> TakenFields.names(now).contains(found.getName()))
                .orElse(null);
        field = successor;
        present = successor == null ? null : TakenFields.Part.of(now, Set.of(successor.getName()));
        hasPresentType = successor != null && successor.getGenericType().equals(parameter.field().getGenericType());
        replaces = successor != null && method.replaces(successor);
        List<String> aliases = Stream.concat(Stream.of(parameter.field()), Stream.ofNullable(successor))
                .flatMap(FormerFields::names)
                .toList();
        Set<String> names = TakenFields.names(old);
        names.removeIf(name -> name.startsWith("#"));
        storedName = aliases.stream().filter(names::contains).findFirst().orElse(parameter.name());
        stored = names.contains(storedName) ? TakenFields.Part.of(old, Set.of(storedName)) : null;
        takenBefore = earlier.stream().flatMap(MigrationStep::taken).anyMatch(storedName::equals);
        List<MigrationStep> since =
                earlier.reversed().stream().takeWhile(step -> step.returned().noneMatch(aliases::contains)).toList();
        returnedAs = since.size() == earlier.size() ? null
                : earlier.reversed().get(since.size()).returned().filter(aliases::contains).findFirst().orElseThrow();
        writers = since.reversed().stream().filter(step -> successor != null && step.mayChange(successor)).toList();
        if (stored == null && !hasPresentType && returnedAs == null && !(parameter.type() instanceof ValueType.Option)
                && !parameter.field().isAnnotationPresent(Backfill.class)) {
            throw new SnapshotException(type.name() + ": " + method + " takes " + storedName
                    + ", but the stored fields are " + names + ". Correct the parameter's name. If only a skipped"
                    + " release had that field, give the parameter @Backfill or @Nullable, or let an earlier"
                    + " migration return it in a record");
        }
        if (successor != null && present != null) {
            for (MigrationStep writer : writers) {
                writer.watch(successor, present);
            }
        }
    }

    boolean isStored() {
        return stored != null;
    }

    /** Throws what the constructors of the parameter's type throw, or a {@link MigratedInstance.Refusal}. */
    @Nullable
    Object value(MigratedInstance instance) {
        boolean takesField = hasPresentType && returnedAs == null;
        boolean inRow = returnedAs == null && !instance.unconverted.contains(storedName) && (isStored() || takesField);
        if (takesField && inRow) {
            return read(present, instance.current());
        }
        // Assigning the value that the row had anyway leaves no trace, which matters if that was not the given one.
        List<MigrationStep> changers = writers.stream()
                .filter(step -> instance.wasChanged(step, Objects.requireNonNull(field).getName())
                        || (!inRow && step.replaces(Objects.requireNonNull(field))))
                .toList();
        if (changers.isEmpty()
                && (inRow || returnedAs != null || (writers.isEmpty() && !(takesField && takenBefore)))) {
            return given(instance);
        }
        UserCode.Outcome<Object> made = FormerValues.attempt(parameter.name(), parameter.type(),
                Objects.requireNonNull(present).value(instance.current()));
        if (made.returned() && !changers.isEmpty() && (takesField || replaces)) {
            return made.value();
        }
        UserCode.Outcome<Object> given = UserCode.call(() -> given(instance));
        if (takesField && !given.returned() && !(given.failure() instanceof OutOfMemoryError)) {
            return read(present, instance.current()); // the field has its present type since an earlier migration
        } else if (writers.isEmpty() || (made.returned() && Objects.deepEquals(made.value(), given.value()))) {
            return given(instance);
        }
        MigrationMethod earlier = (changers.isEmpty() ? writers : changers).getLast().method;
        throw new MigratedInstance.Refusal(method + " takes " + parameter.name() + ", which " + earlier
                + (changers.isEmpty() ? " may have" : " has") + " changed during this start, so kay cannot tell which"
                + " value it is to get. " + wayOut(earlier));
    }

    private @Nullable Object given(MigratedInstance instance) {
        return returnedAs != null ? instance.returned.get(returnedAs) : read(stored, instance.stored);
    }

    /** What to do if the value cannot get from an earlier migration to this one. */
    String wayOut(MigrationMethod earlier) {
        return "First start a release that has " + earlier.name() + " but not " + method.name() + ". Or let "
                + earlier.name() + " take " + parameter.name() + " as a parameter, and return what " + method.name()
                + " is to get in a record with the component " + parameter.name();
    }

    private @Nullable Object read(TakenFields.@Nullable Part part, InstanceBytes instance) {
        Object shown = part == null ? null : part.value(instance);
        boolean lacking = part == null || (shown == null && !(parameter.type() instanceof ValueType.Option));
        Backfill backfill = lacking ? parameter.field().getAnnotation(Backfill.class) : null;
        return backfill != null ? FormerValues.parse(parameter.type(), backfill.value())
                : FormerValues.ofAnyDepth(parameter.name(), parameter.type(), shown);
    }
}
