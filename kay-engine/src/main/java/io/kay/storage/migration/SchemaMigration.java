package io.kay.storage.migration;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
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
import io.kay.form.Form;
import io.kay.form.ValueType;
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
import io.kay.plain.DeepValues;

/**
 * Maps the stored schema of a message or an answer to its current one, by the rules of {@link LayoutMigration}: components
 * and constants match by name, types change as {@link Conversions} allows, and new components are backfilled, absent,
 * zero or empty. One thread.
 */
public final class SchemaMigration {

    /** The source of a component that is new. */
    static final int NEW = -1;

    private final Schema old;
    private final Schema now;
    private final Backfills backfills;
    private final Findings findings;
    /** By old and current record. */
    private final IdentityHashMap<Composite, IdentityHashMap<Composite, Pairing>> sources = new IdentityHashMap<>();
    private final Map<Recursion, Composite> targets = new HashMap<>();
    /** By the current schema of each value that can no longer be absent. */
    private final IdentityHashMap<Schema, Replacement> replacements = new IdentityHashMap<>();
    /** By the current schema of each value that a converter takes over. */
    private final IdentityHashMap<Schema, Form> converters = new IdentityHashMap<>();
    /** By the current schema of each enum, the successors of its former constants. */
    private final IdentityHashMap<Schema, Map<String, String>> renamed = new IdentityHashMap<>();
    /** By the current schema of each set whose converted elements may be equal. */
    private final IdentityHashMap<Schema, Distinct> sets = new IdentityHashMap<>();
    private final Set<String> zeros = new HashSet<>();
    private final Set<String> backfilled = new HashSet<>();
    private boolean drops;

    /** What takes the place of an absent value at a path; without bytes, it is refused. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Replacement(String path, byte @Nullable [] bytes) {}

    /** A set at a path as users write it, and the declared type of its elements. */
    record Distinct(String path, ValueType element) {}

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
        /** By index, the bytes of the new components. */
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
        this(SchemaParser.parse(old), SchemaParser.parse(now), "", new Findings(backfills));
        if (!findings.problems().isEmpty()) {
            throw new SnapshotException(String.join("; ", findings.problems()));
        }
    }

    /** Compares the schemas of the value at a path, such as a packed field. Its problems are only noted. */
    SchemaMigration(Schema old, Schema now, String path, Findings findings) {
        this.backfills = findings.backfills();
        this.findings = findings;
        this.old = old;
        this.now = now;
        compare(FieldChanges.subject(path), path, old, now);
        if (findings.problems().isEmpty()) {
            resolveAll(old); // a dropped component must still be skipped
        }
    }

    /** {@return what has changed, one change per line} */
    public List<String> changes() {
        return List.copyOf(findings.changes());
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
        return findings.fields();
    }

    /**
     * {@return a value in the current schema}
     *
     * @param stored begins with the value in the old schema
     * @param limit the most bytes that the result may have
     * @throws SnapshotException if this value cannot be converted; its text is a clause that says why
     */
    public Converted convert(MemorySegment stored, int limit) {
        return convert("the value", stored, limit, fields());
    }

    /** The same for a value with a name, whose dropped parts are counted in a given place. */
    Converted convert(String name, MemorySegment stored, int limit, FieldChanges counted) {
        try {
            return convertOnce(name, stored, limit, counted);
        } catch (StackOverflowError _) { // another thread may not be able to read the stored memory
            MemorySegment copy = MemorySegment.ofArray(stored.toArray(ValueLayout.JAVA_BYTE));
            return DeepValues.unlimited(() -> convertOnce(name, copy, limit, counted));
        }
    }

    private Converted convertOnce(String name, MemorySegment stored, int limit, FieldChanges counted) {
        FieldChanges own = drops ? counted.forOneValue() : counted;
        Converted converted = new ValueConverter(this, stored, limit, own).convert(name, old, now);
        if (drops) {
            counted.addCounts(own);
        }
        return converted;
    }

    /** Whether a component has no successor, or a set may lose duplicates. */
    boolean drops() {
        return drops;
    }

    /** The bytes for an absent value that can no longer be absent. Throws its refusal if there are none. */
    byte[] replacement(Schema current) {
        Replacement replacement = Objects.requireNonNull(replacements.get(current));
        if (replacement.bytes == null) {
            throw backfills.stillAbsent(replacement.path);
        }
        return replacement.bytes;
    }

    /** The converter that has to accept each value; null if nothing needs to be checked. */
    @Nullable
    Form newConverter(Schema current) {
        return converters.get(current);
    }

    Map<String, String> formerConstants(Schema current) {
        return renamed.getOrDefault(current, Map.of());
    }

    /** Null unless a collection has to lose its duplicates. */
    @Nullable
    Distinct distinct(Schema current) {
        return sets.get(current);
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

    /**
     * @param path what reports call the value
     * @param declared its path for {@link Backfills}
     */
    private void compare(String path, String declared, Schema from, Schema to) {
        String name = path.isEmpty() ? "the value" : path;
        if ((from instanceof Option) != (to instanceof Option)) {
            findings.absence(name, to instanceof Option);
        }
        if (from instanceof Option && !(to instanceof Option) && Conversions.wraps(present(from), to)) {
            replacements.put(to, new Replacement(declared, BackfillValue.ofComponent(to, List.of())));
        } else if (from instanceof Option && !(to instanceof Option)) {
            try {
                Object tree = backfills.replacement(declared);
                replacements.put(to,
                        new Replacement(declared, tree == null ? null : BackfillValue.ofComponent(to, tree)));
            } catch (SnapshotException e) {
                findings.problems().add(name + " " + e.getMessage());
            }
        }
        comparePresent(path, declared, present(from), present(to));
    }

    static Schema present(Schema schema) {
        return Conversions.present(schema);
    }

    private void comparePresent(String path, String declared, Schema from, Schema to) {
        String name = path.isEmpty() ? "the value" : path;
        String change =
                name + " was " + JavaTypes.of(from) + " and is now " + JavaTypes.of(to, backfills.type(declared));
        Form converter = backfills.newConverter(declared, from, to);
        if (!Conversions.mayBecome(from, to, converter)) {
            findings.problems().add(change + Conversions.refusal(from, to));
            return;
        }
        if (converter != null) {
            converters.put(to, converter);
        }
        boolean wraps = Conversions.wraps(from, to);
        int known = findings.changes().size();
        if (wraps || !Conversions.form(from).equals(Conversions.form(to)) || (from instanceof Fixed && !from.equals(to))
                || resolved(from).getClass() != resolved(to).getClass()) {
            findings.changes().add(change);
        }
        String element = Backfills.path(declared, Backfills.ELEMENT);
        Schema is = resolved(Conversions.stored(to));
        if (is instanceof Enumeration) {
            renamed.put(is, backfills.formerConstants(declared));
        }
        switch (wraps ? new Sequence(from) : resolved(Conversions.stored(from))) {
            case Composite was -> pair(path.isEmpty() ? "" : path + ".", declared, was, (Composite) is);
            case Sequence was -> compare(name + "[]", element, was.element(), ((Sequence) is).element());
            case Mapping was -> {
                compare(name + ".key", Backfills.path(declared, Backfills.KEY), was.key(), ((Mapping) is).key());
                compare(name + ".value", element, was.value(), ((Mapping) is).value());
            }
            case Enumeration was when is instanceof Enumeration all ->
                findings.constants(name, was.constants(), all.constants(), formerConstants(is));
            default -> {
                // It has no parts.
            }
        }
        if (Conversions.isSet(to) && findings.changes().size() > known) {
            drops = true;
            sets.put(is, new Distinct(FieldChanges.shown(declared), backfills.type(element)));
        }
    }

    private void pair(String prefix, String whole, Composite from, Composite to) {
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
            String declared = Backfills.path(whole, component.name());
            if (source == null) {
                try {
                    pairing.initial.put(i, add(path, declared, component.schema()));
                } catch (SnapshotException e) {
                    findings.problems().add(path + " " + e.getMessage());
                }
                continue;
            }
            if (gone.remove(source)) {
                findings.changes().add(prefix + source + " is now called " + component.name());
            }
            indexes[i] = names.indexOf(source);
            compare(path, declared, from.components().get(indexes[i]).schema(), component.schema());
        }
        for (String name : gone) {
            drops = true;
            findings.changes().add(prefix + name + " is dropped");
            pairing.dropped.put(names.indexOf(name), FieldChanges.shown(Backfills.path(whole, name)));
        }
    }

    /** Notes a new component, and returns the bytes with which it starts. */
    private byte[] add(String path, String declared, Schema schema) {
        Object tree = backfills.initial(declared);
        if (tree != null) {
            backfilled.add(path);
        } else if (schema instanceof Fixed) {
            zeros.add(path);
        }
        findings.fields().add(declared, tree != null);
        findings.changes()
                .add(path + " is new and starts as " + backfills.showInitial(declared, schema instanceof Option));
        return BackfillValue.ofComponent(schema, tree);
    }
}
