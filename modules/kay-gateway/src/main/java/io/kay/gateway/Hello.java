package io.kay.gateway;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import io.kay.internal.link.guest.Guest;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.row.KeyFormat;
import io.kay.message.Block;

/**
 * The first record in both directions. After the header, the page says:
 *
 * <pre>
 * int   version of the protocol, 1
 * long  hash of all messages that it knows, 0 if it does not tell
 * text  the token of the last hello if the page comes back after an interruption, otherwise empty
 * text  a ticket if the page says by it who its user is, otherwise empty
 * long  frames received from the server after hellos, in all
 * int   number of types and traits of which it has actors, for each
 *       text  name of the class
 * </pre>
 *
 * <p>The server answers:
 *
 * <pre>
 * int   version of the protocol, 1
 * int   number of the page's domain in ids
 * int   incarnation of this number, in the ids of the page's actors
 * long  a random number of this start of the server
 * text  token, with which the page may come back
 * long  frames received from the page after hellos, in all
 * int   milliseconds for which the server keeps a page without a connection
 * long  hash of all messages that it knows
 * int   number of types and traits that live in pages, for each
 *       text  name of the class
 *       int   its number in ids
 * int   number of messages that pages may know, for each
 *       short tag
 *       text  name of the class
 *       long  hash: page and server understand each other if they have the same
 * </pre>
 *
 * <p>The rest is optional in version 1. A page need not read it. It sends pings and keys only to a server that says it.
 *
 * <pre>
 * int   milliseconds of silence after which the page should ping
 * int   the most bytes of a key
 * int   the most bytes of a message
 * int   number of types, for each
 *       int   its number in ids
 *       byte  1 if it lives in pages
 *       int   number of classes that its ids may be declared with, for each
 *             int   String.hashCode of the name, as pages need not learn the server's names
 * int   number of types that pages may address by key, for each
 *       text  name of the class
 *       int   its number in ids
 *       int   number of parts of the key, for each
 *             text  its path, such as place.row
 *             text  its FieldKind
 *             int   its MaxLength, or 0
 *             int   number of enum constants, and a text for each
 * </pre>
 *
 * <p>Both then send again the frames that the other has not received, and continue.
 *
 * <p>A text is an int with twice the number of its chars, plus one if each takes two bytes; then the chars.
 *
 * @param protocol version of the protocol
 * @param token shows which page comes back, empty if it is new
 * @param ticket shows who the user is, empty if the handshake did
 * @param received how many frames the page has received
 * @param hosted names of the types and traits of which the page has actors
 */
record Hello(int protocol, String token, String ticket, long received, List<String> hosted) {

    /** The version that this server speaks. */
    static final int PROTOCOL = 1;

    private static final int MOST_HOSTED = 1024;

    /**
     * Reads what a page says.
     *
     * @throws MalformedMessageException if it is no hello
     */
    static Hello read(Block block, int from, int to) {
        int token = BlockCheck.bytes(from, to, Integer.BYTES + Long.BYTES, "hello");
        int ticket = BlockCheck.text(block, token, to, "token");
        int received = BlockCheck.text(block, ticket, to, "ticket");
        int at = BlockCheck.bytes(received, to, Long.BYTES, "frames");
        int count = BlockCheck.count(block, at, to, Integer.BYTES, "hosted");
        if (count > MOST_HOSTED) {
            throw new MalformedMessageException("hosted", "there are more than " + MOST_HOSTED);
        }
        at += Integer.BYTES;
        List<String> hosted = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int start = at;
            at = BlockCheck.text(block, at, to, "hosted");
            hosted.add(text(block, start));
        }
        if (at != to) {
            throw new MalformedMessageException("hello", "bytes are left over");
        }
        return new Hello(block.getInt(from), text(block, token), text(block, ticket), block.getLong(received), hosted);
    }

    private static String text(Block block, int at) {
        block.seek(at);
        return block.nextString();
    }

    /** Does not show the secrets, as logs may be read by others. */
    @Override
    public String toString() {
        return "Hello[protocol=" + protocol + ", hosted=" + hosted + "]";
    }

    /** What the server says to all pages alike: how long it keeps them, its types and messages. */
    static byte[] common(PageTypes types, PageKeys keys, BrowserSchema schema, GatewaySettings settings,
            int messageBytes) {
        WireWriter out = new WireWriter();
        out.putInt((int) settings.grace().toMillis());
        out.putLong(schema.hash());
        out.putAll(types.ofPages().entrySet(), type -> {
            out.putText(type.getValue().type().getName());
            out.putInt(type.getKey());
        });
        out.putAll(schema.messages(), message -> {
            out.putShort(message.tag());
            out.putText(message.name());
            out.putLong(message.hash());
        });
        out.putInt((int) settings.ping().toMillis());
        out.putInt(KeyFormat.MAX_BYTES);
        out.putInt(messageBytes);
        out.putAll(types.idTypes(), type -> {
            out.putInt(type.number());
            out.putByte((byte) (type.inPages() ? 1 : 0));
            out.putAll(type.declarable(), declared -> out.putInt(declared.getName().hashCode()));
        });
        out.putAll(keys.all(), key -> put(key, out));
        return out.bytes();
    }

    private static void put(PageKey key, WireWriter out) {
        out.putText(key.type().type().getName());
        out.putInt(key.type().number());
        out.putAll(key.parts(), part -> {
            out.putText(part.name());
            out.putText(part.kind().name());
            out.putInt(PageKey.maxLength(part));
            out.putAll(part.constants(), out::putText);
        });
    }

    /**
     * The frame with the server's hello.
     *
     * @param start a random number of this start of the server
     * @param token with which the page may come back
     * @param received how many frames of the page have arrived
     * @param common what {@link #common} returned
     */
    static ByteBuffer write(Guest page, long start, String token, long received, byte[] common) {
        byte[] secret = token.getBytes(StandardCharsets.ISO_8859_1);
        int size = WireRecord.HEADER + 4 * Integer.BYTES + 2 * Long.BYTES + secret.length + common.length;
        ByteBuffer frame = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        WireRecord.header(frame, size, (short) 0, WireRecord.HELLO, 0);
        frame.putInt(PROTOCOL).putInt(page.domain()).putInt(page.incarnation()).putLong(start);
        return frame.putInt(secret.length << 1).put(secret).putLong(received).put(common).flip();
    }
}
