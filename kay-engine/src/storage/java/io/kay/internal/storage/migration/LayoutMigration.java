package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.ListWords;
import io.kay.internal.row.RowImage;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.StateReader;
import io.kay.internal.storage.file.ManifestWriter;

/** Migrates an actor type from its layout in a snapshot to its current layout, by field name. One thread. */
public final class LayoutMigration {

    private final String type;
    private final StateLayout old;
    private final StateLayout now;
    private final FieldMigration rows;
    /** How the elements of lists and maps change, by current field name. */
    private final Map<String, ElementMigration> elements = new LinkedHashMap<>();
    private final boolean drops;
    private final Findings findings;
    /** By the number of misfits. A migration that repairs values may meet a refusal in each instance. */
    private final Map<Integer, String> sketches = new HashMap<>();
    private final DueMarks marks;
    private final MigrationSketch.Past past;

    /**
     * Compares two layouts.
     *
     * @param type name of the actor type
     * @param old the layout in the snapshot
     * @param now the layout of the class
     * @param backfills those of the class
     */
    public LayoutMigration(String type, StateLayout old, StateLayout now, Backfills backfills) {
        this(type, old, now, backfills, _ -> false);
    }

    /**
     * Compares two layouts, and leaves the sets alone that are known to have no duplicates.
     *
     * @param type name of the actor type
     * @param old the layout in the snapshot
     * @param now the layout of the class
     * @param backfills those of the class
     * @param isSettled see {@link StoredSets#read}
     */
    public LayoutMigration(String type, StateLayout old, StateLayout now, Backfills backfills,
            Predicate<String> isSettled) {
        this(type, old, now, backfills, isSettled, MigrationSketch.Past.NONE);
    }

    /** As above, for instances that may have had migrations. */
    LayoutMigration(String type, StateLayout old, StateLayout now, Backfills backfills, Predicate<String> isSettled,
            MigrationSketch.Past past) {
        this.past = past;
        this.type = type;
        this.old = old;
        this.now = now;
        this.marks = new DueMarks(old, now);
        findings = new Findings(backfills);
        if (old.columnar() != now.columnar()) {
            findings.changes().add("now stored in " + (now.columnar() ? "columns" : "rows"));
        }
        rows = new FieldMigration(null, old.fields(), now.fields(), findings);
        for (FieldStep step : rows.steps()) {
            if (step.isPossible() && FieldSchemas.isCollection(step.now)) {
                elements.put(step.now.name(), findings.about(step.now.name(),
                        () -> new ElementMigration(step.before, step.now, isSettled, findings)));
            }
        }
        findings.fields().sketchBy(this::sketchOfDropped);
        drops = rows.drops() || elements.values().stream().anyMatch(ElementMigration::drops);
    }

    /** {@return whether nothing has changed, so that rows can be used as they are} */
    public boolean isIdentity() {
        return ManifestWriter.layout(old).equals(ManifestWriter.layout(now))
                && elements.values().stream().noneMatch(ElementMigration::rearranges);
    }

    /** {@return what marks the converted instances for new online migrations} */
    public DueMarks marks() {
        return marks;
    }

    /** {@return what has changed, one change per line} */
    public List<String> changes() {
        return List.copyOf(findings.changes());
    }

    /** {@return the new fields, and the values that {@link #countDropped} has found} */
    public FieldChanges fields() {
        return findings.fields();
    }

    /** {@return whether fields of rows or elements have no successor, or a set may lose duplicates} */
    public boolean drops() {
        return drops;
    }

    /**
     * Counts the values that an instance loses by its conversion. A large value comes to the heap in pieces.
     *
     * @param stored the instance in the old layout
     */
    public void countDropped(InstanceBytes stored) {
        Map<String, MemorySegment> values = new HashMap<>();
        Iterator<MemorySegment> next = stored.values().iterator();
        for (StateField field : old.fields()) {
            if (field.hasTail()) {
                values.put(field.name(), next.next());
            } else if (field.isBoundedList()) {
                values.put(field.name(),
                        MemorySegment.ofArray(ListWords.content(MemorySegment.ofArray(stored.row()), field)));
            }
        }
        try {
            rows.countDropped(stored.row(), values);
            elements.values().stream().filter(ElementMigration::drops).forEach(element -> {
                element.countDropped(Objects.requireNonNull(values.get(element.before.name())));
            });
        } catch (SnapshotException e) {
            throw naming(StateReader.id(MemorySegment.ofArray(stored.row()), 0), e);
        }
    }

    /** {@return for each field that is not new, by its current name, its name in the snapshot} */
    public Map<String, String> sources() {
        Map<String, String> sources = new LinkedHashMap<>();
        for (FieldStep step : rows.steps()) {
            sources.put(step.now.name(), step.before.name());
        }
        return sources;
    }

    /**
     * {@return whether a field is new, or its stored value can be converted}
     *
     * @param name its current name
     */
    public boolean converts(String name) {
        return rows.steps().stream().filter(step -> step.now.name().equals(name)).allMatch(FieldStep::isPossible);
    }

    /** The paths of the {@link Inventions} that the conversions have made since this was last called. */
    List<String> takeInvented() {
        return findings.takeInvented();
    }

    /** Whether a stored field cannot be converted in pieces. Its value was on the heap as a whole when it was set. */
    boolean needsWhole(StateField stored) {
        return rows.wraps(stored) || rows.steps()
                .stream()
                .anyMatch(step -> step.needsWhole() && step.before.name().equals(stored.name()));
    }

    /** Whether a current field takes over stored texts or constants under other names. */
    boolean renames(String name) {
        return rows.steps().stream().anyMatch(step -> step.now.name().equals(name) && step.renames());
    }

    /** {@return what cannot be converted, and the remedy; empty if everything can} */
    public String refusal() {
        String sketch = sketchOfMisfits();
        return refusal(!sketch.isEmpty() ? "Keep the type, or set the new value in a method of " + type + ":" + sketch
                : "Keep the type, or add a second field, and let a handler copy the values before the first goes");
    }

    /**
     * {@return the same as {@link #refusal()}, with another remedy}
     *
     * @param remedy what to do
     */
    public String refusal(String remedy) {
        return findings.problems().isEmpty() ? ""
                : type + ": " + String.join("; ", findings.problems()) + ". " + remedy;
    }

    private String sketchOfMisfits() {
        return sketches.computeIfAbsent(findings.misfits().size(), _ -> sketch(rows.steps()
                .stream()
                .filter(step -> findings.misfits().contains(Backfills.outermost(step.now.name())))
                .map(step -> step.before.name())));
    }

    /** A value that becomes a record looks like a dropped field beside new ones, so this also names both types. */
    private String sketchOfDropped(List<String> paths) {
        String sketch = sketch(paths.stream());
        return sketch.isEmpty() ? ""
                : old.fields()
                        .stream()
                        .filter(field -> paths.contains(field.name())
                                && !FieldSchemas.within(now.fields(), field.name()).isEmpty())
                        .map(field -> field.name() + " was " + JavaTypes.of(field) + " and is now "
                                + findings.backfills().type(field.name()).present().type().getSimpleName() + ". ")
                        .collect(Collectors.joining())
                        + "To compute the new values from the old ones, give " + type + " a method:" + sketch;
    }

    private String sketch(Stream<String> storedPaths) {
        return MigrationSketch.of(old.fields(), storedPaths.map(Backfills::outermost).distinct().toList(),
                findings.backfills(), past);
    }

    /**
     * {@return the state of an instance in the current layout}
     *
     * @param id the instance
     * @param image its row in the old layout
     * @throws SnapshotException if it has a value that the new type lacks, or a list above its bound
     */
    public RowImage convert(long id, RowImage image) {
        try {
            FieldBytes row = rows.convert(new FieldBytes(image.row(), contents(image)), now.stride());
            List<byte[]> converted = new ArrayList<>();
            for (StateField field : now.fields()) {
                if (field.hasTail()) {
                    converted.add(withElements(field, row.get(field)));
                } else if (field.isBoundedList()) {
                    fill(row.bytes(), field, withElements(field, row.get(field)));
                }
            }
            marks.set(id, row.bytes());
            return RowImage.of(now, row.bytes(), converted);
        } catch (SnapshotException e) {
            throw naming(id, e);
        }
    }

    /** Converts the large stored value that a current field takes over, into memory that it asks for once. */
    MemorySegment convertLarge(long id, StateField field, MemorySegment stored, LongFunction<MemorySegment> memory) {
        ElementMigration element = elements.get(field.name());
        try {
            return element == null ? memory.apply(stored.byteSize()).copyFrom(stored)
                    : findings.about(field.name(), () -> element.convert(stored, memory));
        } catch (SnapshotException e) {
            throw naming(id, e);
        }
    }

    /** Names the instance by its id, as keys stay out of logs. */
    SnapshotException naming(long id, SnapshotException refusal) {
        String sketch = sketchOfMisfits();
        SnapshotException named = new SnapshotException(type + " " + new Id<>(id) + ": " + refusal.getMessage()
                + (sketch.isEmpty() ? "" : ". Or set the new value in a method of " + type + ":" + sketch));
        named.setStackTrace(refusal.getStackTrace()); // as a cause, it would be all that many tools show
        return named;
    }

    SnapshotException tooLong(StateField list, long size) {
        findings.misfit(list.name());
        return new SnapshotException(list.name() + " has " + size + " elements, but @MaxLength declares " + list.inRow()
                + ". Raise or remove it, or have instances shorten the list before the upgrade");
    }

    private void fill(byte[] row, StateField list, byte[] content) {
        int size = content.length / list.elementBytes();
        if (size > list.inRow()) {
            throw tooLong(list, size);
        }
        ListWords.fill(MemorySegment.ofArray(row), list, content);
    }

    private Map<String, byte[]> contents(RowImage image) {
        Map<String, byte[]> contents = new LinkedHashMap<>();
        Iterator<byte[]> next = image.contents().iterator();
        for (StateField field : old.fields()) {
            if (field.hasTail()) {
                contents.put(field.name(), next.next());
            } else if (field.isBoundedList()) {
                contents.put(field.name(), ListWords.content(MemorySegment.ofArray(image.row()), field));
            }
        }
        return contents;
    }

    private byte[] withElements(StateField field, byte[] content) {
        ElementMigration element = elements.get(field.name());
        return element == null ? content : findings.about(field.name(), () -> element.convert(content));
    }
}
