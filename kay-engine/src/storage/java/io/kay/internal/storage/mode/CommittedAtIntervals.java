package io.kay.internal.storage.mode;

import java.time.Duration;

import io.kay.internal.door.OutputGate;
import io.kay.internal.door.Receipt;
import io.kay.internal.route.Scheduler;

/**
 * Acknowledges callers before their commit, which begins within an interval. A crash returns to the last commit: a state
 * that really existed, but lacks what was acknowledged after it.
 *
 * <ul>
 * <li><b>A send returns</b> at once, when its message is in an inbox. One to another domain returns as with
 *     {@link Committed}.
 * <li><b>An answer leaves</b> at once, so a crash may contradict it.
 * <li><b>Both wait for their commit</b>, as with {@link Committed}, while the {@link LossWindow} is closed: before the
 *     first commit of a run, while the system starts or stops, and when commits fail or are more than two intervals
 *     behind. So a crash loses the acknowledgements of at most two intervals, and a normal stop none.
 * <li><b>Frames and their confirmations, messages to pages and offloaded work</b> always wait for their commit. No other
 *     domain, page or system keeps an effect whose cause a crash undoes.
 * </ul>
 */
public final class CommittedAtIntervals extends Committed {

    private final LossWindow window;

    /**
     * The durability of one system.
     *
     * @param peerTimeout how long a sender waits until another domain confirms its message
     */
    public CommittedAtIntervals(OutputGate gate, HeldFrames frames, Peers peers, Scheduler workers,
            Duration peerTimeout, LossWindow window) {
        super(gate, frames, peers, workers, peerTimeout);
        this.window = window;
    }

    @Override
    public String crashCost() {
        Duration interval = window.interval();
        return "a crash loses what was acknowledged or answered in about the last " + Intervals.shown(interval)
                + ", at most " + Intervals.shown(interval.multipliedBy(2))
                + ", and returns to a consistent state, as kay.commits.sync is interval";
    }

    @Override
    public void await(Receipt receipt) {
        if (!receipt.peers().isEmpty() || !window.admits(receipt.commit())) {
            super.await(receipt);
        }
    }

    @Override
    public long commitForAnswer(long cause) {
        long commit = super.commitForAnswer(cause);
        if (window.admits(commit)) {
            return OutputGate.NO_COMMIT;
        }
        window.reopenBy(commit);
        return commit;
    }

    @Override
    public boolean maySpinForAnswer() {
        return true;
    }
}
