package io.kay.browser;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.teavm.interop.Export;
import org.teavm.interop.Import;

import io.kay.Question;
import io.kay.api.Internal;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.message.Block;

/**
 * Joins the actors of a page to its JavaScript, in the file {@code java.js}. Both sides call few functions with plain
 * numbers. So the page needs neither {@code eval} nor a library of its compiler.
 *
 * <p>{@code shared-link.js} stands between the connection of the page and its link to the server. It brings each record
 * to Java, to JavaScript or to the server.
 */
@Internal
public final class WebAssemblyPage {

    /** Kinds of text. */
    private static final int LOG = 0;
    private static final int TYPE = 1;
    private static final int MESSAGE = 2;
    private static final int REASON = 3;
    private static final int END = -1;

    private static final int WORD = Long.BYTES;
    private static final double NANOS = 1e6;

    private static final PagePort PORT = new Port();

    private static @Nullable PageProgram program;
    private static @Nullable BrowserWorld world;

    private WebAssemblyPage() {}

    /** Eight bytes of what JavaScript hands over. */
    @Import(module = "kay", name = "word")
    private static native long word(int index);

    /** Hands eight bytes over to JavaScript. */
    @Import(module = "kay", name = "put")
    private static native void put(int index, long word);

    /** Tells JavaScript that all bytes were handed over. */
    @Import(module = "kay", name = "send")
    private static native void send(int bytes);

    /** The clock of the page, in milliseconds. */
    @Import(module = "kay", name = "now")
    private static native double now();

    /** Eight bytes from the browser's secure generator. */
    @Import(module = "kay", name = "random")
    private static native long random();

    /** Writes a char of a text, or {@link #END}. */
    @Import(module = "kay", name = "text")
    private static native void text(int kind, int character);

    /**
     * Nobody asks it. TeaVM 0.16 writes an invalid module for a program in which only records implement an interface
     * without methods, such as {@code Message}, but nothing implements another one that extends it.
     */
    private record Unasked() implements Question<Object, Object> {}

    /** What the world needs of the page. */
    private static final class Port implements PagePort {

        @Override
        public void send(Block frame) {
            handOver(frame, frame.end());
        }

        @Override
        public long nanoTime() {
            return (long) (now() * NANOS);
        }

        @Override
        public UUID randomUuid() {
            return new UUID((random() & ~0xF000L) | 0x4000L, (random() >>> 2) | Long.MIN_VALUE);
        }

        @Override
        public void failed(String type, String message, String reason) {
            write(TYPE, type);
            write(MESSAGE, message);
            write(REASON, reason);
        }

        @Override
        public void log(String line) {
            write(LOG, line);
        }
    }

    private static void write(int kind, String text) {
        for (int i = 0; i < text.length(); i++) {
            text(kind, text.charAt(i));
        }
        text(kind, END);
    }

    private static void handOver(Block block, int bytes) {
        for (int i = 0; i < bytes; i += WORD) {
            put(i / WORD, block.getLong(i));
        }
        send(bytes);
    }

    private static Block taken(int bytes) {
        Block block = Memory.block(bytes);
        for (int i = 0; i < bytes; i += WORD) {
            block.putLong(i, word(i / WORD));
        }
        block.appendAll(bytes, 0);
        return block;
    }

    /**
     * Called by the main method that the annotation processor writes. Tells JavaScript which types and messages the page
     * has, so that it can tell the server.
     *
     * @param started what the page consists of
     */
    public static void start(PageProgram started) {
        program = started;
        var _ = new Unasked();
        List<String> types = started.types().stream().map(type -> type.type().getName()).toList();
        List<String> traits = started.types()
                .stream()
                .flatMap(type -> type.traits().stream())
                .distinct()
                .map(Class::getName)
                .toList();
        List<MessageCodec<?>> messages = started.messageTypes()
                .all()
                .stream()
                .<MessageCodec<?>>map(MessageType::codec)
                .filter(codec -> codec.browser() != null)
                .toList();
        int texts = Stream.of(types.stream(), traits.stream(), messages.stream().map(codec -> codec.name()))
                .flatMap(names -> names)
                .mapToInt(Block::stringBound)
                .sum();
        Block block = Memory.block(texts + 3 * Integer.BYTES + WORD * messages.size());
        block.seek(0);
        block.putInt(types.size());
        types.forEach(block::putString);
        block.putInt(traits.size());
        traits.forEach(block::putString);
        block.putInt(messages.size());
        for (MessageCodec<?> message : messages) {
            block.putString(message.name());
            block.putLong(Objects.requireNonNull(message.browser()).hash());
        }
        handOver(block, block.cursor());
    }

    /** The page has connected as a new one: its actors begin. */
    @Export(name = "connected")
    static void connected(int bytes) {
        Block hello = taken(bytes);
        hello.seek(0);
        int domain = hello.nextInt();
        int incarnation = hello.nextInt();
        String argument = hello.nextString();
        Map<String, Integer> types = new HashMap<>();
        for (int left = hello.nextInt(); left > 0; left--) {
            types.put(hello.nextString(), hello.nextInt());
        }
        Map<String, Short> tags = new HashMap<>();
        for (int left = hello.nextInt(); left > 0; left--) {
            tags.put(hello.nextString(), hello.nextShort());
        }
        try {
            world = new BrowserWorld(Objects.requireNonNull(program), argument,
                    new PageAddress(domain, incarnation, types, tags), PORT);
        } catch (RuntimeException e) { // JavaScript could not read the text
            PORT.log("The actors cannot start: " + e);
            throw e;
        }
    }

    /** The connection has ended. */
    @Export(name = "disconnected")
    static void disconnected() {
        if (world != null) {
            world.disconnected();
        }
    }

    /** The page has received a frame, from the server or from an actor written in JavaScript. */
    @Export(name = "received")
    static void received(int bytes) {
        Objects.requireNonNull(world).received(taken(bytes));
    }

    /** Handles what waits. Returns milliseconds until the next call; less than zero if none is needed. */
    @Export(name = "turn")
    static double turn() {
        return world == null ? -1 : world.turn() / NANOS;
    }
}
