package io.kay.storage.migration;

import java.lang.foreign.MemorySegment;

import io.kay.message.MessageCodec;
import io.kay.message.MessageType;
import io.kay.route.PayloadConverter;
import io.kay.state.RowAccess;

/**
 * Converts the record of a remembered refusal when its request is repeated. It has its schema with it, so unlike for
 * {@link KeptAnswers} a start has nothing to do.
 */
public final class KeptRefusals implements PayloadConverter {

    @Override
    public byte[] convert(String schema, byte[] payload, MessageCodec<?> codec) {
        return new SchemaMigration(schema, codec.declaredSchema(), Backfills.of(codec.type()))
                .convert(MemorySegment.ofArray(payload), MessageType.MAX_BYTES)
                .bytes()
                .toArray(RowAccess.BYTE);
    }
}
