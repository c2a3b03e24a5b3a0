/**
 * Makes the commits and takes the snapshots of a running system.
 *
 * <p>A commit without changes is neither written nor flushed. Between two cuts, busy workers run at least as long as
 * the last pause took. The cut of a snapshot that does not stand for a commit is an ordinary commit that ends a file.
 * The next file fits both that snapshot and the file before it.
 *
 * <p>On a pod, the {@code CommitRound} runs when no other task waits, or after a millisecond. For a cut without
 * changes, its statement only confirms the claim. Afterwards {@code PodCommits} waits until seven eighths of as many
 * messages have arrived again, for at most as long as the round took. A round takes the lock of one {@code Committer}
 * at a time, and only if it is free. The domain's own commit thread otherwise sleeps, and does what a round cannot do
 * at once.
 *
 * <p>If a handler does not return within about a millisecond, the domain's thread waits for it, and makes that commit
 * alone. If the statement fails, the store's thread repeats it, and each domain's thread waits for the outcome. If a
 * domain has lost its fence, its claim ends, and the statement is sent again for the others. If a snapshot is due or
 * must stand for a commit, the domain's thread asks for it.
 */
@NullMarked
package io.kay.internal.storage.save;

import org.jspecify.annotations.NullMarked;
