package io.kay.internal.query.access;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.index.Index;
import io.kay.internal.guard.Digits;
import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.IndexDefinition;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.query.Condition.Comparison;
import io.kay.query.FieldPath;
import io.kay.query.Operator;
import io.kay.query.QuerySchema;

/** Logs once for each repository method that keeps reading many rows for few, and names the index that it lacks. Any thread. */
public final class IndexAdvice {

    private static final Logger LOG = LoggerFactory.getLogger(Index.class);

    private static final int MANY_ROWS = 10_000;
    private static final int ROWS_PER_RESULT = 100;
    /** So many such queries make a habit. A report that runs now and then needs no index. */
    private static final long HABIT = 10;

    private final Filters filters;
    private final Lookups lookups;
    private final Map<String, Long> wastefulByMethod = new ConcurrentHashMap<>();

    public IndexAdvice(Filters filters, Lookups lookups) {
        this.filters = filters;
        this.lookups = lookups;
    }

    public void observe(Plan plan, Partial result) {
        long read = result.found().rowsRead;
        long needed = FirstRows.canServe(plan) ? Math.min(plan.limit(), result.total()) : result.total();
        String method = plan.scope().caller();
        if (method.isEmpty() || read < MANY_ROWS || read < ROWS_PER_RESULT * needed) {
            return;
        }
        String missing = missingIndex(plan, read >= ROWS_PER_RESULT * result.total());
        if (missing != null && wastefulByMethod.merge(method, 1L, Long::sum) == HABIT) {
            UserCode.log(() -> LOG.warn("{} keeps reading many instances for few, now {} for {}. Put {}", method,
                    Digits.grouped(read), Digits.grouped(needed), missing));
        }
    }

    /** Null if none would help, or if it exists and is only behind. */
    private @Nullable String missingIndex(Plan plan, boolean fewMatch) {
        List<Comparison<?>> parts = Conjunction.of(plan.scope().where()).comparisons();
        FieldPath order = FirstRows.canServe(plan)
                ? indexable(plan.keys().getFirst().field()).filter(FieldPath::isSingle).findFirst().orElse(null)
                : null;
        FieldPath equal = parts.stream()
                .filter(part -> part.operator() == Operator.IN)
                .flatMap(part -> indexable(part.field()))
                .min(Comparator.comparing(IndexAdvice::hasFewValues))
                .orElse(null);
        FieldPath range = parts.stream()
                .filter(part -> part.operator() != Operator.IN && Interval.of(part).isBounded())
                .flatMap(part -> indexable(part.field()))
                .filter(FieldPath::isSingle)
                .findFirst()
                .orElse(null);
        FieldPath sorted = order != null && (range == null || !fewMatch) ? order : range;
        if (equal != null && (equal.isSingle() || fewMatch)) {
            return unlessPresent(equal, equal.isSingle() ? sorted : null);
        }
        return sorted == null ? null : unlessPresent(sorted, sorted);
    }

    private static boolean hasFewValues(FieldPath field) {
        return field.kind() == FieldKind.BOOLEAN || field.kind() == FieldKind.ENUM;
    }

    private Stream<FieldPath> indexable(String name) {
        FieldPath field = filters.schema().path(name);
        boolean possible = field.part() == FieldPath.Part.SCALAR
                ? field.kind() != FieldKind.ALARM && !field.stored().equals(QuerySchema.ID.stored())
                        && !field.stored().isFlag()
                : field.part() == FieldPath.Part.VALUES && field.value().name().equals(StateField.PLAIN)
                        && !field.stored().isBoundedList()
                        && filters.schema().path(field.stored().name()).type() == List.class;
        return possible ? Stream.of(field) : Stream.empty();
    }

    private @Nullable String unlessPresent(FieldPath field, @Nullable FieldPath order) {
        IndexDefinition present = lookups.indexOf(field);
        if (present != null && (order == null || present.order() != null)) {
            return null;
        }
        String annotation = order == null ? "@Index"
                : order.equals(field) ? "@OrderedIndex" : "@OrderedIndex(by = \"" + order.name() + "\")";
        return annotation + " on " + filters.schema().type() + "." + field.stored().name().split("\\.", 2)[0];
    }
}
