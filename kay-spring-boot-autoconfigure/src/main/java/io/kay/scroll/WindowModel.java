package io.kay.scroll;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.KeysetScrollPosition;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Window;

/**
 * A window as a controller returns it, as Spring Data's {@code PagedModel} is for a page.
 *
 * @param <T> the projection
 * @param content the rows
 * @param next the {@linkplain PositionTokens token} that scrolls on in the same direction; null at the end
 */
public record WindowModel<T>(List<T> content, @Nullable String next) {

    /**
     * {@return the rows of a window, and the token of the next one}
     *
     * @param <T> the projection
     * @param window read from a keyset position
     * @throws IllegalArgumentException as {@link PositionTokens#format} does
     */
    public static <T> WindowModel<T> of(Window<T> window) {
        if (window.isLast()) {
            if (!window.isEmpty()) { // or a wrong order would first fail once the list has grown to a second window
                PositionTokens.requireShown(window.positionAt(0));
            }
            return new WindowModel<>(window.getContent(), null);
        }
        ScrollPosition first = window.positionAt(0);
        boolean backward = first instanceof KeysetScrollPosition keyset && keyset.scrollsBackward();
        return new WindowModel<>(window.getContent(),
                PositionTokens.format(backward ? first : window.positionAt(window.size() - 1)));
    }
}
