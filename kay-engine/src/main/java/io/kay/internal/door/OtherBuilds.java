package io.kay.internal.door;

import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.UnknownMessageException;
import io.kay.internal.link.InconvertibleException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.Translation;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.HandlerLists;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;

/**
 * The domains that run on machines with another build. A message that one of them cannot read would wait in its stream,
 * and hold up all that follow it. So an external sender is refused instead. Immutable; any thread.
 */
final class OtherBuilds {

    private final Registry registry;
    private final Map<Integer, PeerMessages> byDomain;

    OtherBuilds(Registry registry, Map<Integer, PeerMessages> byDomain) {
        this.registry = registry;
        this.byDomain = new TreeMap<>(byDomain);
    }

    /**
     * Why a message must not be sent; null if it may.
     *
     * @param domain that is to take it, or {@link Id#EVERYWHERE}
     * @param message the record, or an {@link EncodedMessage}
     * @param asked whether its sender waits for an answer. Then it holds nothing up, and is refused only if a conversion
     *     fails, as that has a reason to tell
     */
    @Nullable
    UnknownMessageException refusal(int domain, long to, MessageType type, Object message, boolean asked) {
        if (domain != Id.EVERYWHERE) {
            return refusalBy(domain, to, type, message, asked);
        }
        if (registry.types(to).length > 0) { // else it is only for pages, which come and go
            for (int other : byDomain.keySet()) {
                UnknownMessageException refusal = refusalBy(other, to, type, message, asked);
                if (refusal != null) {
                    return refusal;
                }
            }
        }
        return null;
    }

    boolean allRead(MessageType type) {
        return byDomain.values().stream().allMatch(theirs -> theirs.reads(type.tag()));
    }

    private @Nullable UnknownMessageException refusalBy(int domain, long to, MessageType type, Object message,
            boolean asked) {
        PeerMessages theirs = byDomain.get(domain);
        if (theirs == null || registry.fronts().contains(domain)) {
            return null;
        }
        Translation translation = theirs.translationOfOurs(type.tag());
        if (translation != null) {
            EncodedMessage encoded =
                    message instanceof EncodedMessage bytes ? bytes : EncodedMessage.onHeap(type, message);
            try {
                var _ = translation.outward().call(encoded.payload(), asked);
            } catch (InconvertibleException e) {
                return unreadable(domain, type, ": " + e.getMessage());
            }
        }
        return asked || ((translation != null || theirs.reads(type.tag())) && handles(theirs, to, type)) ? null
                : unreadable(domain, type, "");
    }

    private static UnknownMessageException unreadable(int domain, MessageType type, String reason) {
        return new UnknownMessageException("Domain " + domain + " runs on a machine with another version of the"
                + " application, which cannot read " + type.codec().name() + reason + ". Nothing was sent. Send it"
                + " again when all machines have one version");
    }

    private boolean handles(PeerMessages theirs, long to, MessageType type) {
        if (!theirs.otherKeys().isEmpty()) {
            for (RegisteredType<?> recipient : registry.types(Id.here(to))) {
                if (recipient.understands(type) && HandlerLists.lacksHandler(theirs.otherKeys(), recipient.name(),
                        type.codec().name())) {
                    return false;
                }
            }
        }
        return true;
    }
}
