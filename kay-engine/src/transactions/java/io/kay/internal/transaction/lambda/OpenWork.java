package io.kay.internal.transaction.lambda;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.internal.message.Envelope;
import io.kay.internal.timer.JoiningTimers;

/**
 * The handler or lambda that a thread runs and that may be undone, as the methods of {@code ActorSystem} join it. What
 * may change something and cannot join throws an {@link IllegalStateException}. That thread only.
 */
public interface OpenWork extends JoiningTimers.Work {

    /** Sends to an id, the address of a key, or a birth. */
    void send(Object to, Message<?> message);

    <A> Id<A> spawn(Spawning<A> birth);

    /** The kind is {@link Envelope#TRY_SPAWN} or {@link Envelope#FIND_OR_SPAWN}. */
    <A> CompletableFuture<Id<A>> spawn(Object birth, byte kind);

    /** Null if the caller is to ask as outside any transaction. */
    <R> @Nullable CompletableFuture<R> ask(Object to, Question<?, R> question, Duration timeout);

    /** Whether a query of the transaction is to find the key. */
    boolean finds(KeyAddress<?> key);

    /** Refuses a method that never joins, such as a subscription, if this work may run again. */
    default void requireNoRepetition(String method) {
        throw refusal(method);
    }

    /** The exception for a method that never joins, and may change something. */
    IllegalStateException refusal(String method);
}
