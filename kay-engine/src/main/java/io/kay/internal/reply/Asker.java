package io.kay.internal.reply;

import io.kay.KeyAddress;
import io.kay.World;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.route.TurnSteps;

/** A partition whose handlers ask, as its pending replies see it. Owner only. */
public interface Asker {

    /** The number of the current turn. */
    long turnNumber();

    /** Whether the calling thread runs the current turn. */
    boolean isCurrentThread();

    /** The steps of its handlers. */
    TurnSteps steps();

    /** The message types of the system. */
    MessageTypes messages();

    /**
     * A message as it is now, for sending it later: a copy if its sender could still change it.
     *
     * @throws IllegalArgumentException if no actor type handles it
     */
    Object frozen(Object message);

    /** Throws an {@link IllegalArgumentException} if no instance can have a key. */
    void requireKey(KeyAddress<?> key);

    /** The world through which the messages of replies are sent. */
    World world();

    /** Leaves the instance whose handler ran last: code that makes messages must not reach its state. */
    void leaveInstance();

    /** Whether only essential messages are handled. */
    boolean isPaused();

    /** The function of a reply's {@code thenSend} has thrown. Returns whether its {@code orElseSend} is to get the exception. */
    boolean thenSendThrew(Throwable thrown, long instance, String reply);

    /** A reply has failed that has no {@code orElseSend}. */
    void unheard(Throwable reason, long instance, String question);

    /** The function of a reply's {@code orElseSend} has thrown. */
    void orElseSendThrew(Throwable thrown, long instance, String reply);
}
