package io.kay.internal.turn;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.kay.internal.door.OutputGate;
import io.kay.internal.door.RemoteAnswers;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.RecentRows;
import io.kay.internal.route.Outbox;

/**
 * The last commit that contains a change of one partition. Its answers wait for that commit, so reads of committed
 * state leave at once. A watermark that is too high costs a cut, but no write; one that is too low lets a crash contradict
 * an answer. Owner only, or at a cut.
 *
 * <p>The answer of one instance needs less: the last change of its own row, and the last commit with anything but changes
 * of rows, such as a message that was sent or handled.
 */
public final class CommitWatermark {

    private final OutputGate gate;
    private final InstanceStore store;
    /** Set before the first turn. */
    private Tracker tracker = new Tracker();
    private long commit = OutputGate.NO_COMMIT;
    /** The last commit in which the partition has done more than change rows for questions. */
    private long beyondRows = OutputGate.NO_COMMIT;
    private @Nullable RecentRows recent;
    private boolean raised;
    private boolean unreadInCommit;
    private boolean passInCommit;
    /** That of the turn under way, null between turns; and its {@link Outbox#uses} when the watermark was last updated. */
    private @Nullable Outbox outbox;
    private int uses;
    /** Its {@link Outbox#taken} when the turn began. */
    private int taken;

    CommitWatermark(OutputGate gate, InstanceStore store) {
        this.gate = gate;
        this.store = store;
    }

    /** Follows the turns from here on. Until then the watermark stays at {@link OutputGate#NO_COMMIT}. */
    public void track() {
        tracker = new Tracking();
        recent = store.trackRows(gate::open);
    }

    /** The turn does more than read. Changed bytes of instances and sent messages are noticed without this. */
    public void raise() {
        raised = true;
    }

    /** The turn does something on which the answers of other partitions depend too. */
    public void raiseAll() {
        tracker.raiseAll();
    }

    /**
     * At a cut: whether the commit contains unread messages of the partition. A restore would handle them again, and a
     * refused withdrawal might then succeed. So even a turn that only reads needs the next commit.
     */
    public void unreadInCommit(boolean any) {
        unreadInCommit = any;
    }

    /** What the answers of the last turn need. */
    public long commit() {
        return commit;
    }

    /** A commit that has all changes of one row. */
    public long commitOf(int row) {
        return recent == null ? OutputGate.NO_COMMIT : recent.commitOf(row);
    }

    void beginTurn(Runner runner) {
        tracker.beginTurn(runner);
    }

    public void endTurn(Runner runner) {
        tracker.endTurn(runner);
    }

    /** A cut may fall within a turn, and makes the store forget what that has changed. */
    public void cut(boolean passUnderWay) {
        if (outbox != null) {
            boolean effects = takeEffects(outbox);
            if (effects || store.hasChanged()) {
                advance(gate.open(), effects);
            }
        }
        passInCommit = passUnderWay;
    }

    private boolean takeEffects(Outbox ofTurn) {
        boolean effects = raised || unreadInCommit || passInCommit || ofTurn.uses() != uses;
        raised = false;
        uses = ofTurn.uses();
        return effects;
    }

    private void advance(long open, boolean effects) {
        commit = open;
        if (effects) {
            beyondRows = open;
        }
    }

    /** Ignores the turns, as no commit will take their changes. */
    private static class Tracker {

        void raiseAll() {}

        void beginTurn(Runner runner) {}

        void endTurn(Runner runner) {}
    }

    private final class Tracking extends Tracker {

        @Override
        void raiseAll() {
            gate.changeShared();
        }

        @Override
        void beginTurn(Runner runner) {
            outbox = runner.outbox();
            uses = outbox.uses();
            taken = outbox.taken();
            runner.completions().need(-1, -1);
            // A turn in which the engine failed leaves its answers and messages to the worker's next one.
            raised |= !runner.completions().isEmpty() || outbox.touchedCount() > 0;
        }

        @Override
        void endTurn(Runner runner) {
            Outbox written = runner.outbox();
            boolean onlyAnswers = written.uses() != uses && gate.usesLease() && written.taken() == taken
                    && RemoteAnswers.fill(written);
            if (onlyAnswers) {
                uses = written.uses();
            }
            boolean effects = takeEffects(written);
            if (effects || store.hasChanged()) {
                advance(gate.change(), effects);
            }
            if (onlyAnswers && gate.passes(gate.neededForRead(commit, Duration.ZERO))) {
                RemoteAnswers.clear(written);
            }
            outbox = null;
            runner.completions().need(commit, beyondRows);
        }
    }
}
