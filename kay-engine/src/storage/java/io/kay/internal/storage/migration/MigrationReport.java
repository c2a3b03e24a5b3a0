package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.guard.Text;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.schema.DeepValues;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.row.redact.HiddenValues;

/** Shows the instances of one actor type in a dry run and in a refusal, without their hidden values. One thread. */
final class MigrationReport {

    private static final int EXAMPLES = 3;
    /** A migration may change few instances, and comparing all would take longer than migrating them. */
    private static final int COMPARED = 1000;

    private final RegisteredType<?> type;
    private final HiddenFields hidden;
    private final Set<String> hiddenBefore;
    private final List<String> changed = new ArrayList<>();
    private final List<String> unchanged = new ArrayList<>();
    private int compared;

    MigrationReport(RegisteredType<?> type, StateLayout old, List<MigrationStep> steps) {
        this.type = type;
        this.hidden = HiddenFields.of(type.type());
        // A stored layout does not say what was hidden. So a former field is, if any field is now.
        Set<String> present = TakenFields.names(type.definition().layout());
        Set<String> taken = steps.stream().flatMap(MigrationStep::taken).collect(Collectors.toSet());
        hiddenBefore = TakenFields.names(old);
        hiddenBefore.removeIf(name -> present.contains(name) ? hidden.at(name).isEmpty()
                : hidden.isEmpty() && (taken.contains(name) || FormerFields.successor(type.type(), name).isPresent()));
        steps.stream().flatMap(MigrationStep::hidden).forEach(hiddenBefore::add);
    }

    private static SequencedMap<String, Object> state(InstanceStore store, int row) {
        return StateReader.excerpt(store.layout(), store.chunk(row), store.offset(row), store.tails());
    }

    /** Names an instance by its id, as logs and exceptions leave out keys. */
    String name(long id) {
        return type.name() + " " + new Id<>(id);
    }

    private static String line(@Nullable Object value) {
        return DeepValues.call(() -> String.valueOf(value)).replaceAll("\\R|\\p{Cc}", " ");
    }

    /** Considers a migrated instance as an example. */
    void offer(InstanceStore from, InstanceStore to, int row) {
        if (changed.size() == 2 * EXAMPLES || compared == COMPARED) {
            return;
        }
        compared++;
        SequencedMap<String, Object> before = state(from, row);
        SequencedMap<String, Object> after = state(to, row);
        List<String> lines = DeepValues.call(() -> before.equals(after)) ? unchanged : changed;
        if (lines.size() < 2 * EXAMPLES) {
            before.replaceAll((name, value) -> hiddenBefore.contains(name) ? HiddenFields.WHOLE.mask(value) : value);
            lines.add(name(to.id(row)) + " before: " + line(before));
            lines.add(name(to.id(row)) + " after: " + line(hidden.maskState(after)));
        }
    }

    /** Two lines for each example. Instances that have changed come first. */
    List<String> examples() {
        return Stream.concat(changed.stream(), unchanged.stream()).limit(2 * EXAMPLES).toList();
    }

    SnapshotException failure(MigrationMethod method, InstanceBytes stored, MigrationCalls calls, int row,
            Throwable thrown) {
        HiddenValues values = new HiddenValues();
        values.addState(hidden, state(calls.store, row));
        values.addState(HiddenFields.WHOLE, TakenFields.Part.of(stored.layout(), hiddenBefore).read(stored));
        values.blankIn(thrown);
        return new SnapshotException(name(calls.store.id(row)) + ": " + method + " has failed with "
                + line(Text.of(thrown)) + calls.missingBeans()
                + ". The start is refused, and nothing was changed. Correct the method, or that instance",
                HiddenValues.loggable(thrown));
    }
}
