/**
 * The cut, and what a snapshot or a commit stores of the system at it. Each writer lies beside its reader.
 *
 * <p>The first cut is rehearsed with instances that nobody uses, as loading its classes takes longer than the cut
 * itself. At a cut, the snapshot thread holds the locks of all external outboxes. Blocks that are unread then return to
 * the pool when both their reader and the snapshot are done with them.
 *
 * <p>A commit stores inboxes, deferred and waiting messages, broadcasts under way, awaited replies and open panics as
 * numbered queues of bytes, which it edits at their ends.
 *
 * <p>A restore maps full chunks privately and marks them clean; it reads smaller ones. Questions become messages, and
 * answers and the engine's own operations are dropped. Companion handles of an earlier process are lower than all new
 * ones and refer to nothing, so no row must be changed. If a type's layout differs, it is restored in the old layout
 * beside the new store, and converted row by row. Rows keep their positions, so ids and broadcasts under way stay
 * valid.
 */
@NullMarked
package io.kay.internal.storage.image;

import org.jspecify.annotations.NullMarked;
