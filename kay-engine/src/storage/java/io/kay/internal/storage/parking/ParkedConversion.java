package io.kay.internal.storage.parking;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Registry;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.message.Block;

/** Reads the parked messages of a snapshot for this build, by the rules for unread ones. One thread. */
final class ParkedConversion {

    private final StoredMessages messages;
    private final Registry registry;
    private final Occupancy occupancy;

    ParkedConversion(StoredMessages messages, Registry registry, Occupancy occupancy) {
        this.messages = messages;
        this.registry = registry;
        this.occupancy = occupancy;
    }

    /** Converts a letter with the tags of the snapshot. Returns null if all of it is discarded. */
    @Nullable
    Letter letter(byte[] stored) {
        Block block = EncodedMessage.open(stored);
        List<Letter.Part> parts = new ArrayList<>(2);
        for (int at = 0; at < stored.length; at += Envelope.length(block, at)) {
            StoredMessages.Letter part = messages.readParked(block, at);
            if (part != null) {
                parts.add(new Letter.Part(Envelope.recipient(block, at), part.message()));
            }
        }
        return parts.isEmpty() ? null : new Letter(parts);
    }

    /** Converts and counts the letter in a birth that was still unread. */
    StoredMessages.@Nullable Letter birth(StoredMessages.Letter unread) {
        ParkedBirth stored = ParkedBirth.CODEC.read(EncodedMessage.open(unread.message().payload()), 0);
        Letter letter = letter(stored.letter());
        if (letter == null) {
            return null;
        }
        ParkedBirth birth = new ParkedBirth(letter.bytes(), stored.evidence(), stored.digest(), stored.stackTrace(),
                stored.attempts(), stored.automatic());
        var _ = occupancy.add(letter.recipientType(registry), birth.letter().length + birth.evidence().length);
        byte[] payload = new byte[ParkedBirth.CODEC.bound(birth)];
        var _ = ParkedBirth.CODEC.write(birth, EncodedMessage.open(payload), 0);
        return unread.with(payload);
    }
}
