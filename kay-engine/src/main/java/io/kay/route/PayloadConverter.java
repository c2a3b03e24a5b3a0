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

    /** As {@link #convert}, for what a running version has sent. That may be the newer one. */
    default byte[] convertSent(String schema, byte[] payload, MessageCodec<?> codec) {
        return convert(schema, payload, codec);
    }
}
