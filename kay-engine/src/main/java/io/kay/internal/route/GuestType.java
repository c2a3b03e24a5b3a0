package io.kay.internal.route;

import java.util.List;

import io.kay.internal.dispatch.ActorTraitDefinition;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.message.MessageCodec;

/**
 * An actor type or a trait whose instances live at guests, which are pages of browsers. A system has none of them itself,
 * but can send to them.
 *
 * @param type its class
 * @param authority what the user of a page needs to have instances; empty for nothing
 * @param messages what the instances understand
 */
public record GuestType(Class<?> type, String authority, List<MessageCodec<?>> messages) {

    /** Copies the list. */
    public GuestType {
        messages = List.copyOf(messages);
    }

    /**
     * An actor class or a trait whose instances live in pages.
     *
     * @throws IllegalArgumentException if it is none
     * @throws io.kay.dispatch.MissingDefinitionException if no code was generated for it
     */
    public static GuestType of(Class<?> type) {
        return type.isInterface() ? of(ActorTypeDefinitions.ofTrait(type)) : of(ActorTypeDefinitions.of(type));
    }

    private static GuestType of(ActorTraitDefinition<?> trait) {
        return new GuestType(trait.type(), trait.inBrowser(), trait.messages());
    }

    private static GuestType of(ActorTypeDefinition<?> type) {
        String authority = type.inBrowser();
        if (authority == null) {
            throw new IllegalArgumentException(
                    type.type().getName() + " lives on servers; annotate it @InBrowser if pages are to have instances");
        }
        return new GuestType(type.type(), authority, type.handled());
    }
}
