package io.kay;

import java.time.Duration;

import io.kay.guard.Durations;

/**
 * How a journal is written. The journal records the messages from outside, and after a crash a <i>replay</i> handles
 * them again, in order, on top of the snapshot. No acknowledged message is lost, but handlers may decide otherwise the
 * second time. {@linkplain io.kay.commits Commits} promise more, so choose them for a new application.
 *
 * <h2>What is recorded</h2>
 *
 * <p>The journal has what external threads send through {@code ActorSystem}, {@code ReactiveActorSystem} and
 * {@code Actors}: messages, broadcasts, the questions of {@code ask}, and births with their ids. That includes what the
 * continuation of an answer sends. In a cluster it also has what other domains send, which keep each message until it
 * is journaled. It does not have what handlers and timers send, nor {@code collect}, {@code askNext} or streams of
 * answers.
 *
 * <p>A message goes to its recipient at once. But {@code send}, {@code spawn}, {@code trySpawn} and {@code ask} return,
 * and their {@code Mono}s complete, only when it is durable. Concurrent senders share one write, and are faster on
 * virtual threads. {@link ActorSystem#together} needs one write for many messages. The journal also records the
 * following:
 *
 * <ul>
 * <li>When each message arrived. In a replay, {@code world.now()} and {@code world.nanoTime()} give what they gave in
 *     the run.
 * <li>Each tick at which timers, alarms or idle expiry were due. In a replay, they fire between the same two messages
 *     as in the run, and at no other time.
 * <li>Timers that are set or cancelled from outside. These calls are acknowledged and replayed like messages.
 * <li>How a panic was resolved, and the fields that a skipped handler had changed; {@code resume} completes when that
 *     is durable. In a replay, the handler that threw does not run. The same messages wait, the same action resolves
 *     the panic, and listeners are not told again.
 * <li>That a handler's question timed out. In a replay it times out between the same messages, even if an answer comes.
 * <li>That offloaded work brought a result for {@code thenSend} or {@code orElseSend}. In a replay the work runs again,
 *     and its new result takes the place of the old one. The replay waits for the work only at that place.
 * </ul>
 *
 * <p>With a journal, a handler sees the time at which its message arrived, and messages of one millisecond may share a
 * time. A handler further down a chain sees that time too, or a later one that its partition has seen. Delays count
 * from that time, and {@code nanoTime()} measures nothing within a handler. Handlers that only send to each other see
 * the time move in steps of 10 ms or more.
 *
 * <h2>What a replay keeps</h2>
 *
 * <p>Each instance gets what came from outside in the same order as in the run. The replay also keeps cause and effect:
 * if a message was sent after an answer, or while nothing was left to do, it is replayed only when all earlier ones are
 * handled. Suppose that Bob's handler sends 30 points to Ann, and that Ann is asked to pay them once Bob has answered.
 * In the replay she has the points too, and pays again.
 *
 * <p>Messages that are unread in the snapshot come first. The start waits for them even if the journal is empty, or if
 * it switches to commits. Instances born from outside keep their ids; their {@code @Spawn} handlers run again, and
 * refuse again if they decide alike. Answers to replayed questions are dropped. The system starts when the replay has
 * ended: messages that are sent earlier wait for that, and {@code snapshot()} is refused.
 *
 * <h2>What a replay may change</h2>
 *
 * <p>A replay <b>may decide otherwise than the run did, although the answers of that run have left the system</b>. For
 * a decision that must survive a crash, use commits, or let it depend on journaled messages only.
 *
 * <ul>
 * <li>Values that kay does not give are read again: {@code Instant.now()}, random numbers, {@code UUID.randomUUID()},
 *     beans, and the results of offloaded work. Use {@code world.now()} and {@code world.newUuid()}.
 * <li>Work outside the system is repeated, such as a mail or a payment. Give each message a unique number, so that such
 *     work can recognise a duplicate.
 * <li>An instance that a handler spawned gets another id. Messages and outside timers to the old id reach no instance,
 *     as that id is never given to another. Address such instances by key.
 * <li>Races may end otherwise, as what handlers send has no recorded place among other messages and ticks. If two carts
 *     reach for the last pear at the same moment, the other one may get it. A handler in a race may see another time,
 *     and may run although it was skipped. A {@code cancel} or {@code resume} from outside races with what waits in the
 *     inbox. If that matters, send the second message after the answer to the first, or let one instance decide that
 *     knows both.
 * <li>A reply that was awaited at the snapshot does not come, although it came in the run. An {@link Answer} handle in
 *     a message survives.
 * <li>A result of {@code collect} or {@code find} need not stay true, and what their handlers changed is lost.
 * <li>A timer without a name resumes from the last record or snapshot. So it waits again for the quiet time between
 *     that and the crash.
 * <li>Every firing since the snapshot is repeated, such as each step of a simulation. Frequent snapshots keep a replay
 *     short.
 * <li>If handlers still have something to do after 5 s, as when they send to each other without end, the log says so
 *     and the replay continues. It also continues if offloaded work takes 5 s longer than in the run.
 * <li>A domain of a cluster replays alone, and other domains answer its handlers' questions when the replay has ended.
 *     Its handlers send their messages to other domains again, and these take them as new.
 * </ul>
 *
 * <p>Panics may differ too:
 *
 * <ul>
 * <li>What a handler sent before it threw is not sent again if its panic was resolved. A panic that was still open has
 *     no record, so its handler runs again.
 * <li>A handler that throws only in the replay causes a new panic. It does not take the resolution of a later call,
 *     even of an equal one, and later messages wait until you resolve it. An alarm that the run skipped may then fire
 *     after all.
 * <li>A resolved panic comes back if the replay cannot recognise its call. That happens after a race, or if its message
 *     differs, as by a random value or a new id. Resolve it, and take a snapshot.
 * <li>Equal calls that follow from the same millisecond can change places, if handlers sent them or race with them, or
 *     if they are births with one key. The replay may then skip the earlier one and handle the later one.
 * <li>A replay does not pause the other partitions at the same point as the run, so their times may differ. An alarm
 *     that threw repeatedly may fire earlier.
 * <li>A new build or another panic scope may decide otherwise. If a build cannot recognise a skipped call, or cannot
 *     hold the fields that it left, the start is refused. Start the old build and stop it, and then upgrade.
 * </ul>
 *
 * <h2>Files</h2>
 *
 * <p>The files {@code journal-1}, {@code journal-2} and so on lie beside the snapshots. Each snapshot begins a new
 * file, and deletes the older ones when it is complete. Take snapshots regularly: they keep the journal short, and a
 * birth from outside can use the slot of a dead instance only when a snapshot contains that death.
 *
 * <p>Each file has its full size from the beginning, so a full disk is noticed before a message is accepted.
 * {@code send} then throws a {@link JournalException}, the message is not sent, and the system keeps running. The
 * journal creates up to two files in advance, and reserves one for the next snapshot. It also keeps about the size of
 * the state, plus one file, free for that snapshot. So on a full disk, messages are refused first, the snapshot then
 * frees space, and a restart works.
 *
 * <p>The system checks for removed, replaced and truncated files at each fsync and once a second. If it finds one, it
 * refuses messages from outside until a snapshot is complete. While the journal is full or broken, timers and alarms
 * wait, and {@code resume} fails with a {@link JournalException}.
 *
 * <p>Each record has a checksum over its content and position, and marks say up to where everything was on disk. So a
 * start can tell a record that a crash has torn, which it drops with a warning, from later damage, which it refuses
 * with file and position. No mark follows the very last messages of a crashed process, so damage there looks like a
 * torn end.
 *
 * <p>A file ends with the number of the next. So if the newest files are missing, the start is refused with the name of
 * the first missing one. If all are missing, the log warns and the system starts from the snapshot.
 *
 * <p>Journals of the formats 1 and 2 contain only messages. In their replay, handlers see the time of the restart, and
 * timers fire after the messages.
 *
 * @param sync when a message counts as durable
 * @param interval time between flushes with {@link JournalSync#INTERVAL}
 * @param fileBytes size of a file, {@value #MIN_FILE_BYTES} to {@value #MAX_FILE_BYTES}; a message too large for it
 *     gets a larger file
 */
public record JournalSettings(JournalSync sync, Duration interval, int fileBytes) {

    /** Minimum file size, in bytes. */
    public static final int MIN_FILE_BYTES = 64 << 10;
    /** Maximum file size, in bytes. */
    public static final int MAX_FILE_BYTES = 1 << 30;

    private static final Duration DEFAULT_INTERVAL = Duration.ofMillis(100);
    private static final int DEFAULT_FILE_BYTES = 16 << 20;

    /** Checks the ranges. */
    public JournalSettings {
        Durations.requirePositive("The interval of the journal", interval);
        if (fileBytes < MIN_FILE_BYTES || fileBytes > MAX_FILE_BYTES) {
            throw new IllegalArgumentException("The size of journal files is " + fileBytes + " bytes; use "
                    + MIN_FILE_BYTES + " to " + MAX_FILE_BYTES);
        }
    }

    /**
     * Files of 16 MiB, flushed as {@code sync} says; the interval, where it applies, is 100 ms.
     *
     * @param sync when messages must be on disk
     * @return the settings
     */
    public static JournalSettings of(JournalSync sync) {
        return new JournalSettings(sync, DEFAULT_INTERVAL, DEFAULT_FILE_BYTES);
    }

    /**
     * Changes the interval.
     *
     * @param value as {@link #interval()}
     * @return a copy with this value
     */
    public JournalSettings interval(Duration value) {
        return new JournalSettings(sync, value, fileBytes);
    }

    /**
     * Changes the size of files.
     *
     * @param value as {@link #fileBytes()}
     * @return a copy with this value
     */
    public JournalSettings fileBytes(int value) {
        return new JournalSettings(sync, interval, value);
    }
}
