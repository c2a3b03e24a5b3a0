package io.kay.inspect;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.SentMessages;
import io.kay.message.MessageKind;

/**
 * A message that a watched instance has sent. A broadcast is one for each type or other domain that it reaches.
 *
 * @param kind how it was sent
 * @param type class name of the message, or of the answered question
 * @param to where it went
 * @param recipient the instance; none for a key, a broadcast or an answer
 * @param message the record; null for an answer, and above 4 KiB
 */
public record SentMessage(MessageKind kind, String type, Party to, Id<?> recipient, @Nullable Object message) {

    static SentMessage of(SentMessages.Sent sent, Registry registry) {
        MessageKind kind = sent.edge().kind();
        boolean byId = kind != MessageKind.ANSWER && kind != MessageKind.BROADCAST
                && !KeySuffix.isNamedBy(sent.recipient()) && !isKeyedBirth(sent, registry);
        return new SentMessage(kind, sent.message().type(), Party.recipient(sent.edge(), registry),
                byId ? new Id<>(sent.recipient()) : Id.none(), sent.message().shown());
    }

    /** Its id stays unused if an instance has the key. */
    private static boolean isKeyedBirth(SentMessages.Sent sent, Registry registry) {
        RegisteredType<?> type = registry.typeAnywhere(sent.recipient());
        return sent.edge().kind() == MessageKind.SPAWNING && type != null && type.keyFormat() != null;
    }
}
