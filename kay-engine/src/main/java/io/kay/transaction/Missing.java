package io.kay.transaction;

import io.kay.failure.Refusal;

/**
 * The refusal of a handler that has called an instance which does not exist, and has not caught that.
 *
 * @param why names the type of that instance
 */
@Refusal(status = 404)
public record Missing(String why) {

    @Override
    public String toString() {
        return why;
    }
}
