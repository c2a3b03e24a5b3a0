package io.kay.cluster.transport;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCallException.Reason;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.stream.Domains;

/**
 * The calls of one connection, in both directions. They end with it. Any thread.
 *
 * <pre>
 * request   | domain: int | length of the name: int | name of the service | bytes |
 * response  | bytes |
 * failure   | text |      its kind is FAILURE + the ordinal of the reason
 * </pre>
 */
final class PeerCalls {

    private static final int REQUEST = 0;
    private static final int RESPONSE = 1;
    private static final int FAILURE = 2;
    private static final int MOST_SERVED = 1024;
    private static final int MOST_HEAD_BYTES = 1024;

    private record Unsent(long number, int kind, ByteBuffer rest) {}

    private final String peer;
    private final Domains domains;
    private final Runnable wake;
    private final Map<Long, CompletableFuture<byte[]>> open = new ConcurrentHashMap<>();
    private final Queue<Unsent> unsent = new ConcurrentLinkedQueue<>();
    /** Bytes that may still wait for a slow peer. */
    private final Semaphore room = new Semaphore(2 * DomainCalls.MAX_BYTES);
    private final Semaphore served = new Semaphore(MOST_SERVED);
    /** Volatile; it guards no other data. */
    private final AtomicLong numbers = new AtomicLong();
    /** Set before the open calls are failed; a caller reads it after it has added its own. */
    private volatile boolean closed;
    /** Only for the reader. */
    private ByteArrayOutputStream arriving = new ByteArrayOutputStream();

    /** @param wake tells the writer of {@link #next} */
    PeerCalls(String peer, Domains domains, Runnable wake) {
        this.peer = peer;
        this.domains = domains;
        this.wake = wake;
    }

    /** Cancelling the result forgets the call. */
    CompletableFuture<byte[]> call(int domain, String service, byte[] request) {
        long number = numbers.incrementAndGet();
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        open.put(number, response);
        var _ = response.whenComplete((_, _) -> open.remove(number));
        byte[] name = service.getBytes(StandardCharsets.UTF_8);
        ByteBuffer whole = ByteBuffer.allocate(2 * Integer.BYTES + name.length + request.length);
        if (closed || !send(number, REQUEST, whole.putInt(domain).putInt(name.length).put(name).put(request).array())) {
            response.completeExceptionally(new DomainCallException(Reason.UNREACHABLE,
                    "The link to " + peer + " is interrupted or congested. Check the network"));
        }
        return response;
    }

    private boolean send(long number, int kind, byte[] bytes) {
        if (!room.tryAcquire(bytes.length)) {
            return false;
        }
        unsent.add(new Unsent(number, kind, ByteBuffer.wrap(bytes)));
        wake.run();
        return true;
    }

    /** What to send, null if nothing waits. The writer. */
    @Nullable
    CallPiece next() {
        Unsent first = unsent.peek();
        if (first == null) {
            return null;
        }
        ByteBuffer rest = first.rest;
        int length = Math.min(rest.remaining(), CallPiece.MOST_BYTES);
        ByteBuffer bytes = rest.slice(rest.position(), length);
        if (!rest.position(rest.position() + length).hasRemaining()) {
            unsent.remove();
        }
        room.release(length);
        return new CallPiece(first.number, first.kind, rest.remaining(), bytes);
    }

    /** The reader, which runs neither a service nor a continuation. */
    void receive(CallPiece piece) {
        byte[] bytes = take(piece.bytes(), piece.bytes().remaining());
        if (piece.remaining() > DomainCalls.MAX_BYTES + MOST_HEAD_BYTES - arriving.size() - bytes.length) {
            throw new MalformedFrameException("A call of " + peer + " is too long");
        }
        arriving.writeBytes(bytes);
        if (piece.remaining() > 0) {
            return;
        }
        byte[] whole = arriving.toByteArray();
        arriving = new ByteArrayOutputStream();
        if (piece.kind() == REQUEST) {
            serve(piece.number(), ByteBuffer.wrap(whole));
            return;
        }
        CompletableFuture<byte[]> response = open.remove(piece.number());
        if (response != null) {
            CallRouter.THREADS.execute(() -> complete(response, piece.kind(), whole));
        }
    }

    @SuppressWarnings("EnumOrdinal") // Reason promises its order
    private static void complete(CompletableFuture<byte[]> response, int kind, byte[] bytes) {
        if (kind == RESPONSE) {
            response.complete(bytes);
            return;
        }
        Reason[] known = Reason.values();
        Reason reason = kind >= FAILURE && kind - FAILURE < known.length ? known[kind - FAILURE] : Reason.FAILED;
        response.completeExceptionally(new DomainCallException(reason, new String(bytes, StandardCharsets.UTF_8)));
    }

    private void serve(long number, ByteBuffer whole) {
        int domain = whole.getInt();
        String service = new String(take(whole, whole.getInt()), StandardCharsets.UTF_8);
        if (!served.tryAcquire()) {
            fail(number, busy());
            return;
        }
        var _ = CallRouter.serve(domains, domain, service, take(whole, whole.remaining()))
                .whenComplete((response, failure) -> {
                    served.release();
                    if (failure instanceof DomainCallException known) {
                        fail(number, known);
                    } else if (!send(number, RESPONSE, response)) {
                        fail(number, busy());
                    }
                });
    }

    private DomainCallException busy() {
        return new DomainCallException(Reason.FAILED, domains.machine() + " is busy with other requests. Try again");
    }

    private static byte[] take(ByteBuffer source, int length) {
        if (length < 0 || length > source.remaining()) {
            throw new MalformedFrameException("A call contains a name of impossible length");
        }
        byte[] bytes = new byte[length];
        source.get(bytes);
        return bytes;
    }

    /** Without room even for this, the caller's timeout ends the call. */
    @SuppressWarnings("EnumOrdinal") // Reason promises its order
    private void fail(long number, DomainCallException failure) {
        var _ = send(number, FAILURE + failure.reason().ordinal(),
                String.valueOf(failure.getMessage()).getBytes(StandardCharsets.UTF_8));
    }

    /** Fails the calls that wait for a response. */
    void close() {
        closed = true;
        open.values()
                .forEach(response -> CallRouter.THREADS.execute(() -> response.completeExceptionally(
                        new DomainCallException(Reason.FAILED,
                                "The link to " + peer + " broke before its answer came. Try again"))));
    }
}
