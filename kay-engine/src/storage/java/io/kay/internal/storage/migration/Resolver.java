package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.Schema.Component;
import io.kay.internal.message.schema.Schema.Composite;
import io.kay.internal.message.schema.Schema.Fixed;
import io.kay.internal.message.schema.Schema.Mapping;
import io.kay.internal.message.schema.Schema.Option;
import io.kay.internal.message.schema.Schema.Sequence;

/**
 * Compares two schemas, and makes the {@link Plan} that converts values from one to the other. It matches components
 * by name, and types as {@link Conversions} says. A subclass is the policy for what is missing, lost or does not fit:
 * {@link SchemaMigration} for what is stored, and {@link VersionRules} for what two running versions exchange.
 */
abstract class Resolver {

    /** By the two records. One that contains itself finds its own plan here. */
    private final IdentityHashMap<Composite, IdentityHashMap<Composite, Plan>> records = new IdentityHashMap<>();

    /**
     * The place of a value in the result.
     *
     * @param shown its path in reports, which is empty for a whole message
     * @param declared its path for {@link Backfills}
     * @param name what the refusal of a single value calls it
     * @param wasOptional whether the value could be absent
     */
    record Site(String shown, String declared, String name, boolean wasOptional) {

        String subject() {
            return shown.isEmpty() ? "the value" : shown;
        }

        Site component(String part) {
            return new Site(Backfills.path(shown, part), Backfills.path(declared, part), part, false);
        }

        Site element(String suffix) {
            return new Site(subject() + suffix, Backfills.path(declared, Backfills.ELEMENT), name, false);
        }

        Site key() {
            return new Site(subject() + ".key", Backfills.path(declared, Backfills.KEY), "a key of " + name, false);
        }
    }

    // The policy

    /** Decides whether one type may become another, and then goes on with {@link #content}. Neither is an option. */
    abstract Plan compare(Site site, Schema from, Schema to);

    /** The plan for an absent value whose type can no longer be absent. */
    abstract Plan absent(Site site, Schema from, Schema to);

    /** The rule for a value without parts that neither stays the same nor only widens. */
    abstract Plan.Rule rule(Site site, Schema from, Schema to);

    /** The plan for a component that only the result has. */
    abstract Plan added(Site site, Component component);

    /** What becomes of a component without a successor; null if its loss does not matter. */
    abstract Plan.@Nullable Drop dropped(Site site, Component component);

    /** Refuses a map in which two keys become the same one. */
    abstract Plan.Check sameKey(Site site, Mapping from, Mapping to);

    /** The record that a recursion stands for; any other schema itself. */
    abstract Schema resolved(Schema schema);

    /** Hears of a component that is found by another name. */
    void renamed(Site former, String now) {}

    // The comparison

    Plan value(Site site, Schema from, Schema to) {
        if (!(from instanceof Option(Schema element))) {
            return present(site, from, to);
        }
        Plan present = present(new Site(site.shown, site.declared, site.name, true), element, to);
        return new Plan.IfPresent(present,
                to instanceof Option || Conversions.wraps(element, to) ? blank(to) : absent(site, element, to));
    }

    Plan present(Site site, Schema from, Schema to) {
        return to instanceof Option(Schema element) ? new Plan.Present(compare(site, from, element))
                : compare(site, from, to);
    }

    /** The plan that gives an absent or empty value. */
    static Plan blank(Schema type) {
        return new Plan.Fill(type, BackfillValue.ofComponent(type, null));
    }

    /** The plan for two types of which one may become the other. */
    final Plan content(Site site, Schema from, Schema to) {
        Schema is = resolved(Conversions.stored(to));
        if (Conversions.wraps(from, to)) {
            Schema element = ((Sequence) is).element();
            return new Plan.Wrap(from, !site.wasOptional && Conversions.isNoneIfEmpty(from), element,
                    value(site.element(Backfills.ELEMENT), from, element));
        }
        return switch (resolved(Conversions.stored(from))) {
            case Composite was -> components(site, was, (Composite) is);
            case Sequence(Fixed _) when from.equals(to) -> new Plan.Copy(from);
            case Sequence(Schema was) -> {
                Schema now = ((Sequence) is).element();
                yield new Plan.Elements(was, now, value(site.element(Backfills.ELEMENT), was, now), null);
            }
            case Mapping was -> {
                Mapping now = (Mapping) is;
                yield new Plan.Entries(value(site.key(), was.key(), now.key()),
                        value(site.element(".value"), was.value(), now.value()), sameKey(site, was, now));
            }
            case Schema was when was.equals(is) -> new Plan.Copy(was);
            case Fixed was when is instanceof Fixed now && Conversions.widens(was.kind(), now.kind()) ->
                new Plan.Widen(was, now);
            case Schema was -> new Plan.Rewrite(was, is, rule(site, was, is));
        };
    }

    private Plan components(Site site, Composite from, Composite to) {
        Plan.Components plan = new Plan.Components(from.components(), new ArrayList<>(), new HashMap<>());
        Plan known = records.computeIfAbsent(from, _ -> new IdentityHashMap<>()).putIfAbsent(to, plan);
        if (known != null) {
            return known;
        }
        List<Component> gone = goneFrom(from, to);
        for (Component wanted : to.components()) {
            Site inside = site.component(wanted.name());
            Component source = source(wanted, from, gone);
            if (source != null && gone.remove(source)) {
                renamed(site.component(source.name()), wanted.name());
            }
            plan.parts()
                    .add(source == null ? new Plan.Part(Plan.Part.NEW, added(inside, wanted))
                            : new Plan.Part(from.components().indexOf(source),
                                    value(inside, source.schema(), wanted.schema())));
        }
        for (Component lost : gone) {
            Plan.Drop drop = dropped(site.component(lost.name()), lost);
            if (drop != null) {
                plan.dropped().put(from.components().indexOf(lost), drop);
            }
        }
        return plan;
    }

    /** The components whose names another record lacks. */
    static List<Component> goneFrom(Composite from, Composite to) {
        List<Component> gone = new ArrayList<>(from.components());
        to.components().forEach(kept -> gone.removeIf(each -> each.name().equals(kept.name())));
        return gone;
    }

    /** The component with the same name, or else one of those that are gone, by a former name of either of them. */
    static @Nullable Component source(Component wanted, Composite from, List<Component> gone) {
        return Stream
                .of(from.components().stream().filter(each -> each.name().equals(wanted.name())),
                        wanted.formerly().stream().flatMap(name -> gone.stream().filter(it -> it.name().equals(name))),
                        gone.stream().filter(each -> each.formerly().contains(wanted.name())))
                .flatMap(found -> found)
                .findFirst()
                .orElse(null);
    }

    /** The records with which one has been compared so far. */
    final Set<Composite> successors(Composite from) {
        IdentityHashMap<Composite, Plan> compared = records.get(from);
        return compared == null ? Set.of() : compared.keySet();
    }
}
