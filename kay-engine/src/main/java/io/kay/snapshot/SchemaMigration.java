package io.kay.snapshot;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.kay.SnapshotException;
import io.kay.snapshot.Schema.Component;
import io.kay.snapshot.Schema.Composite;
import io.kay.snapshot.Schema.Enumeration;
import io.kay.snapshot.Schema.Fixed;
import io.kay.snapshot.Schema.Mapping;
import io.kay.snapshot.Schema.Option;
import io.kay.snapshot.Schema.Recursion;
import io.kay.snapshot.Schema.Sequence;

/**
 * Maps the stored schema of a message or an answer to its current one, by the rules of {@link LayoutMigration}: components
 * and constants match by name, numbers widen, and new components are zero or empty. Immutable.
 */
public final class SchemaMigration {

    /** The source of a component that is new. */
    static final int NEW = -1;

    private final Schema old;
    private final Schema now;
    /** By old and current record: for each current component, the index of the old one. */
    private final IdentityHashMap<Composite, IdentityHashMap<Composite, int[]>> sources = new IdentityHashMap<>();
    private final Map<Recursion, Composite> targets = new HashMap<>();
    private final List<String> changes = new ArrayList<>();
    private final Set<String> zeros = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    /**
     * A converted value.
     *
     * @param bytes in the current schema
     * @param consumed how many bytes it had in the old one
     */
    public record Converted(MemorySegment bytes, int consumed) {}

    /**
     * Compares two schemas.
     *
     * @param old the schema in a file
     * @param now the schema of the class, with former names
     * @throws SnapshotException if values cannot be converted; its text is a clause that says why
     */
    public SchemaMigration(String old, String now) {
        this.old = SchemaParser.parse(old);
        this.now = SchemaParser.parse(now);
        compare("", this.old, this.now);
        if (!problems.isEmpty()) {
            throw new SnapshotException(String.join("; ", problems));
        }
        resolveAll(this.old); // a dropped component must still be skipped
    }

    /** {@return what has changed, one change per line} */
    public List<String> changes() {
        return List.copyOf(changes);
    }

    /**
     * {@return whether a component is new, and starts as zero rather than empty}
     *
     * @param name its current name
     */
    public boolean startsAsZero(String name) {
        return zeros.contains(name);
    }

    /**
     * {@return a value in the current schema}
     *
     * @param stored begins with the value in the old schema
     * @param limit the most bytes that the result may have
     * @throws SnapshotException if this value cannot be converted; its text is a clause that says why
     */
    public Converted convert(MemorySegment stored, int limit) {
        return new ValueConverter(this, stored, limit).convert(old, now);
    }

    /** For each component of a current record, the index of the old one, or {@link #NEW}. */
    int[] sources(Composite from, Composite to) {
        return Objects.requireNonNull(Objects.requireNonNull(sources.get(from)).get(to));
    }

    /** The record that a recursion stands for; any other schema itself. */
    Schema resolved(Schema schema) {
        return schema instanceof Recursion recursion ? targets.computeIfAbsent(recursion, this::target) : schema;
    }

    /** Files do not name the enclosing records. If several may be meant, the classes that they have now decide. */
    private Composite target(Recursion recursion) {
        List<Composite> found = enclosing(recursion, recursion.name);
        if (found.isEmpty()) {
            found = enclosing(recursion, "");
        }
        if (found.size() > 1) {
            found = found.stream().filter(outer -> isNowCalled(outer, recursion.name)).toList();
        }
        if (found.size() != 1) {
            throw new SnapshotException("the record " + recursion.name + " contains itself, and is found only if it"
                    + " keeps its name and its place");
        }
        return found.getFirst();
    }

    private static List<Composite> enclosing(Recursion recursion, String name) {
        return recursion.enclosing.stream().filter(outer -> outer.name().equals(name)).toList();
    }

    private boolean isNowCalled(Composite from, String name) {
        var paired = sources.get(from);
        return paired != null && paired.keySet().stream().anyMatch(to -> to.name().equals(name));
    }

    private void resolveAll(Schema schema) {
        switch (schema) {
            case Composite composite -> composite.components().forEach(component -> resolveAll(component.schema()));
            case Sequence sequence -> resolveAll(sequence.element());
            case Mapping mapping -> resolveAll(mapping.value());
            case Option option -> resolveAll(option.element());
            default -> resolved(schema);
        }
    }

    private void compare(String path, Schema stored, Schema current) {
        Schema from = resolved(stored);
        Schema to = resolved(current);
        String name = path.isEmpty() ? "the value" : path;
        String change = name + " was " + from.show() + " and is now " + to.show();
        switch (from) {
            case Composite was when to instanceof Composite is -> pair(path.isEmpty() ? "" : path + ".", was, is);
            case Sequence was when to instanceof Sequence is -> compare(name + "[]", was.element(), is.element());
            case Option was when to instanceof Option is -> compare(path, was.element(), is.element());
            case Mapping was when to instanceof Mapping is -> {
                compare(name + ".key", was.key(), is.key());
                compare(name + ".value", was.value(), is.value());
            }
            case Schema _ when from.equals(to) -> {
                // copied as it is
            }
            case Enumeration was when to instanceof Enumeration is ->
                changes.add(name + " was one of " + was.constants() + " and is now one of " + is.constants());
            case Fixed was when to instanceof Fixed is && FieldMigration.widens(was.kind(), is.kind()) ->
                changes.add(change);
            default -> problems.add(change + ", which cannot be converted");
        }
    }

    private void pair(String prefix, Composite from, Composite to) {
        int[] indexes = new int[to.components().size()];
        Arrays.fill(indexes, NEW);
        if (sources.computeIfAbsent(from, _ -> new IdentityHashMap<>()).putIfAbsent(to, indexes) != null) {
            return;
        }
        List<String> names = from.components().stream().map(Component::name).toList();
        List<String> gone = new ArrayList<>(names);
        to.components().forEach(component -> gone.remove(component.name()));
        for (int i = 0; i < indexes.length; i++) {
            Component component = to.components().get(i);
            String path = prefix + component.name();
            String source = names.contains(component.name()) ? component.name()
                    : component.formerly().stream().filter(gone::contains).findFirst().orElse(null);
            if (source == null) {
                changes.add(path + " is new and starts as zero or empty");
                if (component.schema() instanceof Fixed) {
                    zeros.add(path);
                }
                continue;
            }
            if (gone.remove(source)) {
                changes.add(prefix + source + " is now called " + component.name());
            }
            indexes[i] = names.indexOf(source);
            compare(path, from.components().get(indexes[i]).schema(), component.schema());
        }
        gone.forEach(name -> changes.add(prefix + name + " is dropped"));
    }
}
