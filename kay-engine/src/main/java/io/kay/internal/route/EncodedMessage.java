package io.kay.internal.route;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.BlockShelf;
import io.kay.internal.link.Translation;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.PageRequest;
import io.kay.internal.row.RowAccess;
import io.kay.message.Block;

/**
 * A single message as the bytes of its payload, to be sent or shown later. By then the sender may have changed the
 * object, or its class may reject the contents. Immutable; any thread.
 */
public sealed class EncodedMessage {

    private final MessageType type;
    private final byte[] payload;
    /** The original object, if all recipients may share it. */
    private final @Nullable Object original;

    private EncodedMessage(MessageType type, byte[] payload, @Nullable Object original) {
        this.type = type;
        this.payload = payload;
        this.original = original;
    }

    /** A call of another version of the application, which remembers what its caller has sent. */
    public static final class Converted extends EncodedMessage {

        public final Translation translation;
        public final byte[] sent;

        /** Throws an {@link io.kay.internal.link.InconvertibleException} if this build cannot take the call. */
        public Converted(MessageTypes ours, Translation translation, byte[] sent) {
            super(ours.of(translation.tag()), translation.receive(ours, sent, true), null);
            this.translation = translation;
            this.sent = sent;
        }
    }

    /**
     * Encodes a message.
     *
     * @throws RuntimeException if that is impossible, for example because a component is null
     */
    public static EncodedMessage of(BlockPool blocks, MessageType type, Object message) {
        return new EncodedMessage(type, encode(blocks, type, message), null);
    }

    /** As {@link #of(BlockPool, MessageType, Object)}, for a message that will soon be decoded. */
    public static EncodedMessage kept(BlockPool blocks, MessageType type, Object message) {
        return new EncodedMessage(type, encode(blocks, type, message), type.isMutable() ? null : message);
    }

    /** As {@link #kept} followed by {@link #before}, without an atomic operation and with one copy. */
    public static EncodedMessage keyed(BlockShelf blocks, MessageType type, Object message, byte[] suffix) {
        Block block = blocks.acquire(type.bound(message));
        try {
            int length = type.untyped().write(message, block, 0);
            byte[] bytes = new byte[length + suffix.length];
            block.copyTo(0, bytes, 0, length);
            System.arraycopy(suffix, 0, bytes, length, suffix.length);
            return new EncodedMessage(type, bytes, type.isMutable() ? null : message);
        } finally {
            blocks.release(block);
        }
    }

    /** As {@link #of(BlockPool, MessageType, Object)}, where no pool is at hand. */
    public static EncodedMessage onHeap(MessageType type, Object message) {
        byte[] bytes = new byte[type.bound(message)];
        return new EncodedMessage(type, Arrays.copyOf(bytes, type.untyped().write(message, open(bytes), 0)), null);
    }

    /** A message of which only the payload exists. Its bytes are checked. */
    public static EncodedMessage checked(MessageType type, byte[] payload) {
        return new EncodedMessage(type, payload, null);
    }

    private static byte[] encode(BlockPool blocks, MessageType type, Object message) {
        MessageCodec<Object> codec = type.untyped();
        Block block = blocks.acquire(type.bound(message));
        try {
            byte[] bytes = new byte[codec.write(message, block, 0)];
            block.copyTo(0, bytes, 0, bytes.length);
            return bytes;
        } finally {
            blocks.release(block);
        }
    }

    /** The message in a block whose envelope starts at the offset. */
    public static EncodedMessage at(MessageType type, Block block, int offset) {
        int envelope = Envelope.size(Envelope.kind(block, offset));
        byte[] bytes = new byte[Envelope.length(block, offset) - envelope];
        block.copyTo(offset + envelope, bytes, 0, bytes.length);
        return new EncodedMessage(type, bytes, null);
    }

    /** The same message with a key behind its payload; see {@link KeySuffix}. */
    public EncodedMessage before(byte[] suffix) {
        byte[] bytes = Arrays.copyOf(payload, payload.length + suffix.length);
        System.arraycopy(suffix, 0, bytes, payload.length, suffix.length);
        return new EncodedMessage(type, bytes, original);
    }

    /** The same message with a stamp. It must have a key behind its payload, and no stamp yet. */
    public EncodedMessage with(Stamp stamp) {
        byte[] bytes = Arrays.copyOf(payload, payload.length + Stamp.BYTES);
        var _ = KeySuffix.restamp(MemorySegment.ofArray(bytes), payload.length, stamp);
        return new EncodedMessage(type, bytes, original);
    }

    /** The same birth, for the lane of its follower; see {@link BirthPair}. */
    public EncodedMessage inLaneOf(MessageType follower) {
        return type.essential() == follower.essential() ? this
                : new EncodedMessage(type.inLaneOf(follower), payload, original);
    }

    /** The hash of the key behind the payload. */
    public long keyHash() {
        return KeySuffix.hash(MemorySegment.ofArray(payload), payload.length);
    }

    /** The key behind the payload. */
    public byte[] key() {
        return KeySuffix.key(MemorySegment.ofArray(payload), payload.length);
    }

    /** The same message after a page request, for {@link Envelope#PAGE}. */
    public EncodedMessage after(PageRequest page) {
        byte[] bytes = new byte[PageRequest.BYTES + payload.length];
        page.write(open(bytes), 0);
        System.arraycopy(payload, 0, bytes, PageRequest.BYTES, payload.length);
        return new EncodedMessage(type, bytes, null);
    }

    /** The message without the page request before it. */
    public EncodedMessage afterPageRequest() {
        return new EncodedMessage(type, Arrays.copyOfRange(payload, PageRequest.BYTES, payload.length), null);
    }

    /**
     * As {@link #at}, for a message that is decoded immediately.
     *
     * @throws RuntimeException whatever the record's constructor throws
     */
    public static EncodedMessage readAt(MessageType type, Block block, int offset) {
        EncodedMessage encoded = at(type, block, offset);
        return type.codec().carriesArrays() ? encoded
                : new EncodedMessage(type, encoded.payload,
                        type.untyped().read(block, offset + Envelope.size(Envelope.kind(block, offset))));
    }

    /** A letter as a block that starts with its envelope. */
    public static Block open(byte[] letter) {
        return new Block(MemorySegment.ofArray(letter));
    }

    public MessageType type() {
        return type;
    }

    /** The payload. Not copied, so it must not be changed. */
    public byte[] payload() {
        return payload;
    }

    /** The payload size in bytes. */
    public int size() {
        return payload.length;
    }

    /** Writes the payload into a block at the offset. */
    public void copyTo(Block block, int offset) {
        MemorySegment.copy(payload, 0, block.bytes(), RowAccess.BYTE, offset, payload.length);
    }

    /**
     * The message; a new object on each call, unless all recipients may share one.
     *
     * @throws RuntimeException whatever the record's constructor throws
     */
    public Object decode(BlockPool blocks) {
        if (original != null) {
            return original;
        }
        @Nullable
        Block block = null;
        try {
            block = blocks.acquire(payload.length);
            copyTo(block, 0);
            return type.untyped().read(block, 0);
        } catch (IllegalStateException e) {
            if (block != null && block.bytes().scope().isAlive()) {
                throw e; // thrown by the record
            }
            return type.untyped().read(open(payload), 0); // the system has stopped in the meantime
        } finally {
            if (block != null) {
                blocks.release(block);
            }
        }
    }

    /** The message, or a text that names its class if it cannot be read. */
    public Object shown(BlockPool blocks) {
        try {
            return decode(blocks);
        } catch (Throwable unreadable) { // any of them: display must not fail because of a user's constructor
            return unreadable(type);
        }
    }

    /** As {@link #shown(BlockPool)}, for a message whose payload starts at the offset in a block. */
    public static Object shown(MessageType type, Block block, int payload) {
        try {
            return type.untyped().read(block, payload);
        } catch (Throwable unreadable) { // as above
            return unreadable(type);
        }
    }

    private static String unreadable(MessageType type) {
        return "an unreadable " + type.codec().name();
    }

    /** The message with its envelope, laid out as in a block. */
    public byte[] letter(byte kind, long recipient) {
        int envelope = Envelope.size(kind);
        byte[] letter = new byte[Math.addExact(envelope, payload.length)];
        Envelope.write(open(letter), 0, letter.length, type.tag(), kind, recipient, 0, 0);
        System.arraycopy(payload, 0, letter, envelope, payload.length);
        return letter;
    }
}
