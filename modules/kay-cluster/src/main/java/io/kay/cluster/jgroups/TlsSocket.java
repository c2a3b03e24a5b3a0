package io.kay.cluster.jgroups;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.lifecycle.LogLimit;

/**
 * A connection with mutual TLS 1.3 whose handshake has a time limit. Whoever connects and says nothing would else hold up the
 * thread that accepts connections, and no other machine could connect. A frozen process accepts connections, but never
 * answers; who waits for it would not notice when it can be reached again.
 */
final class TlsSocket extends Socket {

    /** Longest wait for the next bytes of a handshake, in milliseconds. */
    static final int HANDSHAKE = 500;

    private final Supplier<SSLContext> context;
    private final NetworkProblems problems;
    private @Nullable SSLSocket tls;

    TlsSocket(Supplier<SSLContext> context, NetworkProblems problems) {
        this.context = context;
        this.problems = problems;
    }

    @Override
    public void connect(SocketAddress to, int timeout) throws IOException {
        super.connect(to, timeout);
        InetSocketAddress peer = (InetSocketAddress) to;
        shakeHands((SSLSocket) context.get()
                .getSocketFactory()
                .createSocket(this, peer.getHostString(), peer.getPort(), false));
    }

    @Override
    public void connect(SocketAddress to) throws IOException {
        connect(to, 0);
    }

    private void accepted() throws IOException {
        SSLSocket server = (SSLSocket) context.get().getSocketFactory().createSocket(this, null, false);
        server.setNeedClientAuth(true);
        shakeHands(server);
    }

    private void shakeHands(SSLSocket socket) throws IOException {
        try {
            socket.setEnabledProtocols(new String[] {"TLSv1.3"});
            setSoTimeout(HANDSHAKE);
            socket.startHandshake();
            setSoTimeout(0);
            tls = socket;
        } catch (IOException e) {
            if (isRefusal(e)) {
                problems.report(NetworkProblems.Kind.TLS, "TLS with " + getInetAddress().getHostAddress() + " failed: "
                        + e.getMessage() + ". All machines need certificates of an authority that all of them trust");
            }
            close();
            throw e;
        }
    }

    /** Unlike a handshake that breaks off because the other side is busy, stops, or only probes the port. */
    private static boolean isRefusal(IOException failure) {
        return failure instanceof SSLException && !(failure.getCause() instanceof IOException);
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return tls == null ? super.getInputStream() : tls.getInputStream();
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return tls == null ? super.getOutputStream() : tls.getOutputStream();
    }

    /** Accepts connections of this kind. One thread. */
    static final class Server extends ServerSocket {

        private static final Logger LOG = LoggerFactory.getLogger(TlsSocket.class);
        private static final LogLimit.Rule REFUSED = new LogLimit.Rule(1, Duration.ofSeconds(1), LOG::warn);

        private final Supplier<SSLContext> context;
        private final NetworkProblems problems;
        private final LogLimit logLimit = new LogLimit();

        Server(Supplier<SSLContext> context, NetworkProblems problems) throws IOException {
            this.context = context;
            this.problems = problems;
        }

        @Override
        public Socket accept() throws IOException {
            TlsSocket socket = new TlsSocket(context, problems);
            implAccept(socket);
            SocketAddress peer = socket.getRemoteSocketAddress();
            try {
                socket.accepted();
                return socket;
            } catch (IOException e) {
                if (isRefusal(e)) {
                    logLimit.write(REFUSED, "Refused {} more connections",
                            () -> LOG.warn("Refused a connection from {}: {}", peer, e.getMessage()));
                }
                throw e;
            } catch (RuntimeException e) { // of the application's supplier
                socket.close();
                throw e;
            }
        }

    }
}
