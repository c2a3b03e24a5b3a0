package io.kay.internal.query.result;

import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.row.FieldForm;
import io.kay.internal.row.StateField;
import io.kay.query.Condition;
import io.kay.query.Condition.AllOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource;
import io.kay.query.QuerySource.Scope;

/**
 * One pass of a query. It names fields, so each machine compiles it for its own layout.
 *
 * @param keys to order or to group by
 * @param fields to select or to summarise
 * @param after the keys and the id of the last row so far; for a walk, its {@code SlotCursor}. Empty at first
 */
public record Plan(Kind kind, Scope scope, List<Ordering<?>> keys, List<String> fields, List<@Nullable Object> after,
        int limit) {

    /** As the methods of {@link QuerySource}. */
    public enum Kind {
        TOP, WALK, GROUPS
    }

    /** The only instances that can match, if the condition lists them. */
    public Optional<List<Long>> ids(QuerySchema schema) {
        if (scope.where() instanceof AllOf<?> all) {
            for (Condition<?> part : all.parts()) {
                if (part instanceof Comparison<?> comparison && comparison.operator() == Operator.IN
                        && schema.path(comparison.field()).stored().equals(QuerySchema.ID.stored())) {
                    return Optional.of(comparison.values().stream().map(id -> ((Id<?>) id).bits()).distinct().toList());
                }
            }
        }
        return Optional.empty();
    }

    public static String nameOfForm(StateField field) {
        FieldForm form = field.form();
        return form == null || form instanceof FieldForms.Keys ? "" : " for " + form.name();
    }
}
