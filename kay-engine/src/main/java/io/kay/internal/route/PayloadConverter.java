package io.kay.internal.route;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.form.ValueType;

/** Converts a record that another version of the application has encoded, also a newer one. Any thread. */
public interface PayloadConverter {

    /**
     * The bytes that a codec reads.
     *
     * @param schema what the payload means
     * @throws RuntimeException if it cannot be converted
     */
    byte[] convert(String schema, byte[] payload, MessageCodec<?> codec);

    /**
     * The answer that a transaction of another version has kept for its request id. That may be the newer version.
     *
     * @param schema what the text means
     * @throws RuntimeException if it cannot be converted
     */
    @Nullable
    Object readKept(String schema, String text, ValueType type);
}
