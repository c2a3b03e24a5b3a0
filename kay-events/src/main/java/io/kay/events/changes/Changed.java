package io.kay.events.changes;

import java.time.Instant;

import io.kay.events.history.Change;

/**
 * The event of one change. Waiting events are stored under the name of this class. An empty text stands for none.
 *
 * @param instance see {@link RecordedType#nameOf}
 * @param fields JSON, as {@link Differences} writes it; empty if an erasure is to leave no row
 */
public record Changed(String type, String instance, String id, Instant time, Change.Kind kind, String message,
        String requestId, String traceId,
        String fields) {}
