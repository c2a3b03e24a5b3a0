package io.kay.jdbc;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;

import io.kay.internal.storage.file.FileProblems;

/** The network between a pod and PostgreSQL. It knows the protocol's framing, so it can fail at a chosen message. */
final class DatabaseProxy implements AutoCloseable {

    private static final int SYNC = 'S';
    private static final int EXECUTE = 'E';

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicReference<Trap> trap = new AtomicReference<>();
    /** 0 while the database is away. */
    private int target = Postgres.port();

    enum Fault {
        /** The statement is committed, but its answer does not arrive. */
        LOSE_ANSWER,
        /** The statement is executed, and then the server hears nothing more, not even that the client has gone. */
        FALL_SILENT
    }

    private record Trap(String text, Fault fault) {}

    DatabaseProxy() throws IOException {
        run(() -> {
            while (!listener.isClosed()) {
                connect(listener.accept());
            }
        });
    }

    DataSource source() {
        return Postgres.source(listener.getLocalPort());
    }

    /** Lets the next statement fail that contains the text. New connections are refused from then on. */
    void failAt(String text, Fault fault) {
        trap.set(new Trap(text, fault));
    }

    void cut() {
        leadTo(0);
    }

    /** Ends all connections. */
    synchronized void leadTo(int port) {
        target = port;
        sockets.forEach(FileProblems::close);
        sockets.clear();
    }

    /** Leaves the present connections as they are. */
    synchronized void admitTo(int port) {
        target = port;
    }

    private synchronized void connect(Socket client) throws IOException {
        if (target == 0) {
            client.close();
            return;
        }
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.addAll(List.of(client, server));
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        run(() -> forward(client, server));
        run(() -> {
            try (client) {
                server.getInputStream().transferTo(client.getOutputStream());
            }
        });
    }

    private void forward(Socket client, Socket server) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        OutputStream out = server.getOutputStream();
        out.write(message(in)); // the first has no type
        Fault due = null;
        for (int type = in.read(); type >= 0; type = in.read()) {
            byte[] message = message(in);
            Trap set = trap.get();
            if (set != null && new String(message, StandardCharsets.ISO_8859_1).contains(set.text)) {
                trap.set(null);
                due = set.fault;
            }
            // The commit follows its statement in the same round trip.
            boolean strikes = due != null && type == (due == Fault.FALL_SILENT ? EXECUTE : SYNC);
            if (strikes) {
                admitTo(0);
                client.close();
            }
            out.write(ByteBuffer.allocate(1 + message.length).put((byte) type).put(message).array());
            if (strikes && due == Fault.FALL_SILENT) {
                return;
            }
        }
        server.close();
    }

    private static byte[] message(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] message = ByteBuffer.allocate(length).putInt(length).array();
        in.readFully(message, Integer.BYTES, length - Integer.BYTES);
        return message;
    }

    private interface Pump {
        void run() throws IOException;
    }

    private static void run(Pump pump) {
        Thread.startVirtualThread(() -> {
            try {
                pump.run();
            } catch (IOException _) {
                // one side has closed
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }
}
