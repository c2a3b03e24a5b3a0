package io.kay.internal.door;

import io.kay.internal.lifecycle.LifeCycle.Phase;

/**
 * How a producer passes the door.
 *
 * @param waits whether it waits for room, and until what it sent is durable
 * @param changes whether its inputs are changes that a commit must contain
 * @param held whether what it sends waits until a journal is replayed
 * @param until the phase from which it is refused
 * @param answered whether an answer acknowledges its input, so that it need not wait for a commit
 */
public record Policy(boolean waits, boolean changes, boolean held, Phase until, boolean answered) {

    /** Messages and births of external threads. */
    public static final Policy USER = new Policy(true, true, true, Phase.STOPPING);
    /** Their questions to one instance. */
    public static final Policy ASK = new Policy(true, true, true, Phase.STOPPING, true);
    /** Their questions that need no commit, such as those to many instances. */
    public static final Policy QUERY = new Policy(true, false, true, Phase.STOPPING);
    /** Looking for a key or a free id. */
    public static final Policy LOOKUP = new Policy(false, false, true, Phase.STOPPED);
    /** Messages of guests, and about them. */
    public static final Policy GUEST = new Policy(false, true, true, Phase.STOPPING);
    /** Messages that follow from the state of the system, such as those of timers. */
    public static final Policy ENGINE = new Policy(false, false, true, Phase.STOPPING);
    /** The messages of the journal. */
    public static final Policy REPLAY = new Policy(false, false, false, Phase.STOPPING);
    /** What a partition or another domain waits for, also while the system handles what is left. */
    public static final Policy RESULT = new Policy(false, false, false, Phase.STOPPED);

    public Policy(boolean waits, boolean changes, boolean held, Phase until) {
        this(waits, changes, held, until, false);
    }

    /** Whether it waits for room, and gets a result. */
    boolean asks() {
        return waits && (answered || !changes);
    }
}
