package io.kay.internal.storage.parking;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.route.Attempts;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.KeyFormat;
import io.kay.message.Block;

/**
 * What is parked: a message, a birth, or a birth and its follower.
 *
 * @param parts one or two, for the same actor type
 */
record Letter(List<Part> parts) {

    /**
     * One message.
     *
     * @param to its recipient in this domain
     * @param message with its key behind the payload, if it has one
     */
    record Part(long to, EncodedMessage message) {

        boolean isBirth() {
            return message.type().codec().kind() == MessageCodec.Kind.SPAWNING;
        }

        byte kind() {
            return isBirth() ? Envelope.SPAWN : Envelope.MESSAGE;
        }
    }

    /** Reads messages with their envelopes. Leaves out stamps, by which a retry would be taken for a duplicate. */
    static Letter read(byte[] bytes, MessageTypes messages) {
        Block block = EncodedMessage.open(bytes);
        List<Part> parts = new ArrayList<>(2);
        for (int at = 0; at < bytes.length; at += Envelope.length(block, at)) {
            EncodedMessage message = EncodedMessage.at(messages.of(Envelope.tag(block, at)), block, at);
            if (KeySuffix.stampOfAny(block, at) != null) {
                byte[] payload = message.payload().clone();
                int end = KeySuffix.restamp(MemorySegment.ofArray(payload), payload.length, null);
                message = EncodedMessage.checked(message.type(), Arrays.copyOf(payload, end));
            }
            parts.add(new Part(Envelope.recipient(block, at), message));
        }
        return new Letter(parts);
    }

    /** The parts with their envelopes, as in a block. Their tags are those of this build. */
    byte[] bytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        parts.forEach(part -> bytes.writeBytes(part.message.letter(part.kind(), part.to)));
        return bytes.toByteArray();
    }

    /** The message, or the birth if it is alone. */
    Part last() {
        return parts.getLast();
    }

    String messageClass() {
        return last().message.type().codec().name();
    }

    RegisteredType<?> recipientType(Registry registry) {
        return Objects.requireNonNull(registry.typeAnywhere(last().to));
    }

    /** Recognizes the letter in its retry after some failures. That may have another id for a birth, or lack the birth. */
    long fingerprint(int attempts) {
        Part last = last();
        long to = last.isBirth() ? 0 : KeySuffix.isNamedBy(last.to) ? Id.type(last.to) : last.to;
        return KeyFormat.mixed(KeyFormat.mixed(KeyFormat.hash(last.message.payload()) + last.message.type().tag()) + to
                + Math.min(attempts, Envelope.MAX_ATTEMPTS));
    }

    /** Sends it as its sender did, but with the count of its attempts. If this throws, nothing was sent. */
    void send(Outbox outbox, Registry registry, int attempts, boolean guarded) {
        Part first = parts.getFirst();
        if (!first.isBirth()) {
            long to = KeySuffix.isNamedBy(first.to) ? KeyedRecipient.unmarked(first.to) : first.to;
            Attempts.send(outbox, registry, Envelope.MESSAGE, to, first.message, attempts, guarded);
            return;
        }
        long place = registry.birthplace(first.message);
        if (parts.size() > 1) {
            outbox.reservePair(registry.lane(BirthPair.in(Id.domain(place), last().to), last().message.type()),
                    BirthPair.bytes(first.message, last().message));
        }
        long id =
                registry.isHere(place) ? outbox.ids().of(recipientType(registry), first.message).next() : place;
        Attempts.send(outbox, registry, Envelope.SPAWN, id, first.message.inLaneOf(last().message.type()), attempts,
                guarded);
        if (parts.size() > 1) {
            Attempts.send(outbox, registry, Envelope.MESSAGE, BirthPair.in(Id.domain(place), last().to), last().message,
                    attempts, guarded);
        }
    }
}
