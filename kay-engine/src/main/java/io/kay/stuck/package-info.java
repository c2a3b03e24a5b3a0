/**
 * Names the handler calls that never return or that end the process, in notes for the next start.
 *
 * <p>{@code WatchedCalls} stands before the dispatcher if {@code kay.failures.stuck} is set, and for the first moments
 * of a start that follows two early deaths. Each partition has a slot in the {@code StartNote}, so all workers run.
 * Otherwise no turn knows of this package.
 */
@Internal
@NullMarked
package io.kay.stuck;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
