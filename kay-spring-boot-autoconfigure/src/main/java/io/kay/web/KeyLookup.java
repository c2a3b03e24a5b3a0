package io.kay.web;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;

import io.kay.ActorSystem;
import io.kay.AskTimeoutException;
import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.guard.Durations;

/**
 * Finds instances for the parameters that are annotated {@link ByKey}. Any thread.
 *
 * @param system supplies the system when the first instance is looked for
 * @param keys reads the keys
 * @param timeout how long to look
 */
record KeyLookup(Supplier<? extends ActorSystem> system, KeyAddressConverter keys, Duration timeout) {

    /**
     * The instance for a parameter.
     *
     * @param text its key, as the client wrote it
     * @return the id; fails with {@link NoSuchInstanceException} if no instance has the key, with
     *     {@link AskTimeoutException} if nobody looked in time
     * @throws InvalidIdException if the text is no key of the parameter's actor type
     */
    CompletableFuture<? extends Id<?>> find(MethodParameter parameter, String text) {
        Class<?> type = ResolvableType.forMethodParameter(parameter).as(Id.class).getGeneric().resolve();
        if (type == null) {
            throw new IllegalStateException("@ByKey belongs to parameters such as Id<Car>, not to " + parameter);
        }
        return find(keys.parse(type, text));
    }

    /**
     * Why a request has no key for a parameter. The path may call it by another name.
     *
     * @param name the name of the key
     * @param variables those of the path, by name; null if it has none
     */
    static InvalidIdException missing(String name, @Nullable Object variables) {
        return new InvalidIdException("The request has no parameter " + name
                + (variables instanceof Map<?, ?> path && !path.isEmpty()
                        ? ", and its path has only the variables " + path.keySet()
                        : ""));
    }

    private <A> CompletableFuture<Id<A>> find(KeyAddress<A> address) {
        return system.get()
                .find(address)
                .orTimeout(Durations.nanos(timeout), TimeUnit.NANOSECONDS)
                .exceptionally(failure -> {
                    throw failed(failure);
                })
                .thenApply(found -> found.orElseThrow(() -> new NoSuchInstanceException(
                        "No " + address.type().getSimpleName() + " has this key",
                        ActorTypeDefinitions.of(address.type()).name())));
    }

    private static RuntimeException failed(Throwable failure) {
        return switch (failure) {
            case TimeoutException late -> new AskTimeoutException(String.valueOf(late.getMessage()));
            case RuntimeException known -> known;
            default -> new CompletionException(failure);
        };
    }
}
