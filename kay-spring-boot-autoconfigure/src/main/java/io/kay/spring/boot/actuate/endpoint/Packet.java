package io.kay.spring.boot.actuate.endpoint;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Bytes with a header that describes them.
 *
 * <pre>
 * | length of the header: int, big-endian | header as JSON | bytes |
 * </pre>
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record Packet<H>(H header, byte[] bytes) {

    static <H> Packet<H> of(H header) {
        return new Packet<>(header, new byte[0]);
    }

    byte[] encode() {
        byte[] json = Json.of(header);
        return ByteBuffer.allocate(Integer.BYTES + json.length + bytes.length)
                .putInt(json.length)
                .put(json)
                .put(bytes)
                .array();
    }

    static <H> Packet<H> decode(byte[] encoded, Class<H> header) {
        int length = ByteBuffer.wrap(encoded).getInt();
        return new Packet<>(Json.MAPPER.readValue(encoded, Integer.BYTES, length, header),
                Arrays.copyOfRange(encoded, Integer.BYTES + length, encoded.length));
    }
}
