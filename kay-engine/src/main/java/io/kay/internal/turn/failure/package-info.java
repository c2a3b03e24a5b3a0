/**
 * What becomes of a call that throws: {@link io.kay.internal.turn.Ending} decides it, and {@code FailedCalls} carries
 * it out.
 *
 * <p>A panic fails the futures of the questions that it holds up, but leaves those to one instance in
 * their inboxes, as a journal or a snapshot may contain them already. Questions to all are in neither, so their
 * remaining parts are dropped. If the type of a {@code find} is paused, it looks between two turns instead of passing
 * the inbox.
 */
@NullMarked
package io.kay.internal.turn.failure;

import org.jspecify.annotations.NullMarked;
