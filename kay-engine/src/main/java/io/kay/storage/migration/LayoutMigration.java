package io.kay.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.state.InstanceBytes;
import io.kay.state.ListWords;
import io.kay.state.RowImage;
import io.kay.state.StateField;
import io.kay.state.StateLayout;
import io.kay.state.ValuePieces;
import io.kay.storage.snapshot.ManifestWriter;

/** Migrates an actor type from its layout in a snapshot to its current layout, by field name. One thread. */
public final class LayoutMigration {

    private final String type;
    private final StateLayout old;
    private final StateLayout now;
    private final FieldMigration rows;
    /** How the elements of lists and maps change, by current field name. */
    private final Map<String, FieldMigration> elements = new LinkedHashMap<>();
    private final boolean drops;
    private final FieldChanges fields = new FieldChanges();
    private final List<String> changes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /**
     * Compares two layouts.
     *
     * @param type name of the actor type
     * @param old the layout in the snapshot
     * @param now the layout of the class
     * @param backfills those of the class
     */
    public LayoutMigration(String type, StateLayout old, StateLayout now, Backfills backfills) {
        this.type = type;
        this.old = old;
        this.now = now;
        if (old.columnar() != now.columnar()) {
            changes.add("now stored in " + (now.columnar() ? "columns" : "rows"));
        }
        rows = new FieldMigration(null, old.fields(), now.fields(), backfills, fields, changes, problems);
        rows.pairs().forEach((field, before) -> {
            if (FieldMigration.isSameKind(before, field)
                    && !(field.element().isEmpty() && before.element().isEmpty())) {
                FieldMigration element = new FieldMigration(field.name(), before.element(), field.element(), backfills,
                        fields, changes, problems);
                elements.put(field.name(), element);
                if (field.holdsPlainValues() != before.holdsPlainValues() && element.pairs().isEmpty()) {
                    problems.add(field.name() + (field.holdsPlainValues() ? " held records and now holds plain values"
                            : " held plain values and now holds records without a @Formerly(\"this\") component"));
                }
            }
        });
        drops = rows.drops() || elements.values().stream().anyMatch(FieldMigration::drops);
    }

    /** {@return whether nothing has changed, so that rows can be used as they are} */
    public boolean isIdentity() {
        return ManifestWriter.layout(old).equals(ManifestWriter.layout(now));
    }

    /** {@return what has changed, one change per line} */
    public List<String> changes() {
        return List.copyOf(changes);
    }

    /** {@return the new fields, and the values that {@link #countDropped} has found} */
    public FieldChanges fields() {
        return fields;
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
        rows.countDropped(stored.row(), 0, values);
        rows.pairs().forEach((field, before) -> {
            FieldMigration element = elements.get(field.name());
            if (element != null && element.drops()) {
                ValuePieces pieces = new ValuePieces(before, Objects.requireNonNull(values.get(before.name())));
                while (pieces.hasNext()) {
                    new ElementMigration(before, field, element).countDropped(pieces.next());
                }
            }
        });
    }

    /** {@return for each field that is not new, by its current name, its name in the snapshot} */
    public Map<String, String> sources() {
        Map<String, String> sources = new LinkedHashMap<>();
        rows.pairs().forEach((field, before) -> sources.put(field.name(), before.name()));
        return sources;
    }

    /**
     * {@return whether a field is new, or its stored value can be converted}
     *
     * @param name its current name
     */
    public boolean converts(String name) {
        return rows.pairs()
                .entrySet()
                .stream()
                .filter(pair -> pair.getKey().name().equals(name))
                .allMatch(pair -> FieldMigration.isConvertible(pair.getValue(), pair.getKey()));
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
        return problems.isEmpty() ? ""
                : type + ": " + String.join("; ", problems) + ". In the snapshot:\n" + ManifestWriter.layout(old)
                        + "Now:\n" + ManifestWriter.layout(now) + remedy;
    }

    /**
     * {@return the state of an instance in the current layout}
     *
     * @param id the instance
     * @param image its row in the old layout
     * @throws SnapshotException if it contains an enum constant that no longer exists, or a list above its bound
     */
    public RowImage convert(long id, RowImage image) {
        byte[] row = new byte[now.stride()];
        Map<String, byte[]> contents = contents(image);
        try {
            rows.convert(image.row(), 0, row, 0);
            List<byte[]> converted = new ArrayList<>();
            for (StateField field : now.fields()) {
                if (field.hasTail()) {
                    converted.add(content(field, contents));
                } else if (field.isBoundedList()) {
                    fill(row, field, content(field, contents));
                }
            }
            return RowImage.of(now, row, converted);
        } catch (SnapshotException e) {
            throw new SnapshotException(type + " " + new Id<>(id) + ": " + e.getMessage(), e);
        }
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

    private byte[] content(StateField field, Map<String, byte[]> contents) {
        StateField before = rows.pairs().get(field);
        byte[] content =
                before == null ? rows.initialContent(field) : contents.getOrDefault(before.name(), new byte[0]);
        FieldMigration element = elements.get(field.name());
        return before == null || element == null ? content
                : new ElementMigration(before, field, element).convert(content);
    }

}
