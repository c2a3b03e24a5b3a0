/**
 * Runs queries and the inspector's scans over rows: in batches, in slices between messages, on all workers and domains.
 *
 * <p>A filter narrows a selection vector of up to 512 row offsets, one field at a time. Most fields compare as a range
 * of longs, without a branch. A top k turns its last row into one more filter. An unordered cursor goes by slots.
 *
 * <p>With an index, a pass gathers the candidates of a partition in one turn and keeps their ids, as rows may move
 * before it reads them. It adds all paused instances, whose earlier values no index has. The sinks add up how each
 * partition was read. A {@code ShortPass} gives up beyond 64 candidates in a partition.
 *
 * <p>A domain that lacks heap for the plan of another answers "busy" instead of waiting, so two machines never wait for
 * each other. The inspector's {@code top}, {@code statistics} and count of alarms are each a {@code BackgroundScan},
 * which keeps to 3 % of a worker and works during a panic.
 */
@NullMarked
package io.kay.internal.query;

import org.jspecify.annotations.NullMarked;
