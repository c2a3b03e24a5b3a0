package io.kay.internal.timer;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.schema.MessageValues;
import io.kay.internal.route.EncodedMessage;

/**
 * The arguments with which a timer was set.
 *
 * @param name null if it has none
 * @param interval its delay or period in nanoseconds. The delay of an unnamed timer is not stored
 * @param tag of its message class
 * @param payload of its message, followed by the key if that names the recipient; never changed
 */
@SuppressWarnings("ArrayRecordComponent") // compared by isSameAs
public record TimerSpec(@Nullable String name, Repeat repeat, long interval, long to, short tag, byte[] payload) {

    /** Compares the messages by value: the order of a {@code Map.of} differs from process to process. */
    boolean isSameAs(TimerSpec other, MessageTypes messages) {
        return repeat == other.repeat && interval == other.interval && to == other.to && tag == other.tag
                && MessageValues.areEqual(messages.of(tag).codec().declaredSchema(), payload, other.payload);
    }

    /** Its message with an envelope. */
    public byte[] letter() {
        return letter(Envelope.MESSAGE);
    }

    byte[] letter(byte kind) {
        byte[] letter = new byte[Envelope.size(kind) + payload.length];
        Envelope.write(EncodedMessage.open(letter), 0, letter.length, tag, kind, to, 0, 0);
        System.arraycopy(payload, 0, letter, Envelope.size(kind), payload.length);
        return letter;
    }

    /** The same timer with another message. */
    public TimerSpec with(EncodedMessage message) {
        return new TimerSpec(name, repeat, interval, to, message.type().tag(), message.payload());
    }
}
