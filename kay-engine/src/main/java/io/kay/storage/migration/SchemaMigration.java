package io.kay.storage.migration;

import java.io.ByteArrayOutputStream;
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
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.message.schema.Schema;
import io.kay.message.schema.Schema.Component;
import io.kay.message.schema.Schema.Composite;
import io.kay.message.schema.Schema.Enumeration;
import io.kay.message.schema.Schema.Fixed;
import io.kay.message.schema.Schema.Mapping;
import io.kay.message.schema.Schema.Named;
import io.kay.message.schema.Schema.Option;
import io.kay.message.schema.Schema.Recursion;
import io.kay.message.schema.Schema.Sequence;
import io.kay.message.schema.SchemaParser;

/**
 * Maps the stored schema of a message or an answer to its current one, by the rules of {@link LayoutMigration}: components
 * and constants match by name, numbers widen, and new components are backfilled, zero or empty. One thread.
 */
public final class SchemaMigration {

    /** The source of a component that is new. */
    static final int NEW = -1;

    private final Schema old;
    private final Schema now;
    private final Backfills backfills;
    private final FieldChanges fields = new FieldChanges();
    /** By old and current record. */
    private final IdentityHashMap<Composite, IdentityHashMap<Composite, Pairing>> sources = new IdentityHashMap<>();
    private final Map<Recursion, Composite> targets = new HashMap<>();
    private final List<String> changes = new ArrayList<>();
    private final Set<String> zeros = new HashSet<>();
    private final Set<String> backfilled = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    /**
     * A converted value.
     *
     * @param bytes in the current schema
     * @param consumed how many bytes it had in the old one
     */
    public record Converted(MemorySegment bytes, int consumed) {}

    /** How the components of an old record become those of a current one. */
    static final class Pairing {

        /** For each current component, the index of the old one, or {@link #NEW}. */
        final int[] sources;
        /** By index, the bytes of the new components that do not start as zero. */
        final Map<Integer, byte[]> initial = new HashMap<>();
        /** By index, the paths of the old components without a successor. */
        final Map<Integer, String> dropped = new TreeMap<>();

        Pairing(int components) {
            sources = new int[components];
            Arrays.fill(sources, NEW);
        }
    }

    /**
     * Compares two schemas that belong to no class.
     *
     * @param old the schema in a file
     * @param now the schema that is wanted, with former names
     */
    public SchemaMigration(String old, String now) {
        this(old, now, Backfills.of(Object.class));
    }

    /**
     * Compares two schemas.
     *
     * @param old the schema in a file
     * @param now the schema of the class, with former names
     * @param backfills those of the class
     * @throws SnapshotException if values cannot be converted; its text is a clause that says why
     */
    public SchemaMigration(String old, String now, Backfills backfills) {
        this.backfills = backfills;
        this.old = SchemaParser.parse(old);
        this.now = SchemaParser.parse(now);
        compare("", "", this.old, this.now);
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
     * {@return whether a component is new, and has a {@code @Backfill}}
     *
     * @param name its current name
     */
    public boolean isBackfilled(String name) {
        return backfilled.contains(name);
    }

    /** {@return the new components, and the values that the conversions so far have dropped} */
    public FieldChanges fields() {
        return fields;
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

    Pairing pairing(Composite from, Composite to) {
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
            case Named named -> resolveAll(named.stored());
            case Option option -> resolveAll(option.element());
            default -> resolved(schema);
        }
    }

    /** @param inside begins the paths of the value's parts for {@link Backfills} */
    private void compare(String path, String inside, Schema stored, Schema current) {
        String element = inside + Backfills.ELEMENT + ".";
        Schema from = resolved(stored);
        Schema to = resolved(current);
        String name = path.isEmpty() ? "the value" : path;
        String change = name + " was " + from.show() + " and is now " + to.show();
        switch (from) {
            case Composite was when to instanceof Composite is ->
                pair(path.isEmpty() ? "" : path + ".", inside, was, is);
            case Sequence was when to instanceof Sequence is ->
                compare(name + "[]", element, was.element(), is.element());
            case Named was when to instanceof Named is && was.name().equals(is.name()) ->
                compare(path, inside, was.stored(), is.stored());
            case Option was when to instanceof Option is -> compare(path, element, was.element(), is.element());
            case Mapping was when to instanceof Mapping is -> {
                compare(name + ".key", inside, was.key(), is.key());
                compare(name + ".value", element, was.value(), is.value());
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

    private void pair(String prefix, String inside, Composite from, Composite to) {
        Pairing pairing = new Pairing(to.components().size());
        int[] indexes = pairing.sources;
        if (sources.computeIfAbsent(from, _ -> new IdentityHashMap<>()).putIfAbsent(to, pairing) != null) {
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
                String text = backfills.at(inside + component.name());
                byte[] initial = initial(path, inside + component.name(), component.schema());
                if (initial != null) {
                    pairing.initial.put(i, initial);
                    backfilled.add(path);
                } else if (component.schema() instanceof Fixed) {
                    zeros.add(path);
                }
                fields.add(inside + component.name(), initial != null);
                changes.add(path + " is new and starts as " + (text != null ? text
                        : initial != null ? "its components say" : "zero or empty"));
                continue;
            }
            if (gone.remove(source)) {
                changes.add(prefix + source + " is now called " + component.name());
            }
            indexes[i] = names.indexOf(source);
            compare(path, inside + component.name() + ".", from.components().get(indexes[i]).schema(),
                    component.schema());
        }
        for (String name : gone) {
            changes.add(prefix + name + " is dropped");
            pairing.dropped.put(names.indexOf(name), FieldChanges.shown(inside + name));
        }
    }

    /** The bytes of a new component; null if neither it nor a part of it has a {@code @Backfill}. */
    private byte @Nullable [] initial(String path, String declared, Schema schema) {
        String text = backfills.at(declared);
        if (text != null) {
            try {
                return BackfillValue.ofComponent(schema, text);
            } catch (SnapshotException e) {
                problems.add(path + " " + e.getMessage());
                return null;
            }
        }
        if (!(resolved(schema) instanceof Composite composite)) {
            return null;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        boolean found = false;
        for (Component part : composite.components()) {
            byte[] initial = initial(path + "." + part.name(), declared + "." + part.name(), part.schema());
            found |= initial != null;
            bytes.writeBytes(initial != null ? initial : ValueConverter.zeroOf(this, part.schema()));
        }
        return found ? bytes.toByteArray() : null;
    }
}
