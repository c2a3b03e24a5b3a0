package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Certificates;
import io.kay.fixtures.Slow;

/** The bytes of a TLS connection, without the frames that links make of them. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class TlsWireTest {

    private static final int BYTES = 50_000_000;
    private static final int LARGEST = 300_000;
    /** One of ten writes makes the engine agree on new keys. */
    private static final int NEW_KEYS = 10;

    private SSLContext context;
    private SSLContext stranger;
    private ExecutorService threads;
    private SocketChannel near;
    private SocketChannel far;

    @BeforeAll
    void makeCertificates(@TempDir Path directory) throws IOException, InterruptedException {
        Path right = Certificates.selfSigned(directory.resolve("right.p12"), "right", "ip:127.0.0.1");
        context = Certificates.context(List.of(right), right);
        stranger = Certificates.context(
                List.of(Certificates.selfSigned(directory.resolve("stranger.p12"), "stranger", "ip:127.0.0.1")), right);
    }

    @BeforeEach
    void connect() throws IOException {
        threads = Executors.newCachedThreadPool();
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            near = SocketChannel.open(server.getLocalAddress());
            far = server.accept();
        }
    }

    @AfterEach
    void close() throws IOException {
        near.close();
        far.close();
        threads.close();
    }

    private static SSLEngine engine(SSLContext context, boolean client) {
        SSLEngine engine = context.createSSLEngine("127.0.0.1", 1);
        engine.setUseClientMode(client);
        engine.setNeedClientAuth(!client);
        return engine;
    }

    /** Writes bytes that follow from their position, in buffers of any size, and agrees on new keys meanwhile. */
    private static Callable<Void> write(TlsWire wire, SSLEngine engine, long seed) {
        return () -> {
            SplittableRandom random = new SplittableRandom(seed);
            int written = 0;
            while (written < BYTES) {
                ByteBuffer[] buffers = new ByteBuffer[1 + random.nextInt(4)];
                for (int i = 0; i < buffers.length; i++) {
                    int length = Math.min(BYTES - written, random.nextInt(random.nextBoolean() ? 100 : LARGEST));
                    buffers[i] = random.nextBoolean() ? ByteBuffer.allocate(length) : ByteBuffer.allocateDirect(length);
                    for (int end = written + length; written < end; written++) {
                        buffers[i].put(at(written));
                    }
                    buffers[i].flip();
                }
                if (random.nextInt(NEW_KEYS) == 0) {
                    engine.beginHandshake();
                }
                wire.write(buffers, buffers.length);
            }
            return null;
        };
    }

    /** Reads into buffers of any size and compares. */
    private static Callable<Void> read(TlsWire wire, long seed) {
        return () -> {
            SplittableRandom random = new SplittableRandom(seed);
            int read = 0;
            while (read < BYTES) {
                ByteBuffer target = ByteBuffer.allocateDirect(1 + random.nextInt(random.nextBoolean() ? 100 : LARGEST));
                assertThat(wire.read(target)).isEqualTo(target.position()).isPositive();
                target.flip();
                while (target.hasRemaining()) {
                    if (target.get() != at(read++)) {
                        throw new AssertionError("Byte " + (read - 1) + " is wrong");
                    }
                }
            }
            return null;
        };
    }

    private static byte at(int position) {
        return (byte) (position ^ position >>> 8 ^ position >>> 16);
    }

    @Test
    void allBytesArriveInBothDirectionsWhileKeysChange() throws Exception {
        SSLEngine one = engine(context, true);
        SSLEngine other = engine(context, false);
        TlsWire nearWire = new TlsWire(one, near);
        TlsWire farWire = new TlsWire(other, far);
        Future<Void> accepted = threads.submit(() -> {
            farWire.shakeHands();
            return null;
        });
        nearWire.shakeHands();
        accepted.get();

        List<Future<Void>> all = List.of(threads.submit(write(nearWire, one, 1)),
                threads.submit(write(farWire, other, 2)), threads.submit(read(nearWire, 3)),
                threads.submit(read(farWire, 4)));
        for (Future<Void> each : all) {
            each.get();
        }

        near.shutdownOutput();
        assertThat(farWire.read(ByteBuffer.allocate(1))).as("the end").isEqualTo(-1);
    }

    @Test
    void whoIsRefusedLearnsWhy() throws IOException {
        TlsWire nearWire = new TlsWire(engine(stranger, true), near);
        TlsWire farWire = new TlsWire(engine(context, false), far);
        Future<Void> accepted = threads.submit(() -> {
            farWire.shakeHands();
            return null;
        });

        assertThatThrownBy(() -> {
            nearWire.shakeHands(); // it has seen nothing wrong yet
            nearWire.read(ByteBuffer.allocate(1));
        }).isInstanceOf(SSLException.class).hasMessageContaining("certificate");
        assertThatThrownBy(accepted::get).isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(SSLException.class)
                .hasMessageContaining("Empty client certificate chain");
    }
}
