package io.kay.internal.query.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.query.filter.Values;
import io.kay.internal.query.pass.DomainRows;
import io.kay.internal.query.pass.TypeVersion;
import io.kay.internal.query.pass.TypeVersion.Column;
import io.kay.internal.query.result.Measure;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.Sink;
import io.kay.internal.query.result.ValueReader;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource.Scope;

/**
 * States a plan in the fields of another version, and gives the resulting tuples those of this one. A field that the other
 * version lacks has one value in all its rows, so it is left out there and filled in here. One thread at a time.
 */
final class PlanTranslation {

    private static final String PRESENCE = QuerySchema.presenceOf("");

    /** Makes one value of a tuple from a tuple of the other version. */
    private interface Cell {

        @Nullable
        Object of(List<?> theirs);
    }

    private final FieldTranslation fields;
    private final Plan own;
    private final List<Cell> cells = new ArrayList<>();
    private final List<Ordering<?>> keys = new ArrayList<>();
    private final List<String> selected = new ArrayList<>();
    private final List<@Nullable Object> after = new ArrayList<>();
    /** Positive if all rows come after the last page, negative if none does, and zero if their values decide. */
    private int place;
    final Plan plan;

    PlanTranslation(DomainRows asker, Plan own, TypeVersion theirs, int domain) {
        this.fields = new FieldTranslation(asker, theirs, domain);
        this.own = own;
        for (int i = 0; i < own.keys().size(); i++) {
            cells.add(key(i));
        }
        cells.add(tuple -> tuple.get(keys.size())); // the id, or the count of a group
        own.fields().forEach(name -> cells.add(groups() ? measure(name) : selection(name)));
        after.addAll(continues() ? own.after().subList(own.keys().size(), own.after().size()) : own.after());
        Scope scope = own.scope();
        plan = new Plan(own.kind(),
                new Scope(new ConditionTranslation(fields, asker.filters().layout()).of(scope.where(), false),
                        scope.domain(), scope.inspecting(), scope.timeout(), scope.staleness(), scope.counts(),
                        scope.caller(), scope.transaction()),
                keys, selected, place == 0 ? after : List.of(), place < 0 ? 0 : own.limit());
    }

    /** Adds a tuple of the other version to a sink of this one. */
    void add(List<?> theirs, Sink sink) {
        // Without keys there is a group even if no row matches.
        if (!groups() || !Objects.equals(theirs.get(keys.size()), 0L)) {
            List<@Nullable Object> tuple = new ArrayList<>(cells.size());
            cells.forEach(cell -> tuple.add(cell.of(theirs)));
            sink.add(tuple);
        }
    }

    private boolean groups() {
        return own.kind() == Plan.Kind.GROUPS;
    }

    private boolean continues() {
        return own.kind() == Plan.Kind.TOP && !own.after().isEmpty();
    }

    private Cell key(int index) {
        Ordering<?> key = own.keys().get(index);
        Object last = continues() ? own.after().get(index) : null;
        Column column = fields.ours.column(key.field());
        if (column == null) {
            return passKey(key, last);
        }
        Column other = fields.counterpart(column);
        if (other == null) {
            return constantKey(column, key, last);
        } else if (!groups()) {
            requireSameOrder(column, other);
        }
        if (continues() && last == null && column.mayBeAbsent() && !other.mayBeAbsent()) {
            throw fields.refusal("It cannot go on after an absent " + column.name());
        }
        Cell cell = passKey(new Ordering<>(other.name(), key.descending()),
                last == null ? null : fields.toTheirs(last, column, other));
        ValueReader reader = fields.reader(column, other, false);
        return tuple -> groups() ? Values.canonical(reader.read(cell.of(tuple))) : reader.read(cell.of(tuple));
    }

    private Cell passKey(Ordering<?> key, @Nullable Object last) {
        int index = keys.size();
        keys.add(key);
        if (continues()) {
            after.add(last);
        }
        return tuple -> tuple.get(index);
    }

    private Cell constantKey(Column column, Ordering<?> key, @Nullable Object last) {
        Object value = fields.valueOfAll(column);
        if (continues() && place == 0) {
            place = Integer.signum(Values.compare(fields.schema.path(key.field()), value, last))
                    * (key.descending() ? -1 : 1);
            if (place != 0 && !keys.isEmpty()) {
                throw fields.refusal("It lacks " + column.name() + ", by which the page goes on");
            }
        }
        Object result = groups() ? Values.canonical(fields.shown(column, value)) : value;
        return _ -> result;
    }

    private void requireSameOrder(Column column, Column other) {
        List<Integer> ranks = other.constants()
                .stream()
                .flatMap(name -> Stream.ofNullable((String) FieldTranslation.convert(name, other, column)))
                .map(column.constants()::indexOf)
                .toList();
        if (column.isEnum() != other.isEnum() || !ranks.equals(ranks.stream().sorted().distinct().toList())) {
            throw fields.refusal("It has the values of " + column.name() + " in another order");
        }
    }

    private Cell pass(String name) {
        int index = keys.size() + 1 + selected.size();
        selected.add(name);
        return tuple -> tuple.get(index);
    }

    private Cell selection(String name) {
        boolean presence = name.endsWith(PRESENCE);
        Column column = fields.ours.column(presence ? name.substring(0, name.length() - PRESENCE.length()) : name);
        if (column == null) {
            return pass(name);
        }
        Column other = fields.counterpart(column);
        if (other == null) {
            Object value = fields.shown(column, fields.substitute(column));
            Object result = presence && value != null ? (Object) true : value;
            List<Column> around = fields.recordsAround(column);
            Cell present = around.isEmpty() ? _ -> true : selection(around.getFirst().name() + PRESENCE);
            return tuple -> present.of(tuple) == null ? null : result;
        } else if (presence) {
            return other.mayBeAbsent() ? pass(other.name() + PRESENCE) : _ -> true;
        }
        Cell cell = pass(other.name());
        ValueReader reader = fields.reader(column, other, own.scope().inspecting());
        return tuple -> reader.read(cell.of(tuple));
    }

    /** Makes the {@link Measure#state} of a field. */
    private Cell measure(String name) {
        Column column = fields.ours.column(name);
        if (column == null) {
            return pass(name);
        }
        Column other = fields.counterpart(column);
        if (other == null) {
            Object value = fields.shown(column, fields.valueOfAll(column));
            return tuple -> Measure.stateOf(value, (Long) Objects.requireNonNull(tuple.get(keys.size())));
        } else if (FieldTranslation.isReal(column) != FieldTranslation.isReal(other)) {
            throw fields.refusal("It sums " + name + " as " + other.type());
        }
        requireSameOrder(column, other);
        Cell cell = pass(other.name());
        ValueReader reader = fields.reader(column, other, false);
        return tuple -> Measure.withExtremes((List<?>) Objects.requireNonNull(cell.of(tuple)), reader);
    }
}
