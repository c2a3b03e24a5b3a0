package io.kay.spring.boot.actuate.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.spring.boot.actuate.endpoint.StreamedAnswer.Body;

/** Limits the streams and exports of a machine, each of which has a thread, and tells their failures. Any thread. */
final class OpenStreams {

    static final int MAX = 64;

    private static final Logger LOG = LoggerFactory.getLogger(OpenStreams.class);
    /** Only a write shows that a client has gone. */
    private static final byte[] HEARTBEAT = ":\n\n".getBytes(StandardCharsets.UTF_8);

    private final Semaphore places = new Semaphore(MAX);
    private final BooleanSupplier running;

    /** Events end when the application no longer runs, as a graceful shutdown would wait for them. */
    OpenStreams(BooleanSupplier running) {
        this.running = running;
    }

    int count() {
        return MAX - places.availablePermits();
    }

    /** The source must not wait for much longer than a second, but give an empty part. */
    StreamedAnswer events(Body source) {
        return StreamedAnswer.of(200, "text/event-stream", open(source, true)).with("X-Accel-Buffering", "no");
    }

    StreamedAnswer export(String type, ExportFormat format, Body source) {
        return StreamedAnswer.of(200, format.mediaType(), open(source, false))
                .with("Content-Disposition",
                        "attachment; filename=\"" + type.replaceAll("[^\\w.-]", "_") + format.extension() + "\"");
    }

    /** Takes the first part, whose failure can still be a status. */
    private Body open(Body source, boolean events) {
        if (!places.tryAcquire()) {
            throw KayEndpointException.unavailable(
                    MAX + " streams and exports are open, which is the maximum; try again when one has ended");
        }
        Open open = new Open(source, events);
        try {
            open.first = source.next();
            return open;
        } catch (RuntimeException | Error e) {
            open.close();
            throw e;
        }
    }

    private final class Open implements Body {

        private final Body source;
        private final boolean events;
        /** Volatile; it guards no other data. */
        private final AtomicBoolean closed = new AtomicBoolean();
        private byte @Nullable [] first;
        private @Nullable ProblemDescriptor problem;

        Open(Body source, boolean events) {
            this.source = source;
            this.events = events;
        }

        @Override
        public byte @Nullable [] next() {
            if (events && (problem != null || !running.getAsBoolean())) {
                return null;
            }
            if (problem != null) {
                throw new IllegalStateException("An export is incomplete: " + problem.detail());
            }
            try {
                byte[] part = first != null ? first : source.next();
                first = null;
                return events && part != null && part.length == 0 ? HEARTBEAT : part;
            } catch (RuntimeException e) {
                problem = describe(e);
                return events ? Json.event("problem", problem) : ExportFormat.failure(problem.detail());
            }
        }

        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                places.release();
                source.close();
            }
        }
    }

    private static ProblemDescriptor describe(RuntimeException failure) {
        return switch (failure) {
            case KayEndpointException known -> ProblemDescriptor.of(known);
            case IllegalArgumentException wrong -> ProblemDescriptor.of(wrong);
            default -> {
                LOG.warn("A stream of the endpoint failed", failure); // its text may quote values, so it stays here
                yield ProblemDescriptor.of(KayEndpointException
                        .unavailable("The stream failed with a " + failure.getClass().getName() + "; see the log"));
            }
        };
    }
}
