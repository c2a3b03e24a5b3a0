package io.kay.spring.boot.actuate.endpoint;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.transport.Network;
import io.kay.cluster.transport.Network.Topic;
import io.kay.guard.Durations;

/**
 * Requests and responses between the endpoints of machines. The network may repeat a request, so none may change
 * anything. Any thread.
 *
 * <pre>
 * | kind: 1 byte | number of the call: 8 | request, response, or the text of a failure |
 * </pre>
 */
final class RemoteCalls {

    /** Heartbeats and Raft wait behind a response, as they share its connection. */
    static final int MAX_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(RemoteCalls.class);
    private static final int HEAD = 1 + Long.BYTES;
    private static final byte REQUEST = 1;
    private static final byte RESPONSE = 2;
    private static final byte FAILURE = 3;

    private final String self;
    private final Network network;
    private final Executor executor;
    private final UnaryOperator<byte[]> server;
    private final Map<Long, CompletableFuture<byte[]>> open = new ConcurrentHashMap<>();
    /** Begins anywhere, so that a response to an earlier start fits no call. Volatile; it guards no other data. */
    private final AtomicLong numbers = new AtomicLong(ThreadLocalRandom.current().nextLong());

    /**
     * Begins to answer.
     *
     * @param executor runs the server, which may block; rejects what is too much
     */
    RemoteCalls(String self, Network network, Executor executor, UnaryOperator<byte[]> server) {
        this.self = self;
        this.network = network;
        this.executor = executor;
        this.server = server;
        network.listen(Topic.INSPECTION, (sender, message) -> receive(sender.name(), message));
    }

    /** The response of a machine, or a {@link KayEndpointException} that names it. Completes on any thread. */
    CompletableFuture<byte[]> call(String machine, byte[] request, Duration timeout) {
        if (!machine.equals(self) && network.reachable().stream().noneMatch(node -> node.name().equals(machine))) {
            return CompletableFuture.failedFuture(KayEndpointException
                    .unavailable(machine + " is not connected with " + self + ". Check that it runs, and the network"));
        }
        long number = numbers.incrementAndGet();
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        open.put(number, response);
        send(machine, REQUEST, number, request);
        return response.orTimeout(Durations.nanos(timeout), TimeUnit.NANOSECONDS).exceptionallyCompose(failure -> {
            open.remove(number);
            return CompletableFuture.failedFuture(failure instanceof TimeoutException
                    ? KayEndpointException.unavailable(machine + " did not answer within " + Durations.millis(timeout)
                            + " ms. Check that it runs, and that it exposes the endpoint kay over HTTP")
                    : failure);
        });
    }

    private void send(String machine, byte kind, long number, byte[] body) {
        byte[] message = ByteBuffer.allocate(HEAD + body.length).put(kind).putLong(number).put(body).array();
        if (machine.equals(self)) {
            receive(self, message);
        } else {
            network.send(machine, Topic.INSPECTION, message);
        }
    }

    private void receive(String sender, byte[] message) {
        if (message.length < HEAD) {
            return;
        }
        long number = ByteBuffer.wrap(message).getLong(1);
        byte[] body = Arrays.copyOfRange(message, HEAD, message.length);
        if (message[0] == REQUEST) {
            try {
                executor.execute(() -> serve(sender, number, body));
            } catch (RejectedExecutionException _) {
                fail(sender, number, self + " is busy with other requests to its endpoint. Try again");
            }
            return;
        }
        CompletableFuture<byte[]> response = open.remove(number);
        if (response != null && message[0] == RESPONSE) {
            response.complete(body);
        } else if (response != null) {
            response.completeExceptionally(KayEndpointException.unavailable(new String(body, StandardCharsets.UTF_8)));
        }
    }

    private void serve(String sender, long number, byte[] request) {
        try {
            byte[] response = server.apply(request);
            if (response.length <= MAX_BYTES) {
                send(sender, RESPONSE, number, response);
            } else {
                fail(sender, number, "The answer of " + self + " has " + response.length + " bytes, and at most "
                        + MAX_BYTES + " are passed on. Ask for less, as by limit, or ask " + self + " for that domain");
            }
        } catch (RuntimeException e) { // its text may quote values, so it stays here
            LOG.warn("A request of the endpoint of {} failed", sender, e);
            fail(sender, number, self + " failed with a " + e.getClass().getName() + "; see its log");
        }
    }

    private void fail(String machine, long number, String reason) {
        send(machine, FAILURE, number, reason.getBytes(StandardCharsets.UTF_8));
    }
}
