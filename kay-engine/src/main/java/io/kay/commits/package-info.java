/**
 * What an application chooses and catches when its system makes commits. A commit stores the state that has changed,
 * and each output waits until the commit with its cause is durable. So a crash undoes only what nobody was told, and
 * handlers need not be deterministic. The rules below are those of {@link io.kay.commits.CommitSync#ALWAYS}.
 *
 * <h2>What waits for a commit</h2>
 *
 * <p>Handlers never wait: their messages, questions and replies within a domain go on at once.
 *
 * <ul>
 * <li>{@code send}, {@code spawn}, and setting or cancelling a timer return after the commit that contains them.
 * <li>{@code sendAll} and {@code together} return after the commit that contains their last message, and
 *     {@code together} also acknowledges its asks. Their messages may lie in several commits, so a crash before they
 *     return can keep a part.
 * <li>An answer or a refusal leaves after the last commit that changes its instance, or at the latest its partition. That
 *     also holds if it is given by an answer handle or to a repeated request id, and for the results of {@code find}, {@code findOrSpawn} and
 *     {@code trySpawn}.
 * <li>The result of {@code collect}, {@code askNext} or {@code askEach} waits in the same way for all partitions that
 *     were asked. A {@code collect} that fails may have taken effect in a part of the instances.
 * <li>Offloaded work, messages and answers to browsers, a {@code PanickedException} and the future of {@code resume}
 *     wait for the commit that contains their cause.
 * </ul>
 *
 * <p>A question whose handler changes, sends and offloads nothing is a read, and writes nothing. Its answer leaves at
 * once if what it shows is committed, and otherwise with the next commit. Remembering a new request id is a change, and
 * so is restarting the idle time.
 *
 * <p>Each future completes on a virtual thread of its own, so a continuation may send and wait. The continuations of
 * different futures have no order.
 *
 * <p>Some things do not wait, and so acknowledge nothing:
 *
 * <ul>
 * <li>A {@code send} through {@code ActorSystem} in a handler or listener returns at once. In the test kit, that also
 *     holds in continuations and offloaded work.
 * <li>What a browser sends is acknowledged only by an answer.
 * <li>A handler's calls to beans and to {@link io.kay.External} objects happen at once, and may happen again after a
 *     crash.
 * <li>Listeners, {@code count}, {@code inspect} and the actuator may see state that a crash undoes.
 * </ul>
 *
 * <h2>What a crash keeps</h2>
 *
 * <ul>
 * <li>Unread messages, and broadcasts under way, continue in their order.
 * <li>An unread question from outside may be lost, as only its answer acknowledges it. It is kept if an acknowledged
 *     message follows it in its inbox, if {@code together} sent it, or if a panic holds it up.
 * <li>A {@link io.kay.Reply} ends. The message of {@code orElseSend} is sent once, and the question is still handled. A
 *     function given to {@code orElseSend} is lost, and the log counts such functions.
 * <li>Offloaded work runs at most once. To have it run at least once, keep it in the state and repeat it by an alarm.
 * <li>No id is given out twice, although the slots of dead instances are used again.
 * <li>A timer without a name has the time left that it had at the last commit. An idle system writes no commits, so
 *     such a timer may be late, but is never early. Alarms and named timers follow the wall clock, so use them for
 *     deadlines.
 * </ul>
 *
 * <p>A start applies stored commits even if commits are switched off, and so does a dry run. A journal of an earlier
 * release is replayed once, and a {@code send} before that start is refused. A normal stop with its last snapshot
 * leaves no log.
 * {@code restored()} is empty only if nothing was ever committed or saved, and its figures are those of the snapshot.
 *
 * <h2>The log</h2>
 *
 * <p>One thread stops the workers between two handlers and collects what has changed. It writes and flushes that while
 * they run on. A commit begins when something waits for it, or else a second after a change. An idle system writes
 * nothing. Commits lie in the files {@code journal-<n>} beside the snapshots, or in PostgreSQL. A restart applies them
 * to the newest snapshot in memory.
 *
 * <p>kay takes a snapshot by itself in these cases:
 *
 * <ul>
 * <li>At each start with stored state, and in an empty directory as the first commit. The start and all
 *     acknowledgements wait for it. Unchanged chunks are linked.
 * <li>When the log is larger than both the state and 64 MiB, or than the free space that a snapshot would leave.
 *     Acknowledgements go on until the log has four times the larger of the state and 64 MiB. From half of that on,
 *     the snapshot hurries.
 * <li>When one commit would exceed 256 MiB or an eighth of the heap. Acknowledgements wait.
 * <li>When a write or flush has failed, the log's current file was removed, or the heap had no room for a commit.
 *     Acknowledgements wait, and new messages from outside get a {@link io.kay.commits.CommitException}.
 * </ul>
 *
 * <p>Health is down in the last case, and when a snapshot fails for which acknowledgements wait. kay tries again at
 * least every two seconds, and recovers by itself. A handler that outlasts {@code kay.snapshot.patience} also takes
 * health down, which names it, and calls time out until it returns.
 *
 * <h2>Size and cost</h2>
 *
 * <p>A commit has the changed bytes of instances, keys and timers, and 17 bytes for each page of 64 words with a
 * change. So its size and time follow the changes, not the number of instances. A backlog of unread messages is written
 * once, and later commits only say how far it was read.
 *
 * <ul>
 * <li>Of a field in the row, it has the bytes that differ. It has nothing if the field gets the value that it had, or
 *     if a refusal rolls the change back.
 * <li>Of a birth, it has the whole row.
 * <li>Setting or appending an element of a list or map writes that element, even if it is equal. The whole value is
 *     written when it moves to a larger place. Inserting or removing in the middle writes all elements behind that
 *     place, or a few pages if the collection is larger than 4 KB.
 * <li>Setting a growing {@code String} or {@code byte[]} writes all of it.
 * </ul>
 *
 * <p>A broadcast or {@code collect} whose handler may write copies and compares all rows, including the columns that
 * the handler does not use. It does so each time, even if several share a commit, and so takes several times the CPU
 * that it takes without commits. One whose handler only reads copies and compares nothing.
 *
 * <p>Tracking the changes takes nothing of {@code kay.memory-limit}, and never fails a handler. On the heap it takes 12
 * to 128 KiB for each partition, but at least one row, and 32 to 64 bytes for each page with a change. If the latter
 * exceed a sixteenth of the heap or 256 MiB, a snapshot takes the place of that commit.
 *
 * <p>Without Spring, {@code Inspector.commits()} gives the counts and times of commits, and the reason why they fail.
 *
 * <p>One slow handler delays all commits of its domain. Reads of other types go on, unless their partition has an
 * uncommitted change. On pods, calls to that domain may wait too.
 */
@NullMarked
package io.kay.commits;

import org.jspecify.annotations.NullMarked;
