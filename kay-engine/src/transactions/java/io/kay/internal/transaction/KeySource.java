package io.kay.internal.transaction;

import java.util.UUID;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.plain.Creation;

/** What the protocol knows of generated keys, which are made of its calls. Any thread. */
public interface KeySource {

    /** One attempt of a handler or a lambda. Both methods may suspend it. */
    interface Creator {
        @Nullable
        Object call(Object to, @Nullable Object question);

        /** The bits of a new key, which are the same in each run of a handler. */
        UUID draw(Creation creation);
    }

    /** Returns the key of the new instance, or that which its request has got before. */
    Object create(Creation creation, Creator creator);

    /** The bits of a new key; null until a block of numbers arrives, for which the executor asks. */
    @Nullable
    UUID draw(Creation creation, Executor asking);

    /** Why an attempt that has drawn no key must begin again. */
    Setback setback(Creation creation);
}
