package io.kay.internal.link;

import io.kay.message.Block;

/**
 * Messages of another domain as they arrive, with their place in the stream.
 *
 * @param run of the sending domain when it sent them for the first time
 * @param number how many messages of that incarnation the stream carried before
 * @param messages from offset 0 to {@link Block#end}
 */
public record Arrival(StreamId stream, long run, long number, Block messages) {

    /** The number of the next message in the stream. */
    public long next() {
        return number + messages.messages();
    }
}
