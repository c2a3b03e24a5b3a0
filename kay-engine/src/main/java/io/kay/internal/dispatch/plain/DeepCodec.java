package io.kay.internal.dispatch.plain;

import io.kay.internal.message.PackedCodec;
import io.kay.internal.message.schema.DeepValues;

/** Also reads the {@link DeepValues} of older releases, for which the stack of a worker may be too small. */
public abstract class DeepCodec<T> extends PackedCodec<T> {

    @Override
    public final T fromStored(byte[] stored) {
        try {
            return super.fromStored(stored);
        } catch (StackOverflowError _) {
            return DeepValues.unlimited(() -> super.fromStored(stored));
        }
    }
}
