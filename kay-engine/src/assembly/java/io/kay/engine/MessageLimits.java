package io.kay.engine;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.LimitExceededException;
import io.kay.MessageTooLargeException;
import io.kay.internal.dispatch.TextLimit;
import io.kay.internal.door.Ingress;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.MessageFinder;
import io.kay.internal.route.Registry;
import io.kay.internal.row.form.TextBounds;

/**
 * Refuses a message from outside that exceeds a limit, while its sender can still be told. Runs accessors of users, so
 * the caller must hold no lock. Immutable; any thread.
 */
final class MessageLimits {

    private final MessageFinder finder;
    private final Ingress ingress;
    private final int maxBytes;
    /** By tag, the limits of each actor type that handles the message; empty if one of them has none. */
    private final TextLimit<?>[][][] texts;

    MessageLimits(Registry registry, Ingress ingress, int maxBytes) {
        this.finder = registry.finder();
        this.ingress = ingress;
        this.maxBytes = maxBytes;
        // Only a named module can close a package. That must refuse the start, and not the first call.
        for (MessageType type : registry.messages().all()) {
            if (type.size() == MessageCodec.VARIABLE && type.codec().type().getModule().isNamed()) {
                var _ = TextBounds.areWithin(type.codec().type());
            }
        }
        this.texts = registry.messages()
                .all()
                .stream()
                .map(type -> textLimits(registry, type))
                .toArray(TextLimit<?>[][][]::new);
    }

    private static TextLimit<?>[][] textLimits(Registry registry, MessageType message) {
        List<TextLimit<?>[]> byType = registry.types()
                .stream()
                .filter(type -> type.understands(message))
                .<TextLimit<?>[]>map(type -> type.definition()
                        .textLimits()
                        .stream()
                        .filter(limit -> limit.message() == message.codec().type())
                        .toArray(TextLimit<?>[]::new))
                .toList();
        BrowserCodec browser = message.codec().browser();
        boolean unlimited = (browser != null && browser.received())
                || byType.stream().anyMatch(limits -> limits.length == 0);
        return unlimited ? new TextLimit<?>[0][] : byType.toArray(TextLimit<?>[][]::new);
    }

    /** Returns a message that has passed {@link #check}. */
    <M> M checked(M message) {
        check(finder.find(message.getClass()), message);
        return message;
    }

    /**
     * Checks a message.
     *
     * @throws LimitExceededException if a text exceeds its bound, or no actor type that handles it could store it
     * @throws MessageTooLargeException if it is larger than the system allows
     */
    void check(MessageType type, Object message) {
        if (type.size() != MessageCodec.VARIABLE) {
            return;
        }
        type.requireRequestId(message);
        if (type.hasBounds()) {
            var _ = TextBounds.checked(message);
        }
        if (texts[type.tag()].length > 0) {
            checkTexts(texts[type.tag()], message);
        }
        if (maxBytes < MessageType.MAX_BYTES) { // writing enforces that one
            checkSize(type, message);
        }
    }

    private static void checkTexts(TextLimit<?>[][] byType, Object message) {
        TextLimit<?> widest = null;
        for (TextLimit<?>[] limits : byType) {
            TextLimit<?> exceeded = firstExceeded(limits, message);
            if (exceeded == null) {
                return;
            }
            widest = widest == null || exceeded.maxLength() > widest.maxLength() ? exceeded : widest;
        }
        if (widest != null) {
            throw new LimitExceededException(widest.component() + " has " + widest.lengthIn(message)
                    + " characters; at most " + widest.maxLength() + " fit the @MaxLength of the field that stores it");
        }
    }

    private static @Nullable TextLimit<?> firstExceeded(TextLimit<?>[] limits, Object message) {
        for (TextLimit<?> limit : limits) {
            if (limit.lengthIn(message) > limit.maxLength()) {
                return limit;
            }
        }
        return null;
    }

    /** The bound may count two bytes for a char that takes one, so near the limit only writing tells the size. */
    private void checkSize(MessageType type, Object message) {
        int bound = type.bound(message);
        if (bound > maxBytes
                && (bound / Character.BYTES > maxBytes || ingress.encoded(type, message).size() > maxBytes)) {
            throw new MessageTooLargeException(type.codec().name() + " takes up to " + bound
                    + " bytes; at most " + maxBytes + " are allowed: send it in parts, or raise kay.max-message-size"
                    + " (builder: maxMessageBytes)");
        }
    }
}
