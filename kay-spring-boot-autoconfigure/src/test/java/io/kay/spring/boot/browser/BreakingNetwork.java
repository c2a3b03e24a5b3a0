package io.kay.spring.boot.browser;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/** A network between pages and a server. It breaks connections in the middle of whatever they carry. */
final class BreakingNetwork implements AutoCloseable {

    private final ServerSocket server;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> forgotten = ConcurrentHashMap.newKeySet();
    private final IntSupplier life;
    private volatile int target;

    /**
     * A network to one server.
     *
     * @param target port of the server
     * @param life gives the number of bytes after which a new connection breaks
     */
    BreakingNetwork(int target, IntSupplier life) {
        this.target = target;
        this.life = life;
        try {
            server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(this::accept);
    }

    /**
     * A network that breaks its first connections.
     *
     * @param times how many; a later one must carry all that has gathered, however large the frames are
     * @param most after up to this number of bytes
     */
    static BreakingNetwork random(int target, Random random, int times, int most) {
        AtomicInteger left = new AtomicInteger(times);
        return new BreakingNetwork(target,
                () -> left.getAndDecrement() > 0 ? random.nextInt(most) : Integer.MAX_VALUE);
    }

    /** A network that breaks connections only when it is told to. */
    static BreakingNetwork calm(int target) {
        return new BreakingNetwork(target, () -> Integer.MAX_VALUE);
    }

    /** The address of the server through this network. */
    URI through(URI address) {
        return URI.create(address.toString().replace(":" + address.getPort(), ":" + server.getLocalPort()));
    }

    /** New connections lead to another server. */
    void leadTo(int other) {
        target = other;
    }

    /** Breaks all connections. */
    void cut() {
        sockets.forEach(BreakingNetwork::reset);
    }

    /** The present connections carry nothing any more, not even their end. */
    void forget() {
        forgotten.addAll(sockets);
    }

    private void accept() {
        try {
            while (true) {
                Socket from = server.accept();
                sockets.add(from);
                Thread.ofVirtual().start(() -> connect(from));
            }
        } catch (IOException e) {
            cut(); // the test is over
        }
    }

    private void connect(Socket from) {
        try {
            Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
            sockets.add(to);
            AtomicInteger left = new AtomicInteger(life.getAsInt());
            Thread.ofVirtual().start(() -> carry(from, to, left));
            carry(to, from, left);
        } catch (IOException e) {
            reset(from); // the server does not run
        }
    }

    private void carry(Socket from, Socket to, AtomicInteger left) {
        byte[] buffer = new byte[1 << 16];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                if (forgotten.contains(from)) {
                    return;
                }
                int before = left.getAndAdd(-read);
                out.write(buffer, 0, Math.clamp(before, 0, read));
                if (before <= read) {
                    throw new IOException("The connection breaks, as is the purpose of this class");
                }
            }
            to.close();
            from.close();
        } catch (IOException e) {
            reset(to);
            reset(from);
        } finally {
            sockets.remove(from);
            sockets.remove(to);
        }
    }

    /**
     * Ends a connection as broken ones end, with a reset. The WebSocket of the JDK misses an orderly end of the stream if
     * its listener handles a message just then, and never calls {@code onClose}.
     */
    private static void reset(Socket socket) {
        try (socket) {
            socket.setSoLinger(true, 0);
        } catch (IOException e) {
            // it has ended already
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        forgotten.forEach(BreakingNetwork::reset);
    }
}
