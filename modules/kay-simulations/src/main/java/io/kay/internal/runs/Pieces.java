package io.kay.internal.runs;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;

/**
 * Carries requests and replies of any size in calls of a limited size, as a space may be larger than one call. Only the
 * driver has long ones, one at a time, so the receiver keeps the pieces of only one exchange. Any thread.
 *
 * <pre>
 * call:     kind (1) | number of the exchange (8) | offset (4) | a piece of the request, except with FETCH
 * response: length of the whole reply (4) | a piece of the reply
 * </pre>
 */
final class Pieces {

    private static final byte MORE = 0;
    private static final byte LAST = 1;
    private static final byte FETCH = 2;
    private static final int HEAD = 13;

    private final int pieceBytes;

    // Guarded by this object.
    private long exchange;
    private ByteArrayOutputStream request = new ByteArrayOutputStream(0);
    private byte[] reply = {};

    Pieces(int pieceBytes) {
        this.pieceBytes = pieceBytes;
    }

    /** Sends a request by as many calls as it takes, and returns the reply. */
    byte[] send(byte[] whole, UnaryOperator<byte[]> call) {
        long number = ThreadLocalRandom.current().nextLong();
        int offset = 0;
        for (; whole.length - offset > pieceBytes; offset += pieceBytes) {
            var _ = call.apply(head(MORE, number, offset, pieceBytes).put(whole, offset, pieceBytes).array());
        }
        int rest = whole.length - offset;
        byte[] response = call.apply(head(LAST, number, offset, rest).put(whole, offset, rest).array());
        ByteBuffer received = ByteBuffer.allocate(ByteBuffer.wrap(response).getInt());
        while (received.put(response, Integer.BYTES, response.length - Integer.BYTES).hasRemaining()) {
            response = call.apply(head(FETCH, number, received.position(), 0).array());
        }
        return received.array();
    }

    private static ByteBuffer head(byte kind, long number, int offset, int length) {
        return ByteBuffer.allocate(HEAD + length).put(kind).putLong(number).putInt(offset);
    }

    /** Responds to one call, and asks the service once the request is whole. */
    byte[] receive(byte[] call, UnaryOperator<byte[]> service) {
        ByteBuffer head = ByteBuffer.wrap(call);
        byte kind = head.get();
        long number = head.getLong();
        int offset = head.getInt();
        if (kind == FETCH) {
            return fetch(number, offset);
        } else if (kind == MORE) {
            append(number, offset, call);
            return new byte[0];
        }
        byte[] whole = service
                .apply(offset == 0 ? Arrays.copyOfRange(call, HEAD, call.length) : complete(number, offset, call));
        if (whole.length > pieceBytes) {
            keep(number, whole);
        }
        return piece(whole, 0);
    }

    private synchronized void append(long number, int offset, byte[] call) {
        if (offset == 0) {
            exchange = number;
            request = new ByteArrayOutputStream();
        }
        require(number);
        request.write(call, HEAD, call.length - HEAD);
    }

    private synchronized byte[] complete(long number, int offset, byte[] call) {
        append(number, offset, call);
        byte[] whole = request.toByteArray();
        request = new ByteArrayOutputStream(0);
        return whole;
    }

    private synchronized void keep(long number, byte[] whole) {
        exchange = number;
        reply = whole;
    }

    private synchronized byte[] fetch(long number, int offset) {
        require(number);
        byte[] piece = piece(reply, offset);
        if (reply.length - offset <= pieceBytes) {
            reply = new byte[0];
        }
        return piece;
    }

    private void require(long number) {
        if (number != exchange) {
            throw new IllegalStateException(
                    "The earlier pieces are gone, as this machine has restarted or has a new driver");
        }
    }

    private byte[] piece(byte[] whole, int offset) {
        int length = Math.min(pieceBytes, whole.length - offset);
        return ByteBuffer.allocate(Integer.BYTES + length).putInt(whole.length).put(whole, offset, length).array();
    }
}
