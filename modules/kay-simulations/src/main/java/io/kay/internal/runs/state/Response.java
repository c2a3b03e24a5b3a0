package io.kay.internal.runs.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletionException;

import io.kay.ActorSystemStoppedException;
import io.kay.DomainLostException;
import io.kay.commits.CommitException;
import io.kay.internal.turn.Bytes;

/** The bytes with which a domain responds to a {@link Request}: an outcome, and then the content or a reason. */
final class Response {

    private static final byte DONE = 0;
    /** The domain has stopped or moved, so another attempt may succeed. */
    private static final byte LOST = 1;
    private static final byte FAILED = 2;

    private Response() {}

    static byte[] of(byte[] content) {
        return of(DONE, content);
    }

    static byte[] of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause()
                : failure;
        boolean lost = cause instanceof ActorSystemStoppedException || cause instanceof CommitException;
        String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return of(lost ? LOST : FAILED, reason.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] of(byte outcome, byte[] rest) {
        return ByteBuffer.allocate(1 + rest.length).put(outcome).put(rest).array();
    }

    /** Throws if the domain has failed. */
    static byte[] content(int domain, byte[] response) {
        byte[] rest = Arrays.copyOfRange(response, 1, response.length);
        return switch (response[0]) {
            case DONE -> rest;
            case LOST -> throw new DomainLostException(
                    "Domain " + domain + " is not available: " + new String(rest, StandardCharsets.UTF_8));
            default -> throw new IllegalStateException(new String(rest, StandardCharsets.UTF_8));
        };
    }

    static byte[] ofNumber(long number) {
        return Bytes.of(out -> out.writeLong(number));
    }

    static long number(byte[] content) {
        return ByteBuffer.wrap(content).getLong();
    }
}
