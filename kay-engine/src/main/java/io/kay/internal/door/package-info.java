/**
 * The one way into the inboxes for all that is not a turn: encode, admit, append, publish, acknowledge.
 *
 * <p>The cost of an external send is communication between two cores, so that is kept low. Messages stay in the open
 * block of their outbox, and a bit tells the recipient's worker about them. It fetches the first message after an idle
 * period at once. Then others gather for five microseconds, unless their senders wait for answers. A sender reads
 * nothing that a running worker writes, and publishes copies, so that its block stays in its own cache.
 *
 * <p>{@code SendBatch} waits for room before it begins a block, so a full inbox refuses exactly one message. A frame of
 * another domain takes the five steps as a whole, and its stream confirms it.
 */
@NullMarked
package io.kay.internal.door;

import org.jspecify.annotations.NullMarked;
