package io.kay.internal.dispatch;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * A text in a message that its handler always stores in a field with a {@code @MaxLength}. For generated code.
 *
 * @param <M> the message
 * @param message its class
 * @param component what errors call the text, such as {@code Put.item.name}
 * @param maxLength the bound of the field
 * @param text reads the text; returns null if the message lacks it
 */
public record TextLimit<M>(Class<M> message, String component, int maxLength, Function<M, @Nullable String> text) {

    /** The length of the text in a message of the class, 0 if it is missing. */
    @SuppressWarnings("unchecked")
    public int lengthIn(Object sent) {
        String found = text.apply((M) sent);
        return found == null ? 0 : found.length();
    }
}
