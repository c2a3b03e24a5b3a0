package io.kay.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.state.InstanceBytes;
import io.kay.state.ListWords;
import io.kay.state.RowImage;
import io.kay.state.StateField;
import io.kay.state.StateLayout;
import io.kay.state.StateReader;
import io.kay.state.ValuePieces;
import io.kay.storage.snapshot.ManifestWriter;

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
     * @param wasSet see {@link StoredSets#read}
     */
    public LayoutMigration(String type, StateLayout old, StateLayout now, Backfills backfills,
            Predicate<String> wasSet) {
        this.type = type;
        this.old = old;
        this.now = now;
        findings = new Findings(backfills);
        if (old.columnar() != now.columnar()) {
            findings.changes().add("now stored in " + (now.columnar() ? "columns" : "rows"));
        }
        rows = new FieldMigration(null, old.fields(), now.fields(), findings);
        for (FieldStep step : rows.steps()) {
            if (step.isPossible() && FieldSchemas.isCollection(step.now)) {
                elements.put(step.now.name(), new ElementMigration(step.before, step.now, findings));
            }
        }
        drops = rows.drops() || elements.values().stream().anyMatch(ElementMigration::drops);
    }

    /** {@return whether nothing has changed, so that rows can be used as they are} */
    public boolean isIdentity() {
        return ManifestWriter.layout(old).equals(ManifestWriter.layout(now));
    }

    /** {@return what has changed, one change per line} */
    public List<String> changes() {
        return List.copyOf(findings.changes());
    }

    /** {@return the new fields, and the values that {@link #countDropped} has found} */
    public FieldChanges fields() {
        return findings.fields();
    }

    /** {@return whether fields of rows or elements have no successor} */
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
                MemorySegment value = Objects.requireNonNull(values.get(element.before.name()));
                for (ValuePieces pieces = new ValuePieces(element.before, value); pieces.hasNext();) {
                    element.countDropped(pieces.next());
                }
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

    /** Whether a stored field cannot be converted in pieces. Its value was on the heap as a whole when it was set. */
    boolean needsWhole(StateField stored) {
        return rows.steps().stream().anyMatch(step -> step.needsWhole() && step.before.name().equals(stored.name()));
    }

    /** {@return what cannot be converted, with both layouts and the remedy; empty if everything can} */
    public String refusal() {
        return refusal("Rename the field, so that the old one is dropped and the new one starts as zero, or keep its"
                + " type. To keep the values, add a second field, and let a handler copy them before the first goes");
    }

    /**
     * {@return the same as {@link #refusal()}, with another remedy}
     *
     * @param remedy what to do
     */
    public String refusal(String remedy) {
        return findings.problems().isEmpty() ? ""
                : type + ": " + String.join("; ", findings.problems()) + ". In the snapshot:\n" + show(old) + "Now:\n"
                        + show(now) + remedy;
    }

    private static String show(StateLayout layout) {
        return layout.fields()
                .stream()
                .filter(field -> !field.isHidden())
                .map(field -> "  " + field.name() + ": " + JavaTypes.of(field) + "\n")
                .collect(Collectors.joining());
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
            return RowImage.of(now, row.bytes(), converted);
        } catch (SnapshotException e) {
            throw naming(id, e);
        }
    }

    /** Converts one of the {@link ValuePieces} of the stored value that a current field takes over. */
    byte[] convertPiece(long id, StateField field, byte[] piece) {
        try {
            return withElements(field, piece);
        } catch (SnapshotException e) {
            throw naming(id, e);
        }
    }

    private SnapshotException naming(long id, SnapshotException refusal) {
        return new SnapshotException(type + " " + new Id<>(id) + ": " + refusal.getMessage(), refusal);
    }

    private static void fill(byte[] row, StateField list, byte[] content) {
        int size = content.length / list.elementBytes();
        if (size > list.inRow()) {
            throw new SnapshotException(list.name() + " has " + size + " elements, but @MaxLength declares "
                    + list.inRow() + ". Raise or remove it, or have instances shorten the list before the upgrade");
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
        return element == null ? content : element.convert(content);
    }
}
