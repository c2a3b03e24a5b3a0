package io.kay.route;

import io.kay.message.MessageCodec;

/** Converts a record that another version of the application has encoded. Any thread. */
public interface PayloadConverter {

    /**
     * The bytes that a codec reads.
     *
     * @param schema what the payload means
     * @throws RuntimeException if it cannot be converted
     */
    byte[] convert(String schema, byte[] payload, MessageCodec<?> codec);
}
