package io.kay.spring.boot.browser;

import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import io.kay.Id;
import io.kay.gateway.BrowserConnection;
import io.kay.gateway.BrowserTransport;
import io.kay.gateway.BrowserUser;
import io.kay.gateway.GatewayProbe;

/** A page without a socket, for tests with many of them. It shows no sign of life, and may stop reading. */
final class QuietPage implements BrowserTransport {

    final BrowserConnection connection;
    /** The id of its only watcher. */
    final long watcher;
    /** The code with which the server closed it. */
    final CompletableFuture<Integer> closed = new CompletableFuture<>();
    private final CompletableFuture<ByteBuffer> hello = new CompletableFuture<>();
    private final CountDownLatch reading = new CountDownLatch(1);

    /**
     * Connects a page.
     *
     * @param reads whether it takes what the server sends after the hello
     */
    QuietPage(BrowserGateway gateway, boolean reads) {
        if (reads) {
            reading.countDown();
        }
        connection = Objects.requireNonNull(gateway.core().connect(this, new BrowserUser(() -> "Eve", "here", null)));
        byte[] types =
                Wire.empty()
                        .number(1)
                        .large(0)
                        .text("")
                        .text("")
                        .large(0)
                        .number(1)
                        .text(Watcher.class.getName())
                        .bytes();
        receive(Wire.record(0, 16, 0, types));
        Wire said = Wire.of(hello.join()).skip(20);
        int domain = said.number();
        int incarnation = said.number();
        int type = new GatewayProbe(gateway.core()).typeNumber(Watcher.class);
        watcher = Id.bits(domain, type, incarnation >>> 4 << 16 | 1, (incarnation & 15) << 8 | 1);
    }

    /** Has the server receive a frame. */
    void receive(byte[] frame) {
        connection.received(ByteBuffer.wrap(frame));
    }

    @Override
    public void send(ByteBuffer frame) throws InterruptedIOException {
        hello.complete(frame);
        try {
            reading.await();
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the test ends");
        }
    }

    @Override
    public void ping() {
        // no sign of life
    }

    @Override
    public void close(int code, String reason) {
        closed.complete(code);
        reading.countDown();
    }
}
