package io.kay.spring.boot.autoconfigure;

import java.time.Instant;
import java.util.Collection;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.CallChecks;

/** Validates for a system that Spring has not built, such as that of {@code ActorTestKit.of}. The engine loads it. */
@Internal
@SuppressWarnings("doclint:missing")
public final class DefaultValidation implements CallChecks.Provider {

    public DefaultValidation() {}

    @Override
    public CallChecks.Rules rules(Collection<? extends ActorTypeDefinition<?>> types,
            @Nullable Supplier<Instant> time) {
        return ApplicationChecks.rules(types, null, time);
    }
}
