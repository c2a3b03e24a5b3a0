/**
 * Runs one plan over the partitions of this process: in batches, in slices between messages, on all workers.
 *
 * <p>With an index, a pass gathers the candidates of a partition in one turn and keeps their ids, as rows may move
 * before it reads them. It adds all paused instances, whose earlier values no index has. A {@code ShortPass} gives up
 * beyond 64 candidates in a partition. An unordered cursor goes by slots.
 *
 * <p>The inspector's {@code top}, {@code statistics} and count of alarms are each a {@code BackgroundScan}, which keeps
 * to 3 % of a worker and works during a panic.
 */
@NullMarked
package io.kay.internal.query.pass;

import org.jspecify.annotations.NullMarked;
