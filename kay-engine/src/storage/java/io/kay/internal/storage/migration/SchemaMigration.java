package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.kay.SnapshotException;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.schema.DeepValues;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.Schema.Component;
import io.kay.internal.message.schema.Schema.Composite;
import io.kay.internal.message.schema.Schema.Enumeration;
import io.kay.internal.message.schema.Schema.Fixed;
import io.kay.internal.message.schema.Schema.Mapping;
import io.kay.internal.message.schema.Schema.Named;
import io.kay.internal.message.schema.Schema.Option;
import io.kay.internal.message.schema.Schema.Recursion;
import io.kay.internal.message.schema.Schema.Sequence;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueType;
import io.kay.message.Block;

/**
 * Maps the stored schema of a message or an answer to its current one, by the rules of {@link LayoutMigration}: components
 * and constants match by name, types change as {@link Conversions} allows, and new components are backfilled, absent,
 * zero or empty, unless they would be {@link Inventions}. One thread.
 */
public final class SchemaMigration extends Resolver {

    private final Backfills backfills;
    private final Findings findings;
    private final Plan plan;
    private final Map<Recursion, Composite> targets = new HashMap<>();
    private final Set<String> zeros = new HashSet<>();
    private final Set<String> backfilled = new HashSet<>();
    private boolean drops;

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
        String shown = FieldChanges.subject(path);
        this.plan = value(new Site(shown, path, shown.isEmpty() ? "the value" : shown, false), old, now);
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
        // The conversion runs to its end first, so that the start also hears of the values that it would drop.
        Converted converted = convert(stored, limit, fields());
        List<String> invented = findings.takeInvented();
        if (!invented.isEmpty()) {
            throw new SnapshotException(Inventions.inValue(invented, backfills));
        }
        return converted;
    }

    /** The same for a part of an instance. It counts dropped parts in a given place, and only notes inventions. */
    Converted convert(MemorySegment stored, int limit, FieldChanges counted) {
        try {
            return convertOnce(stored, limit, counted);
        } catch (StackOverflowError _) { // another thread may not be able to read the stored memory
            MemorySegment copy = MemorySegment.ofArray(stored.toArray(ValueLayout.JAVA_BYTE));
            return DeepValues.unlimited(() -> convertOnce(copy, limit, counted));
        }
    }

    private Converted convertOnce(MemorySegment stored, int limit, FieldChanges counted) {
        FieldChanges own = drops ? counted.forOneValue() : counted;
        Converted converted = follow(stored, limit, own);
        if (drops) {
            counted.addCounts(own);
        }
        return converted;
    }

    private Converted follow(MemorySegment stored, int limit, FieldChanges counted) {
        try {
            return new PlanReader(this, stored, limit, counted).convert(plan);
        } catch (MalformedMessageException e) {
            throw new SnapshotException("its bytes do not match the stored schema", e);
        }
    }

    /** Whether a component has no successor, or a set may lose duplicates. */
    boolean drops() {
        return drops;
    }

    @Override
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
        return successors(from).stream().anyMatch(to -> to.name().equals(name));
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

    // The policy

    @Override
    Plan value(Site site, Schema from, Schema to) {
        if ((from instanceof Option) != (to instanceof Option)) {
            findings.absence(site.subject(), to instanceof Option);
        }
        return super.value(site, from, to);
    }

    @Override
    Plan absent(Site site, Schema from, Schema to) {
        try {
            Object tree = backfills.replacement(site.declared());
            return tree == null ? new Plan.Refuse(() -> backfills.stillAbsent(site.declared()))
                    : new Plan.Fill(to, BackfillValue.ofComponent(to, tree));
        } catch (SnapshotException e) {
            return problem(site.subject() + " " + e.getMessage());
        }
    }

    private Plan problem(String clause) {
        findings.problems().add(clause);
        return new Plan.Refuse(() -> new SnapshotException(clause));
    }

    @Override
    Plan compare(Site site, Schema from, Schema to) {
        String change = site.subject() + " was " + JavaTypes.of(from) + " and is now "
                + JavaTypes.of(to, backfills.type(site.declared()));
        Form converter = backfills.newConverter(site.declared(), from, to);
        if (!Conversions.mayBecome(from, to, converter)) {
            return problem(change + Conversions.refusal(from, to));
        }
        int known = findings.changes().size();
        if (Conversions.wraps(from, to) || !Conversions.form(from).equals(Conversions.form(to))
                || (from instanceof Fixed && !from.equals(to))
                || resolved(from).getClass() != resolved(to).getClass()) {
            findings.changes().add(change);
        }
        Plan content = content(site, from, to);
        if (Conversions.isSet(to) && findings.changes().size() > known && content instanceof Plan.Elements elements) {
            drops = true;
            return elements.without(new Plan.Distinct(FieldChanges.shown(site.declared()),
                    backfills.type(Backfills.path(site.declared(), Backfills.ELEMENT))));
        }
        return converter == null ? content : new Plan.Checked(content, bytes -> {
            Class<?> type = converter.storedClass();
            Object tree = StoredTrees.of(to, new Block(bytes));
            ValueTrees.requireAccepted(site.name(), converter, Objects
                    .requireNonNull(type.isEnum() ? tree : ValueTrees.create(new ValueType.Simple(type, type), tree)));
        });
    }

    @Override
    Plan.Rule rule(Site site, Schema from, Schema to) {
        Map<String, String> renamed = to instanceof Enumeration ? backfills.formerConstants(site.declared()) : Map.of();
        if (!(from instanceof Enumeration(List<String> was) && to instanceof Enumeration(List<String> is))) {
            return value -> Scalars.convert(site.name(), value, from, to, renamed);
        }
        findings.constants(site.subject(), was, is, renamed);
        List<String> removed = was.stream().filter(each -> !is.contains(renamed.getOrDefault(each, each))).toList();
        return value -> {
            String name = (String) value;
            if (removed.contains(name)) { // it may be hidden, so the text does not say which of them it is
                throw new SnapshotException(site.name() + " has one of the removed constants " + removed
                        + "; if one was renamed, give its successor a @Formerly");
            }
            return renamed.getOrDefault(name, name);
        };
    }

    @Override
    Plan added(Site site, Component component) {
        Schema schema = component.schema();
        try {
            Object tree = backfills.initial(site.declared());
            if (tree != null) {
                backfilled.add(site.shown());
            } else if (schema instanceof Fixed) {
                zeros.add(site.shown());
            }
            findings.fields().add(site.declared(), tree != null);
            findings.changes()
                    .add(site.shown() + " is new and starts as "
                            + backfills.showInitial(site.declared(), schema instanceof Option));
            Plan fill = new Plan.Fill(schema, BackfillValue.ofComponent(schema, tree));
            // An answer reports what has happened, so even a primitive's zero or an empty list would be made up.
            List<String> invented = !backfills.areOfAnswer() ? Inventions.within(site.declared(), backfills)
                    : ValueShape.isComplete(schema, tree) ? List.of() : List.of(site.declared());
            return invented.isEmpty() ? fill : new Plan.Checked(fill, _ -> findings.invented().addAll(invented));
        } catch (SnapshotException e) {
            return problem(site.shown() + " " + e.getMessage());
        }
    }

    @Override
    Plan.Drop dropped(Site site, Component component) {
        drops = true;
        findings.changes().add(site.shown() + " is dropped");
        return new Plan.Drop(FieldChanges.shown(site.declared()), _ -> {});
    }

    @Override
    void renamed(Site former, String now) {
        findings.changes().add(former.shown() + " is now called " + now);
    }

    @Override
    Plan.Check sameKey(Site site, Mapping from, Mapping to) {
        return key -> {
            throw Conversions.sameKey(site.name(),
                    to.key() instanceof Enumeration ? Scalars.read(to.key(), new Block(key)) : "the same");
        };
    }
}
