package io.kay.internal.route;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.schema.HandleFinder;

/** Knows which messages of a system carry answer handles, and finds them. Immutable; any thread. */
public final class MessageHandles {

    /** By tag; null for a class without handles. */
    private final @Nullable HandleFinder[] finders;

    MessageHandles(MessageTypes messages) {
        finders = new HandleFinder[messages.size()];
        for (MessageType type : messages.all()) {
            if (type.codec().type() != LateAnswer.class) { // its handle is its address
                finders[type.tag()] = HandleFinder.of(type.codec().declaredSchema());
            }
        }
    }

    /** Whether the messages with a tag can have handles. */
    public boolean mayBeIn(short tag) {
        return finders[tag] != null;
    }

    /** The handles in a message that lead somewhere. */
    public Set<Answer<?>> in(EncodedMessage message) {
        HandleFinder finder = finders[message.type().tag()];
        return finder == null ? Set.of() : finder.in(message.payload());
    }
}
