/**
 * A partition and its turns: reading its inboxes, calling its handlers, broadcasts over its rows, messages that wait for
 * a birth or a resume, and the evidence of a handler that threw. Knows its worker only as a {@link io.kay.turn.Runner}.
 *
 * <p>A turn handles fewer messages than it may if handlers are slow ({@code CallBudget}), or if its end is awaited.
 * Messages that wait for a birth or a resume are packed into blocks, where each takes only its own bytes.
 *
 * <p><b>Questions.</b> A broadcast is one message for each partition. {@code collect} fills one container for each
 * partition, and combines them in the order of the partitions. {@code trySpawn} is a question too: the birth carries
 * its number, and the answer is the new id or the reason why there is none. Pages of answers go through the slots in
 * order. That order does not change when rows move, so an instance that lives throughout is seen exactly once.
 *
 * <p><b>Panics.</b> A panic fails the futures of the questions that it holds up, but leaves those to one instance in
 * their inboxes, as a journal or a snapshot may contain them already. Questions to all are in neither, so their
 * remaining parts are dropped. If the type of a {@code find} is paused, it looks between two turns instead of passing
 * the inbox.
 *
 * <p><b>Alarms.</b> An alarm is a time in the row. Idle expiry adds a hidden one; the names of hidden fields begin with
 * {@code #}. After a start, the index of alarms is built between turns. A tick fires each alarm at most once. Clearing
 * the alarm is part of the handler's call, so a rollback makes it due again. An idle instance that still has work gets
 * a new deadline instead of the call. A tick carries the grace period after an outage, and moves the idle deadlines
 * that have passed to its end.
 *
 * <p><b>Requests.</b> A refusal is written to the request table after the undo, and its record is converted when it is
 * read. An answer handle in a message that ends unhandled is found by the message's schema; the table keeps that
 * failure until a handler's outcome replaces it. Tombstones are consulted for a recipient that is not alive, before a
 * birth that comes with a request, and when a live instance with a key does not know a request id. All records expire
 * by {@code RequestTables.now}.
 *
 * <p><b>Watermarks.</b> A turn raises the {@code CommitWatermark} unless it only answers questions, changes no byte and
 * has no other effect. It also raises it if the last commit contains unread messages of the partition, as a restore
 * would handle them again and might decide otherwise. A panic raises the watermarks of all partitions.
 */
@Internal(except = "Watch")
@NullMarked
package io.kay.turn;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
