/**
 * A partition and its turns: reading its inboxes, calling its handlers, and passes over its rows.
 *
 * <p>A turn handles fewer messages than it may if handlers are slow ({@code CallBudget}), or if its end is awaited.
 * Messages that wait for a birth or a resume are packed into blocks, where each takes only its own bytes.
 *
 * <p><b>Questions.</b> A broadcast is one message for each partition. {@code collect} fills one container for each
 * partition, and combines them in the order of the partitions. {@code trySpawn} is a question too: the birth carries
 * its number, and the answer is the new id or the reason why there is none. Pages of answers go through the slots in
 * order. That order does not change when rows move, so an instance that lives throughout is seen exactly once.
 *
 * <p><b>Alarms.</b> An alarm is a time in the row. Idle expiry adds a hidden one; the names of hidden fields begin with
 * {@code #}. After a start, the index of alarms is built between turns. A tick fires each alarm at most once. Clearing
 * the alarm is part of the handler's call, so a rollback makes it due again. An idle instance that still has work gets
 * a new deadline instead of the call. A tick carries the grace period after an outage, and moves the idle deadlines
 * that have passed to its end.
 */
@NullMarked
package io.kay.internal.turn.run;

import org.jspecify.annotations.NullMarked;
