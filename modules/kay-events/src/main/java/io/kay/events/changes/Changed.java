package io.kay.events.changes;

import java.time.Instant;

import io.kay.events.history.Change;
import io.kay.upgrade.Backfill;

/**
 * The event of one change. Waiting events are stored under the name of this class. An empty text stands for none.
 * Those that the release Elm has stored lack the last two components, and are read with empty ones.
 *
 * @param instance see {@link RecordedType#nameOf}
 * @param fields JSON, as {@link Differences} writes it; empty if an erasure is to leave no row
 * @param version that of the application which ran the call, as another may write the row
 * @param arguments JSON, as {@link Arguments} writes it
 */
public record Changed(String type, String instance, String id, Instant time, Change.Kind kind, String message,
        String requestId, String traceId, String fields, @Backfill("") String version,
        @Backfill("") String arguments) {}
