/**
 * What a start finds in its directory, the copies that it keeps of it before an upgrade, and the notes that name the
 * handler calls that never return or that end the process.
 *
 * <p>{@code WatchedCalls} stands before the dispatcher if {@code kay.failures.stuck} is set, and for the first moments
 * of a start that follows two early deaths. Each partition has a slot in the {@code StartNote}, so all workers run.
 * Otherwise no turn knows of this package.
 *
 * <p>kay counts early deaths in the file {@code starting} of the snapshot directory. Only a start that finds unread
 * messages, or commits or a journal after its snapshot, writes that file. So an overdue timer that ends each start
 * before its first commit is not found. The file is removed at a stop, or once the messages are handled and a second
 * has passed.
 */
@NullMarked
package io.kay.internal.storage.start;

import org.jspecify.annotations.NullMarked;
