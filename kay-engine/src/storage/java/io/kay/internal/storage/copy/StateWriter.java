package io.kay.internal.storage.copy;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.row.StateField;

/** Takes the instances of a {@link StateCopy}, and the messages that are under way to them. */
public interface StateWriter {

    /**
     * A message whose effect is in no instance yet.
     *
     * @param recipient an id, which for a broadcast to another domain is that of all instances; null if a key names the recipient
     * @param key null if the recipient has none, or is in another domain and named by its id
     * @param failed whether it is parked, or is the cause of a panic
     */
    record Unhandled(String type, @Nullable Id<?> recipient, @Nullable String key, Class<?> messageClass,
            Object content, boolean failed) {}

    /** Takes an instance, whose fields can be read during this call. */
    void instance(ActorTypeDefinition<?> type, Id<?> id, Function<StateField, Object> values);

    void message(Unhandled message);
}
