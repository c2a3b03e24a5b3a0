package io.kay.internal.transaction.lambda;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.InconvertibleException;
import io.kay.internal.link.Translation;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySchema;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.turn.Bytes;
import io.kay.message.Block;

/**
 * The bytes of a lambda's letters on the way to its coordinator. That may run another build, with other tags, so each
 * letter comes with fingerprints of its message and of its recipient's key. Any thread.
 */
final class LetterCodec {

    private final Registry registry;
    private final DomainCalls calls;
    private final Map<Long, MessageType> messages = new HashMap<>();
    private final long[] byTag;
    private final Map<RegisteredType<?>, Long> keys = new HashMap<>();

    LetterCodec(Registry registry, DomainCalls calls) {
        this.calls = calls;
        this.registry = registry;
        this.byTag = new long[registry.messages().size()];
        for (MessageType type : registry.messages().all()) {
            byTag[type.tag()] = hash(type.codec().name() + type.codec().schema());
            messages.put(byTag[type.tag()], type);
        }
        for (RegisteredType<?> type : registry.types()) {
            KeySchema key = KeySchema.of(type.definition());
            keys.put(type, hash(key.parts().stream().map(KeySchema.Part::encoding).toList() + " " + key.shard()));
        }
    }

    private static long hash(String text) {
        return KeyFormat.hash(text.getBytes(StandardCharsets.UTF_8));
    }

    private long keyOf(Block letter) {
        return keys.getOrDefault(registry.typeAnywhere(Envelope.recipient(letter, 0)), 0L);
    }

    void write(List<byte[]> letters, DataOutputStream out) throws IOException {
        out.writeInt(letters.size());
        for (byte[] letter : letters) {
            Block block = EncodedMessage.open(letter);
            Bytes.write(out, letter);
            out.writeLong(byTag[Envelope.tag(block, 0)]);
            out.writeLong(keyOf(block));
        }
    }

    /** Returns null if this build does not understand all of them. */
    @Nullable
    List<byte[]> read(DataInputStream in) throws IOException {
        List<byte[]> letters = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            letters.add(Bytes.read(in));
            Block block = EncodedMessage.open(letters.getLast());
            long fingerprint = in.readLong();
            MessageType type = messages.get(fingerprint);
            long key = in.readLong();
            byte kind = Envelope.kind(block, 0);
            if (kind != Envelope.CANCEL_NAMED_TIMER) { // which has no message
                byte[] readable = type == null ? converted(letters.getLast(), fingerprint) : letters.getLast();
                if (readable == null || key != keyOf(block)) {
                    return null;
                }
                letters.set(letters.size() - 1, readable);
                if (type != null) {
                    var _ = type.codec().check(block, Envelope.size(kind), block.capacity());
                    Envelope.tag(block, 0, type.tag());
                }
            }
        }
        return letters;
    }

    /** The letter of another version with the tag and the payload of this one; null if it cannot be converted. */
    private byte @Nullable [] converted(byte[] letter, long fingerprint) {
        int start = Envelope.size(Envelope.kind(EncodedMessage.open(letter), 0));
        for (Translation theirs : calls.translations()) {
            if (hash(theirs.name() + theirs.schema()) == fingerprint) {
                try {
                    byte[] payload = theirs.receive(registry.messages(),
                            Arrays.copyOfRange(letter, start, letter.length), false);
                    byte[] converted = Arrays.copyOf(letter, start + payload.length);
                    System.arraycopy(payload, 0, converted, start, payload.length);
                    Envelope.length(EncodedMessage.open(converted), 0, converted.length);
                    Envelope.tag(EncodedMessage.open(converted), 0, theirs.tag());
                    return converted;
                } catch (InconvertibleException _) {
                    return null;
                }
            }
        }
        return null;
    }
}
