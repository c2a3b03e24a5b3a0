package io.kay.transaction;

import io.kay.failure.Refusal;

/**
 * The refusal of a handler that gives a {@link Unique} field the value of another instance, or that calls a
 * birth whose key is taken.
 *
 * @param name that of the field, those of several with commas between them, or {@code key}
 */
@Refusal(status = 409)
public record Taken(String name) {

    @Override
    public String toString() {
        return "This " + (name.contains(",") ? "combination of " : "") + name + " is taken; choose another";
    }
}
