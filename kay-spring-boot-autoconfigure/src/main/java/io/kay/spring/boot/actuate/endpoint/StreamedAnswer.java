package io.kay.spring.boot.actuate.endpoint;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/** An answer that a web framework takes part by part, as fast as the client reads. */
record StreamedAnswer(int status, Map<String, String> headers, Body body) {

    /** Holds nothing but memory and what {@link #close} releases. */
    interface Body extends AutoCloseable {

        /**
         * Waits for the next part, which may be empty. If it throws, the connection must break. One thread at a time.
         *
         * @return null after the last
         */
        byte @Nullable [] next();

        /** Never blocks. Any thread, also more than once. */
        @Override
        default void close() {}
    }

    static StreamedAnswer of(int status, String mediaType, Body body) {
        return new StreamedAnswer(status, Map.of("Content-Type", mediaType, "Cache-Control", "no-store",
                "X-Content-Type-Options", "nosniff"), body);
    }

    static StreamedAnswer whole(int status, String mediaType, byte[] bytes) {
        Iterator<byte[]> parts = List.of(bytes).iterator();
        return of(status, mediaType, () -> parts.hasNext() ? parts.next() : null);
    }

    static StreamedAnswer json(Object value) {
        return whole(value instanceof ProblemDescriptor problem ? problem.status() : 200, "application/json",
                Json.of(value));
    }

    StreamedAnswer with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new StreamedAnswer(status, more, body);
    }
}
