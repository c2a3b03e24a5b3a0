package io.kay.spring.boot.browser;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.gateway.PageRefusal;

/** A page over a real socket. It shows what it receives as texts. */
final class TestPage implements WebSocket.Listener, AutoCloseable {

    final List<String> received = new CopyOnWriteArrayList<>();
    final CompletableFuture<Integer> closed = new CompletableFuture<>();
    /** The number of frames that the server confirmed first. */
    final CompletableFuture<Long> heartbeat = new CompletableFuture<>();
    final Map<String, Integer> types = new HashMap<>();
    final Map<String, Integer> tags = new HashMap<>();
    private final Map<Integer, String> names = new HashMap<>();
    private final CompletableFuture<Void> greeted = new CompletableFuture<>();
    private final ByteArrayOutputStream part = new ByteArrayOutputStream();
    private final HttpClient client = HttpClient.newHttpClient();
    private final WebSocket socket;
    int domain;
    int incarnation;
    /** With it the page may come back. */
    volatile String token = "";
    private String ticket = "";
    private volatile boolean confirms = true;
    /** How many frames came on earlier connections. */
    private volatile long earlier;
    /** How many frames of the page the server had received when it said hello. */
    long confirmed;
    /** How many frames came after the hello. Guarded by this object, as are the next two fields. */
    private long frames;
    private boolean stopped;
    private long unconfirmed;
    /** Whether it takes what the server sends. Set before it is greeted, read by the threads of the client. */
    private volatile boolean reads = true;

    /** Opens a socket without a word. */
    TestPage(URI address, Map<String, String> headers) {
        WebSocket.Builder builder = client.newWebSocketBuilder().subprotocols("kay.1");
        headers.forEach(builder::header);
        socket = builder.buildAsync(address, this).join();
    }

    /** Opens a socket and says which types it has. */
    static TestPage greeted(URI address, Map<String, String> headers, Class<?>... hosted) {
        return back(address, headers, "", 0, hosted);
    }

    /** Opens a socket for a page that had another one. */
    static TestPage back(URI address, Map<String, String> headers, String token, long received, Class<?>... hosted) {
        return new TestPage(address, headers).greet(token, received, hosted);
    }

    /** Says hello and waits for the answer. */
    TestPage greet(String secret, long received, Class<?>... hosted) {
        try {
            hello(1, secret, received, hosted);
            greeted.orTimeout(1, TimeUnit.MINUTES).join();
            return this;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Has its owner tell the server what has arrived. Call it before the hello. */
    TestPage withoutConfirmations() {
        confirms = false;
        return this;
    }

    /** Says by a ticket who the user is. */
    TestPage withTicket(String text) {
        ticket = text;
        return this;
    }

    void hello(int protocol, Class<?>... hosted) {
        hello(protocol, "", 0, hosted);
    }

    void hello(int protocol, String token, long received, Class<?>... hosted) {
        earlier = received;
        Wire hello =
                Wire.empty().number(protocol).large(0).text(token).text(ticket).large(received).number(hosted.length);
        for (Class<?> type : hosted) {
            hello.text(type.getName());
        }
        raw(Wire.record(0, 16, 0, hello.bytes()));
    }

    /** From now on it leaves in the socket what the server sends. */
    void stopReading() {
        reads = false;
    }

    /** Takes what lies in the socket, and all that follows. */
    void readOn() {
        reads = true;
        socket.request(1);
    }

    void raw(byte[] frame) {
        synchronized (client) { // a socket sends one message at a time
            socket.sendBinary(ByteBuffer.wrap(frame), true).join();
        }
    }

    void text(String text) {
        socket.sendText(text, true).join();
    }

    /** The id of its watcher with a number. */
    long watcher(int number) {
        return own(Watcher.class, number);
    }

    long own(Class<?> type, int number) {
        int slot = incarnation >>> 4 << 16 | number;
        int version = (incarnation & 15) << 8 | 1;
        return Id.bits(domain, types.get(type.getName()), slot, version);
    }

    void send(long to, Class<?> message, Wire content) {
        raw(Wire.record(tags.get(message.getName()), 0, to, content.bytes()));
    }

    void ask(long to, Class<?> question, long number) {
        raw(Wire.record(tags.get(question.getName()), 2, to, Wire.empty().large(number).bytes()));
    }

    void answer(long number, int value) {
        raw(Wire.record(0, 3, number, Wire.empty().raw((byte) 0).number(value).bytes()));
    }

    private synchronized void whole(Wire frame, int size) {
        if (!stopped) {
            frames += greeted.isDone() ? 1 : 0;
            received(frame);
            unconfirmed += size;
            if (confirms && unconfirmed > 1 << 16) {
                unconfirmed = 0;
                confirm();
            }
        }
    }

    private void confirm() {
        try {
            raw(Wire.record(0, 21, earlier + frames, new byte[0]));
        } catch (CompletionException e) {
            // the socket is closed, as the client tells next
        }
    }

    /** How many frames came after the hello. */
    synchronized long frames() {
        return frames;
    }

    /** Handles nothing more. Returns the number of frames that came after the hello. */
    synchronized long stop() {
        stopped = true;
        return frames;
    }

    private void received(Wire frame) {
        while (frame.hasMore()) {
            int length = frame.number();
            int tag = frame.small();
            byte kind = frame.raw();
            frame.raw();
            long recipient = frame.large();
            received(tag, kind, recipient, frame.part(length - 16));
        }
    }

    private void received(int tag, byte kind, long recipient, Wire content) {
        String name = names.getOrDefault(tag, "");
        switch (kind) {
            case 0 -> received.add(name + " " + content.text());
            case 2 -> received.add(name + "? " + content.large());
            case 3 -> received.add(recipient + ": " + switch (content.raw()) {
                case 0 -> content.number();
                case 8 -> "refused: " + content.text();
                default -> "no answer";
            });
            case 16 -> welcome(content);
            case 21 -> heartbeat.complete(recipient);
            case 17 -> received.add(name + " refused: " + PageRefusal.values()[content.raw()]);
            default -> received.add("kind " + kind);
        }
    }

    private void welcome(Wire hello) {
        hello.number();
        domain = hello.number();
        incarnation = hello.number();
        hello.large();
        token = hello.text();
        confirmed = hello.large();
        hello.skip(12);
        for (int left = hello.number(); left > 0; left--) {
            types.put(hello.text(), hello.number());
        }
        for (int left = hello.number(); left > 0; left--) {
            int tag = hello.small();
            String name = hello.text();
            hello.large();
            tags.put(name, tag);
            names.put(tag, name.substring(name.lastIndexOf('$') + 1));
        }
        greeted.complete(null);
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        byte[] bytes = new byte[data.remaining()];
        data.get(bytes);
        part.writeBytes(bytes);
        if (last) {
            whole(Wire.of(ByteBuffer.wrap(part.toByteArray())), part.size());
            part.reset();
        }
        if (reads) {
            from.request(1);
        }
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        greeted.completeExceptionally(new AssertionError("closed with " + code + " " + reason));
        closed.complete(code);
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        greeted.completeExceptionally(error);
        closed.complete(-1);
    }

    /** Ends without a word to the server. */
    void vanish() {
        socket.abort();
    }

    @Override
    public void close() {
        vanish();
        client.close();
    }
}
