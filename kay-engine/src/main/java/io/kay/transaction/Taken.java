package io.kay.transaction;

import io.kay.failure.Refusal;

/**
 * The refusal of a handler that gives a {@link Unique} field the value of another instance, or that calls a
 * birth whose key is taken.
 *
 * @param name that of the field, or {@code key}
 */
@Refusal(status = 409)
public record Taken(String name) {

    @Override
    public String toString() {
        return "This " + name + " is taken; choose another";
    }
}
