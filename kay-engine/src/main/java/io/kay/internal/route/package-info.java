/**
 * Where messages go: the registry of actor types, the mailboxes of their partitions, the open blocks of a producer, and
 * what becomes of a message that has no recipient. Nothing here handles a message.
 *
 * <p>A message is written as {@code [length, tag, kind, flags, recipient | payload]}. A worker publishes a block by one
 * offer to its inbox, and a nearly empty block as a small copy. With tracing, a block refers to the context of all its
 * messages, so an outbox publishes when the context changes.
 *
 * <p>A message that is created in the call of {@code send} never becomes an object, if HotSpot inlines all of sending
 * into the handler. {@code MessageFinder} then folds away, the codec is a constant, and the components go from
 * registers into the block. That works only if the message escapes on no path. So a message to several partitions, or
 * to none, is written once to a separate block, which {@code Outbox} calls <em>deferred</em>, and copied as bytes.
 *
 * <p>A codec writes the number of elements after it has iterated a list or map, which may change meanwhile. Such
 * collections are user code and may even send, so a handler's message with one is written to a separate block too.
 */
@NullMarked
package io.kay.internal.route;

import org.jspecify.annotations.NullMarked;
