package io.kay.transaction;

import io.kay.failure.Refusal;

/**
 * The refusal of a handler that gives a {@link Unique} field the value of another instance.
 *
 * @param name that of the field
 */
@Refusal(status = 409)
public record Taken(String name) {

    @Override
    public String toString() {
        return "This " + name + " is taken; choose another";
    }
}
