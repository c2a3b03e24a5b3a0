/**
 * What a journal records besides messages, and how a replay repeats it: ticks, late replies, resolved panics.
 *
 * <p>A replay handles one stage of the journal after the other. A stage begins after an output such as an answer, when
 * all workers are idle, and at each periodic check of the files. What handlers send is not journaled, so a replay may
 * decide otherwise than the run did. What comes from outside meanwhile waits in its outboxes. A system that is stopped
 * during the replay takes no snapshot, so the next one replays everything again.
 *
 * <p>Handlers read clocks, random numbers and beans again, and repeat their offloaded work. An instance that a handler
 * has spawned gets another id, and races between handlers may end otherwise. A panic that was open comes back, and so
 * does a resolved one whose call the replay cannot recognise.
 *
 * <p>Each record ends with a moment, which changes with each stage and after a millisecond. A snapshot keeps the
 * moments of its unread messages. An {@code Event} names a handler call by instance, message class and moment, and
 * checksums of message and state tell equal calls apart. If those are equal too, the call's position in its moment
 * decides ({@code EqualMessages}). The replay reads these records first.
 */
@NullMarked
package io.kay.internal.storage.former.replay;

import org.jspecify.annotations.NullMarked;
