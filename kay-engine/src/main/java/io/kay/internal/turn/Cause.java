package io.kay.internal.turn;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.Counters;
import io.kay.internal.timer.PartitionTime;
import io.kay.message.Moment;

/**
 * The journal's record from which the running handler follows, named by its {@link Moment}. What the handler sends
 * carries it on. So the time reaches partitions that get nothing from outside, and a replay finds a handler call again.
 * Owner only.
 */
public final class Cause {

    /**
     * Each change publishes the open blocks. If old causes were always kept apart, handlers that send to each other
     * without end would be left with one message in each block. Beyond this many in a turn, they join the newest.
     */
    private static final int MOST_RETURNS = 16;
    private static final int REMEMBERED = 32;

    private final PartitionTime time;
    private final Counters counters;
    /** A ring with the uptimes of the last causes. */
    private final long[] recent = new long[REMEMBERED];
    private int next;
    /** The highest uptime that has left the ring. */
    private long forgotten;
    private @Nullable Moment current;
    private Moment newest = new Moment(0, 0);
    private boolean restored;
    private int returns;
    /** The calls that had ended when the current cause came; -1 if it may have been here before. */
    private long callsBefore = -1;

    Cause(PartitionTime time, Counters counters) {
        this.time = time;
        this.counters = counters;
    }

    /** Sets the time for work that a snapshot contains without its cause. Before the first turn. */
    public void restore(Moment saved) {
        current = saved;
        newest = saved;
        restored = true;
        time.advance(saved.now(), saved.uptime());
    }

    void beginTurn(Runner runner) {
        if (current != null) {
            returns = 0;
            runner.outbox().moment(current);
        }
    }

    /** The next handlers follow from a record. They see its time, unless the partition has seen a later one. */
    public void enter(Moment moment, Runner runner) {
        restored = false;
        if (current == null || moment.equals(current)) {
            return;
        }
        time.advance(moment.now(), moment.uptime());
        if (moment.isAfter(newest)) {
            newest = moment;
        }
        follow(moment.equals(newest) || returns++ < MOST_RETURNS ? moment : newest, runner);
    }

    private void follow(Moment entered, Runner runner) {
        current = entered;
        callsBefore = remember(entered.uptime()) ? calls() : -1;
        runner.outbox().moment(entered);
    }

    /** Returns whether the cause is known to be new. */
    private boolean remember(long uptime) {
        for (long seen : recent) {
            if (seen == uptime) {
                return false;
            }
        }
        forgotten = Math.max(forgotten, recent[next]);
        recent[next] = uptime;
        next = (next + 1) % REMEMBERED;
        return uptime > forgotten;
    }

    private long calls() {
        return counters.handled + counters.panics;
    }

    /** Ends the following of causes after the replay. */
    public void end() {
        current = null;
    }

    public Moment moment() {
        return current == null ? newest : current;
    }

    /** Whether the running handler does work that a snapshot contained without its cause. */
    public boolean isRestored() {
        return restored;
    }

    /** The calls with the current cause that were counted here; -1 if that is not known. */
    public long callsSoFar() {
        return callsBefore < 0 ? -1 : calls() - callsBefore;
    }
}
