package io.kay.internal.extension;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Instance;

/**
 * What a module adds to the diagnosis of an instance. The module names its class in {@code META-INF/spring.factories}.
 * Any thread.
 */
public interface DiagnosisPart {

    /** The name of this part in the diagnosis, a plural such as {@code holds}. */
    String name();

    /** Whether instances of an actor type can have entries. */
    boolean appliesTo(ActorSystem system, Class<?> type);

    /** Reads the entries of a living instance. It must not send messages, as the instance may be paused. */
    CompletableFuture<Finding> read(Subject subject);

    /**
     * The instance that is diagnosed.
     *
     * @param system that of its domain
     * @param type the name of its actor type
     */
    record Subject(ActorSystem system, String type, Instance<?> instance, Instant now,
            BiFunction<String, @Nullable Object, @Nullable Object> sanitizer) {

        /** A value as the viewer may see it, under a key such as {@code Car.owner}. For each one of the application. */
        public @Nullable Object shown(String key, @Nullable Object value) {
            return sanitizer.apply(key, value);
        }
    }

    /**
     * What a part has found.
     *
     * @param trouble what is late or fails, as a clause without values: "2 of its holds are overdue"; null if nothing
     * @param since when that began
     */
    record Finding(Listing<Map<String, @Nullable Object>> entries, @Nullable String trouble, @Nullable Instant since) {}
}
