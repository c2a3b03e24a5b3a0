package io.kay.cluster.transport;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.stream.Machine;

/** Makes connections to machines that prove who they are. A peer that does not answer is given up. Any thread. */
final class Handshake {

    /** Time for TCP, TLS and greetings together. */
    private static final long TIMEOUT_SECONDS = 5;

    /** A connection and who is on its other side. */
    record Greeted(Connection connection, Hello hello) {}

    /** Something that may fail like a socket. */
    private interface Step<T> {

        T run() throws IOException;
    }

    private final LinkSettings settings;
    private final Sockets sockets;
    private final Hello ours;
    private final ScheduledExecutorService timer;

    /**
     * @param timer closes sockets whose time is over
     */
    Handshake(LinkSettings settings, List<MessageClass> classes, ScheduledExecutorService timer) {
        this.settings = settings;
        this.sockets = new Sockets(settings.tls());
        this.ours = new Hello(settings.cluster(), settings.machine(), settings.incarnation(), classes);
        this.timer = timer;
    }

    /**
     * Connects to another machine.
     *
     * @param channel not connected yet; closed if this fails
     * @throws IOException if it cannot be reached or refuses
     * @throws MalformedFrameException if it is another machine, or does not speak this protocol
     */
    Greeted dial(SocketChannel channel, Machine peer) throws IOException {
        return inTime(channel, () -> {
            Connection connection = new Connection(sockets.dial(channel, peer.address()), settings.memory());
            return orDiscard(connection, () -> {
                greet(connection);
                Hello theirs = answer(connection);
                if (!theirs.machine().equals(peer.name()) || theirs.incarnation() != peer.incarnation()) {
                    throw new MalformedFrameException(
                            "At " + peer.address() + " is " + theirs.machine() + ", incarnation "
                                    + theirs.incarnation() + ", instead of incarnation " + peer.incarnation());
                }
                return new Greeted(connection, theirs);
            });
        });
    }

    /**
     * Lets another machine in.
     *
     * @param check throws {@link MalformedFrameException} if the machine is not expected; it then gets no answer
     */
    Greeted accept(SocketChannel channel, Consumer<Hello> check) throws IOException {
        return inTime(channel, () -> {
            Connection connection = new Connection(sockets.accept(channel), settings.memory());
            return orDiscard(connection, () -> {
                Hello theirs = greeting(connection);
                check.accept(theirs);
                greet(connection);
                return new Greeted(connection, theirs);
            });
        });
    }

    private Greeted inTime(SocketChannel channel, Step<Greeted> step) throws IOException {
        boolean complete = false;
        try {
            Future<?> timeout = timer.schedule(() -> Sockets.close(channel), TIMEOUT_SECONDS, TimeUnit.SECONDS);
            Greeted greeted = step.run();
            complete = timeout.cancel(false);
            if (!complete) {
                greeted.connection().discard();
                throw new EOFException("The handshake took too long");
            }
            return greeted;
        } finally {
            if (!complete) {
                Sockets.close(channel); // the timer then closes it again, which does nothing
            }
        }
    }

    private static Greeted orDiscard(Connection connection, Step<Greeted> step) throws IOException {
        boolean complete = false;
        try {
            Greeted greeted = step.run();
            complete = true;
            return greeted;
        } finally {
            if (!complete) {
                connection.discard();
            }
        }
    }

    private void greet(Connection connection) throws IOException {
        connection.writer().writePreamble();
        connection.writer().add(ours);
        connection.writer().write();
    }

    private Hello answer(Connection connection) throws IOException {
        try {
            return greeting(connection);
        } catch (EOFException e) {
            throw new IOException("It refused the connection; its log tells why", e);
        }
    }

    private Hello greeting(Connection connection) throws IOException {
        connection.reader().readPreamble();
        if (!(connection.reader().next() instanceof Hello hello)) {
            throw new MalformedFrameException("The other side did not say who it is");
        }
        if (!hello.cluster().equals(settings.cluster())) {
            throw new MalformedFrameException(hello.machine() + " belongs to the cluster " + hello.cluster()
                    + ", this machine to " + settings.cluster());
        }
        return hello;
    }
}
