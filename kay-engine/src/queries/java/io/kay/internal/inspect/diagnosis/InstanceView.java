package io.kay.internal.inspect.diagnosis;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

import io.kay.Instance;
import io.kay.internal.extension.Listing;
import io.kay.internal.route.MessageSample;
import io.kay.internal.turn.LockView;
import io.kay.message.MessageKind;

/**
 * What the owner of a partition has seen of one id or key between two turns.
 *
 * @param instance null unless it is alive
 * @param unborn whether it is not alive, and its birth is among the waiting messages
 * @param paused whether it handles only essential messages
 * @param waiting those that it will handle, the oldest first
 * @param answers those that it may owe
 */
public record InstanceView(@Nullable Instance<?> instance, boolean unborn,
        boolean paused, Listing<Waiting> waiting, Listing<Owed> answers, @Nullable LockView lock) {

    /**
     * A message that waits.
     *
     * @param since when its block was begun, so it was sent no earlier; or when a start has loaded it
     */
    public record Waiting(MessageKind kind, boolean byKey, Instant since, MessageSample message) {}

    /**
     * The answers to one class of question.
     *
     * @param question its name; null if nobody waits, or this build does not have it
     * @param requests requests with an id that were taken and not answered
     * @param handles other handles in the state. A handle does not know whether it was answered
     */
    public record Owed(@Nullable String question, int requests, int handles) {}
}
