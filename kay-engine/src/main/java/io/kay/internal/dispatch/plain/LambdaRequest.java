package io.kay.internal.dispatch.plain;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.InvalidIdException;
import io.kay.internal.guard.Durations;
import io.kay.internal.row.form.ValueType;

/**
 * The request that a lambda or a method serves.
 *
 * @param operation names the set of ids
 * @param formerOperations what other versions of the application call that set
 * @param content what a repetition must bring again
 * @param answer the type of the result, which may be {@code void}
 */
public record LambdaRequest(String operation, List<String> formerOperations, Object id, Duration keep,
        List<? extends @Nullable Object> content, ValueType answer) {

    public LambdaRequest(String operation, Object id, Duration keep, List<? extends @Nullable Object> content,
            ValueType answer) {
        this(operation, List.of(), id, keep, content, answer);
    }

    public LambdaRequest {
        if (id == null || id.equals("")) {
            throw new InvalidIdException("The request id is missing");
        } else if (!(id instanceof String || id instanceof UUID || id instanceof Long || id instanceof Integer)) {
            throw new IllegalArgumentException("The request id of " + operation + " is a "
                    + id.getClass().getSimpleName() + "; use a UUID, String or long");
        }
        var _ = Durations.requirePositive("keep", keep);
        KeptValues.requireKeepable(answer, "The answer of " + operation);
    }

    /** Leaves out the id and the content, which may be hidden. */
    @Override
    public String toString() {
        return operation;
    }
}
