package io.kay.internal.query.access;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.IndexDefinition;
import io.kay.internal.memory.ValueHash;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.result.Plan;
import io.kay.internal.route.KeyHomes;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.query.Condition;
import io.kay.query.Condition.AnyOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.FieldPath;
import io.kay.query.Operator;

/** Chooses the {@link AccessPath} of each plan of one actor type, by its key and its indexes. Immutable. */
public final class Lookups {

    private final Filters filters;
    private final KeyConditions keys;
    private final List<IndexDefinition> indexes;

    public Lookups(RegisteredType<?> type, Filters filters, KeyHomes homes) {
        this.filters = filters;
        this.keys = new KeyConditions(type, homes);
        this.indexes = IndexDefinition.of(type.definition());
    }

    public AccessPath of(Plan plan) {
        List<Long> ids = plan.ids(filters.schema()).orElse(null);
        if (ids != null) {
            return new AccessPath(new Route.ToIds(ids), new IdLookup(ids), null);
        }
        Conjunction parts = Conjunction.of(plan.scope().where());
        Route route = keys.route(parts);
        if (route instanceof Route.ToKeys listed) {
            return new AccessPath(route, new Lookup.ByKey(listed.keys()), null);
        }
        List<Lookup> found = new Search().ofEach(parts);
        RangeLookup sorted = FirstRows.canServe(plan) ? takeSorted(found, plan.keys().getFirst().field()) : null;
        return new AccessPath(route, fewest(found), sorted == null ? null : new FirstRows(sorted, plan));
    }

    /** Takes out the lookup that has its rows in the order of a field. One with groups is likely to have fewer. */
    private @Nullable RangeLookup takeSorted(List<Lookup> found, String field) {
        RangeLookup best = null;
        for (Lookup lookup : found) {
            if (lookup instanceof RangeLookup range && Objects.requireNonNull(range.index.order()).name().equals(field)
                    && (best == null || !best.index.isHashed())) {
                best = range;
            }
        }
        if (best != null) {
            found.remove(best);
            return best;
        }
        IndexDefinition index = indexOf(filters.schema().path(field));
        return index == null || index.isHashed() ? null : new RangeLookup(index, List.of(Interval.ALL));
    }

    private static @Nullable Lookup fewest(List<Lookup> found) {
        return found.isEmpty() ? null : found.size() == 1 ? found.getFirst() : new Lookup.Fewest(found);
    }

    /** The index of a field, or of the list whose elements it stands for. */
    @Nullable
    IndexDefinition indexOf(FieldPath field) {
        for (IndexDefinition index : indexes) {
            if (index.field().offset() == field.stored().offset() && field.part() != FieldPath.Part.SIZE) {
                return index;
            }
        }
        return null;
    }

    /** For one condition. */
    private final class Search {

        /** Each value is a search in each partition, so they are limited as the candidates are. */
        private int valuesLeft = Lookup.MOST;

        /** Each of the lookups finds all matches. */
        List<Lookup> ofEach(Conjunction parts) {
            // An index has the values as they are written, but a unique one has many spellings.
            parts.comparisons()
                    .removeIf(part -> part.operator() == Operator.IN
                            && filters.ruleOf(filters.schema().path(part.field())) != null);
            List<Lookup> found = new ArrayList<>();
            parts.comparisons().forEach(comparison -> addEqual(comparison, parts, found));
            for (IndexDefinition index : indexes) {
                Interval interval = index.isHashed() || parts.valuesOf(index.field().name()) != null ? Interval.ALL
                        : Interval.of(index.field(), parts);
                if (interval.isBounded() && take(1)) {
                    found.add(new RangeLookup(index, List.of(interval)));
                }
            }
            parts.alternatives().forEach(any -> addUnion(any, found));
            return found;
        }

        private void addUnion(AnyOf<?> any, List<Lookup> found) {
            List<Lookup> each = new ArrayList<>();
            for (Condition<?> alternative : any.parts()) {
                Conjunction parts = Conjunction.of(alternative);
                List<Route.Target> listed = keys.keys(parts);
                Lookup lookup =
                        listed != null && take(listed.size()) ? new Lookup.ByKey(listed) : fewest(ofEach(parts));
                if (lookup == null) {
                    return;
                }
                each.add(lookup);
            }
            found.add(new Lookup.Union(each));
        }

        private void addEqual(Comparison<?> comparison, Conjunction parts, List<Lookup> found) {
            FieldPath named = filters.schema().path(comparison.field());
            FieldPath field = comparison.operator() == Operator.NULL && named.isWhole() ? indexedPart(named) : named;
            IndexDefinition index = indexOf(field);
            List<? extends @Nullable Object> values = comparison.operator() == Operator.IN ? comparison.values()
                    : comparison.operator() == Operator.NULL ? nullsOf(field) : null;
            if (index == null || values == null || !take(values.size())) {
                return;
            }
            if (!index.isHashed()) {
                found.add(new RangeLookup(index, values.stream().map(Interval::only).toList()));
                return;
            }
            int[] hashes = new int[values.size()];
            Arrays.setAll(hashes, i -> ValueHash.of(field.stored(), values.get(i)));
            StateField order = index.order();
            found.add(order == null ? new Lookup.ByIndex(index.number(), hashes)
                    : new RangeLookup(index, hashes, List.of(Interval.of(order, parts))));
        }

        /** Each part of an absent value is null, so the index of any part has all instances that lack the value. */
        private FieldPath indexedPart(FieldPath whole) {
            return indexes.stream()
                    .map(IndexDefinition::field)
                    .filter(part -> part.name().startsWith(whole.name() + "."))
                    // A part that is null only together with the whole has the fewest.
                    .min(Comparator.comparing(part -> part.presentAt() != whole.stored().offset()))
                    .map(part -> filters.schema().path(part.name()))
                    .orElse(whole);
        }

        /** The values that {@code is null} finds, or null if the field has none. */
        private static @Nullable List<@Nullable Object> nullsOf(FieldPath field) {
            List<@Nullable Object> values = new ArrayList<>();
            if (field.kind() == FieldKind.ID) {
                values.add(Id.none());
            }
            if (field.mayBeAbsent()) {
                values.add(null);
            }
            return values.isEmpty() ? null : values;
        }

        private boolean take(int values) {
            boolean enough = values <= valuesLeft;
            valuesLeft -= enough ? values : 0;
            return enough;
        }
    }
}
