package io.kay.browser;

import java.util.List;
import java.util.stream.Stream;

import io.kay.api.Internal;
import io.kay.internal.dispatch.ActorTraitDefinition;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageTypes;

/**
 * All that a page consists of. The annotation processor writes a main class that makes one.
 *
 * @param start starts the first actors
 * @param types the actor types that live in the page
 * @param traits the traits whose actors live in pages, also those written in JavaScript
 * @param messages what the page sends to the server
 */
@Internal
public record PageProgram(PageStart start, List<ActorTypeDefinition<?>> types,
        @Internal List<ActorTraitDefinition<?>> traits,
        @Internal List<MessageCodec<?>> messages) {

    /** For generated code. */
    public PageProgram {}

    /** All messages that the page knows. */
    MessageTypes messageTypes() {
        return new MessageTypes(Stream.of(types.stream().flatMap(type -> type.handled().stream()),
                traits.stream().flatMap(trait -> trait.messages().stream()), messages.stream())
                .<MessageCodec<?>>flatMap(all -> all)
                .toList());
    }
}
