package io.kay.cluster.transport;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.stream.Frame;

/**
 * The first frame of each side of a connection: who it is, and which messages it understands.
 *
 * @param cluster name of the cluster
 * @param machine name of the machine that says it
 * @param incarnation of that machine
 * @param classes its message classes, by tag
 */
record Hello(String cluster, String machine, long incarnation, List<MessageClass> classes) implements Frame.Greeting {

    /** Maximum size of the payload. */
    static final int MOST_BYTES = 16 << 20;

    Hello {
        classes = List.copyOf(classes);
    }

    ByteBuffer encode() {
        List<byte[]> texts = new ArrayList<>();
        texts.add(bytes(cluster));
        texts.add(bytes(machine));
        for (MessageClass type : classes) {
            texts.add(bytes(type.name()));
            texts.add(bytes(type.form()));
        }
        int size = texts.stream().mapToInt(text -> Integer.BYTES + text.length).sum();
        ByteBuffer target = ByteBuffer.allocate(Long.BYTES + size).putLong(incarnation);
        texts.forEach(text -> target.putInt(text.length).put(text));
        return target.flip();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws MalformedFrameException if it was something else
     */
    static Hello decode(ByteBuffer source) {
        try {
            long incarnation = source.getLong();
            String cluster = text(source);
            String machine = text(source);
            List<MessageClass> classes = new ArrayList<>();
            while (source.hasRemaining()) {
                classes.add(new MessageClass(text(source), text(source)));
            }
            if (classes.size() > Short.MAX_VALUE) {
                throw new MalformedFrameException(classes.size() + " message classes are impossible");
            }
            return new Hello(cluster, machine, incarnation, classes);
        } catch (BufferUnderflowException e) {
            throw new MalformedFrameException("A greeting ends too early");
        }
    }

    private static String text(ByteBuffer source) {
        int length = source.getInt();
        if (length < 0 || length > source.remaining()) {
            throw new MalformedFrameException("A greeting contains a text of impossible length");
        }
        byte[] bytes = new byte[length];
        source.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
