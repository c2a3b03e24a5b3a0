package io.kay.browser;

import java.util.UUID;

import io.kay.api.Internal;
import io.kay.message.Block;

/** What a {@link BrowserWorld} needs of the page around it. */
@Internal
public interface PagePort {

    /**
     * Takes messages for the server and for actors that are written in JavaScript, in the format of frames between pages
     * and servers. The world uses the block again afterwards.
     *
     * @param frame records up to its end
     */
    void send(Block frame);

    /** {@return a clock in nanoseconds; only differences are meaningful} */
    long nanoTime();

    /** {@return the wall clock, in milliseconds since 1970} Alarms and {@code World.now()} follow it. */
    default long currentTimeMillis() {
        return System.currentTimeMillis();
    }

    /** {@return a random UUID of version 4} {@code World.newUuid()} returns it. */
    default UUID randomUuid() {
        return UUID.randomUUID();
    }

    /**
     * Reports a handler that threw. Its message is skipped, and the state is as before.
     *
     * @param type name of the actor class
     * @param message name of the message class
     * @param reason what was thrown
     */
    void failed(String type, String message, String reason);

    /**
     * Reports something that the author of the page may want to know, such as a message that found nobody.
     *
     * @param text one line
     */
    void log(String text);
}
