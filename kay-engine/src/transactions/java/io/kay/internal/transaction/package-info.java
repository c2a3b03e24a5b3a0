/**
 * Makes a transaction of a handler that calls other instances: two-phase locking with wound-wait (Rosenkrantz, Stearns
 * and Lewis, 1978), and between domains two-phase commit with presumed abort (Mohan, Lindsay and Obermarck, 1986).
 *
 * <p>The outermost handler is the <em>root</em>. A call without an answer undoes the run of its handler, which runs
 * again when the answer is there ({@code Frame}). A <em>callee</em> is undone even if it succeeds, and leaves its
 * changes in a {@code WriteSet}. So rows never contain tentative state, and no thread waits.
 *
 * <p>Partitions exchange {@code Note}s. That of the root is the {@code Coordinator}, and each with a callee is a
 * {@code Participant}. Begin reading at {@code run.PartitionTransactions}, which connects them with a turn.
 *
 * <p>The built-in actors {@code Claim}, {@code Receipt} and {@code KeyEntry} stay in this package, as their messages are
 * stored under their names.
 */
@NullMarked
package io.kay.internal.transaction;

import org.jspecify.annotations.NullMarked;
