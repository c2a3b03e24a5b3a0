package io.kay.internal.timer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

import io.kay.Id;
import io.kay.internal.guard.Durations;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;

/**
 * Sets or cancels a timer, in a journal or on the way to the home of a name. Its envelope has the tag and recipient of
 * the timer's message, whose payload follows. So it is checked and converted like a message.
 *
 * <pre>
 * 16 long   when it is due: by the wall clock if it is named, else by the uptime
 * 24 long   delay or period
 * 32 byte   Repeat
 * 33 byte   length of the name
 * 34 short  number of the actor type whose partition has an unnamed timer
 * 36 int    that partition
 * 40 long   the timer's number there
 * 48        only for the named kinds: 200 bytes that begin with the name
 * </pre>
 */
public record TimerCommand(byte kind, TimerSpec spec, long due, int type, int partition, long number) {

    private static final int DUE = 16;
    private static final int INTERVAL = 24;
    private static final int REPEAT = 32;
    private static final int NAME_LENGTH = 33;
    private static final int TYPE = 34;
    private static final int PARTITION = 36;
    private static final int NUMBER = 40;
    private static final int NAME = 48;

    /** Whether envelopes of a kind are commands. */
    public static boolean is(byte kind) {
        return kind == Envelope.SET_TIMER || kind == Envelope.CANCEL_TIMER || isNamed(kind);
    }

    /** Whether they are commands with a name. Only those travel between domains. */
    public static boolean isNamed(byte kind) {
        return kind == Envelope.SET_NAMED_TIMER || kind == Envelope.CANCEL_NAMED_TIMER;
    }

    /** Whether the envelope of a named command from another process can be applied. */
    public static boolean isWellFormed(Block block, int offset) {
        int repeat = block.getByte(offset + REPEAT);
        int name = Byte.toUnsignedInt(block.getByte(offset + NAME_LENGTH));
        long due = block.getLong(offset + DUE);
        long interval = block.getLong(offset + INTERVAL);
        return repeat >= 0 && repeat < Repeat.ALL.size() && name > 0 && name <= TimerNames.MAX_BYTES && due >= 0
                && due < SystemTime.NEVER && interval >= Math.min(repeat, 1) && interval <= Durations.MAX_NANOS
                && name(block, offset).getBytes(StandardCharsets.UTF_8).length == name;
    }

    static TimerCommand set(TimerSpec named, long due) {
        return new TimerCommand(Envelope.SET_NAMED_TIMER, named, due, 0, 0, 0);
    }

    static TimerCommand cancel(String name) {
        return new TimerCommand(Envelope.CANCEL_NAMED_TIMER,
                new TimerSpec(name, Repeat.ONCE, 0, Id.none().bits(), (short) 0, new byte[0]), 0, 0, 0, 0);
    }

    static TimerCommand read(Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        byte[] payload = new byte[Envelope.length(block, offset) - Envelope.size(kind)];
        block.copyTo(offset + Envelope.size(kind), payload, 0, payload.length);
        TimerSpec spec = new TimerSpec(isNamed(kind) ? name(block, offset) : null,
                Repeat.ALL.get(block.getByte(offset + REPEAT)), block.getLong(offset + INTERVAL),
                Envelope.recipient(block, offset), Envelope.tag(block, offset), payload);
        return new TimerCommand(kind, spec, block.getLong(offset + DUE), block.getShort(offset + TYPE),
                block.getInt(offset + PARTITION), block.getLong(offset + NUMBER));
    }

    /** The name in the envelope of a named command. */
    public static String name(Block block, int offset) {
        byte[] name = new byte[Byte.toUnsignedInt(block.getByte(offset + NAME_LENGTH))];
        block.copyTo(offset + NAME, name, 0, name.length);
        return new String(name, StandardCharsets.UTF_8);
    }

    String name() {
        return Objects.requireNonNull(spec.name());
    }

    /** A block on the heap that it fills. */
    Block encode() {
        byte[] letter = spec.letter(kind);
        Block block = EncodedMessage.open(letter);
        ByteBuffer fields = ByteBuffer.wrap(letter).order(ByteOrder.nativeOrder());
        fields.putLong(DUE, due).putLong(INTERVAL, spec.interval()).put(REPEAT, (byte) spec.repeat().code);
        fields.putShort(TYPE, (short) type).putInt(PARTITION, partition).putLong(NUMBER, number);
        if (isNamed(kind)) {
            byte[] name = name().getBytes(StandardCharsets.UTF_8);
            fields.put(NAME_LENGTH, (byte) name.length).put(NAME, name);
        }
        return block;
    }
}
