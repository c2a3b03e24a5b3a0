package io.kay.internal.turn.run;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.EncodedMessage;

/**
 * The rest of a broadcast on one partition.
 *
 * @param row the first row to visit, or the index of the first id
 * @param ids the ids to visit instead of rows, null to visit rows
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared; there may be millions of ids
public record BroadcastPassImage(EncodedMessage message, boolean essential, int row, long @Nullable [] ids) {}
