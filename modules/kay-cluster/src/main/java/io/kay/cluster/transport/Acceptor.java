package io.kay.cluster.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.Interrupts;

/** Accepts connections of other machines. Each handshake has its own thread, so one that hangs holds up no other. */
final class Acceptor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);
    /** Handshakes at the same time. Connections above that are closed: their machines try again. */
    private static final int MOST = 64;

    private final ServerSocketChannel server;
    private final InetSocketAddress address;
    private final Consumer<SocketChannel> handshake;
    private final Set<SocketChannel> open = ConcurrentHashMap.newKeySet();
    private final Semaphore free = new Semaphore(MOST);
    private final Thread accepting = Thread.ofPlatform().daemon().name("kay-links-accept").unstarted(this::run);
    private volatile boolean closed;

    /**
     * Binds to an address.
     *
     * @param handshake takes each connection, and closes it if it fails
     */
    Acceptor(InetSocketAddress address, Consumer<SocketChannel> handshake) throws IOException {
        if (address.isUnresolved()) {
            throw new UnknownHostException("The host name " + address.getHostString() + " is unknown");
        }
        this.handshake = handshake;
        server = ServerSocketChannel.open();
        try {
            server.bind(address);
            this.address = (InetSocketAddress) server.getLocalAddress();
        } catch (IOException | RuntimeException e) {
            Sockets.close(server);
            throw e;
        }
    }

    InetSocketAddress address() {
        return address;
    }

    void start() {
        accepting.start();
    }

    private void run() {
        while (!closed) {
            try {
                shakeHands(server.accept());
            } catch (IOException e) {
                if (!closed) {
                    LOG.warn("A connection of another machine could not be accepted", e);
                }
            }
        }
    }

    private void shakeHands(SocketChannel channel) {
        if (!free.tryAcquire()) {
            Sockets.close(channel);
            return;
        }
        open.add(channel);
        Thread.ofPlatform().daemon().name("kay-links-handshake").start(() -> {
            try {
                if (closed) { // close() may have missed this one
                    Sockets.close(channel);
                }
                handshake.accept(channel);
            } finally {
                open.remove(channel);
                free.release();
            }
        });
    }

    /** Accepts no more, and gives up all handshakes. Returns when they have ended, and the port is free. */
    @Override
    public void close() {
        closed = true;
        Sockets.close(server);
        // The operating system keeps the port for as long as a thread is still inside accept.
        Interrupts.join(accepting);
        open.forEach(Sockets::close);
        free.acquireUninterruptibly(MOST);
        free.release(MOST);
    }
}
