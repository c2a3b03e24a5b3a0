package io.kay.gateway;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;

/**
 * The messages that pages in browsers send or receive. A page compares them with those that it was built for, as it may be
 * older or newer than the server.
 *
 * @param messages by tag
 * @param hash identifies all of them together. A page and a server with the same hash understand each other completely.
 */
record BrowserSchema(List<WireMessage> messages, long hash) {

    /**
     * One message class, as a server describes it to a page.
     *
     * @param tag the number that identifies it in frames
     * @param name of the class
     * @param hash as in {@link io.kay.internal.message.BrowserCodec#hash}
     */
    record WireMessage(short tag, String name, long hash) {}

    /** Selects from all messages of a system those that concern pages. */
    static BrowserSchema of(MessageTypes types) {
        List<WireMessage> messages = types.all().stream().flatMap(BrowserSchema::described).toList();
        return new BrowserSchema(messages, hash(messages));
    }

    private static Stream<WireMessage> described(MessageType type) {
        BrowserCodec browser = type.codec().browser();
        return browser == null ? Stream.empty()
                : Stream.of(new WireMessage(type.tag(), type.codec().name(), browser.hash()));
    }

    /** Each message's hash covers its name, and tags follow the order of the names. */
    private static long hash(List<WireMessage> messages) {
        ByteBuffer hashes = ByteBuffer.allocate(Long.BYTES * messages.size());
        messages.forEach(message -> hashes.putLong(message.hash));
        return ByteBuffer.wrap(Secrets.sha256(hashes.array())).getLong();
    }
}
