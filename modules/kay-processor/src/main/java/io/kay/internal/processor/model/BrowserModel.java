package io.kay.internal.processor.model;

import java.util.Optional;

/**
 * What pages in browsers have to do with a message.
 *
 * @param authority what a page needs to send it; absent if no page may
 * @param received whether its recipients live in pages
 * @param serverIds whether an id for a type of pages may name an instance of the server
 * @param sent the record as a page writes it, without the name of the caller
 * @param caller the component for that name
 * @param latest how messages replace each other while they wait for the page, if they do
 */
public record BrowserModel(Optional<String> authority, boolean received, boolean serverIds, Shape.Composite sent,
        Optional<Shape.Component> caller, Optional<Latest> latest) {

    /**
     * Of messages with the same key only the latest counts.
     *
     * @param before the components before the key
     * @param key the component that is the key; none if the latest message counts alone
     */
    public record Latest(Shape.Composite before, Shape.Composite key) {}

    /** The most characters that the name of the caller may have, 0 if it is not in the message. */
    public int callerLength() {
        return caller.map(component -> component.maxLength() == 0 ? Integer.MAX_VALUE : component.maxLength())
                .orElse(0);
    }
}
