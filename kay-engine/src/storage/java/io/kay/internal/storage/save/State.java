package io.kay.internal.storage.save;

/**
 * What a {@link Committer} is doing.
 *
 * <pre>
 *            first snapshot               cut            write           flush
 * Unopened ------------------&gt; Appending -----&gt; Gathered -------&gt; Written -------&gt; Appending
 *
 * Gathered         no change, in a round          Confirming, until the store has confirmed the claim
 * Appending        a handler does not return      Stalled, until a cut succeeds
 * any              a commit is not in the log     AwaitingSnapshot, until a snapshot is complete
 * any              the last snapshot has it all   Closed
 * any              stopped, or deposed            Ended
 * </pre>
 */
sealed interface State {

    /** This run has no log yet. Its first commit is a snapshot. */
    record Unopened() implements State {}

    /** The log has all that was cut, and takes the next commit. */
    record Appending() implements State {}

    /** The changes of a cut are in memory, and are written next. */
    record Gathered() implements State {}

    /** The changes are in the log, which is flushed next. */
    record Written() implements State {}

    /** The cut has found no change, and the store was asked whether this system still owns the domain. */
    record Confirming() implements State {}

    /** The workers could not be stopped. No change is lost, so the next cut continues the same log. */
    record Stalled(Throwable cause) implements State {}

    /** The changes of a cut are in no log, as they were too large or a write failed. Only a snapshot can store them. */
    record AwaitingSnapshot() implements State {}

    /** The log has ended with the cut of the last snapshot. */
    record Closed() implements State {}

    /** No further commit will become durable. */
    record Ended() implements State {}

    /** Whether the log is open, so that a commit needs no snapshot. */
    default boolean hasLog() {
        return switch (this) {
            case Appending _,Gathered _,Written _,Confirming _,Stalled _ -> true;
            case Unopened _,AwaitingSnapshot _,Closed _,Ended _ -> false;
        };
    }

    /** Whether a commit is between its cut and its flush. */
    default boolean isStoring() {
        return this instanceof Gathered || this instanceof Written || this instanceof Confirming;
    }
}
