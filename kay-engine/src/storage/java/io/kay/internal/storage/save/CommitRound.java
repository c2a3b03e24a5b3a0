package io.kay.internal.storage.save;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Commits the domains of a pod together: it cuts each one for which something waits, writes all these commits at once,
 * and publishes each. One thread at a time makes the steps; any thread may add a domain.
 *
 * <p>A round only makes steps of each {@link Committer} that are valid by themselves, and holds no lock between them.
 * So each domain keeps its own log and fence, and may be stopped, saved or deposed amid a round. A round waits for no
 * domain: what cannot be done at once is left to that domain's own thread.
 */
public final class CommitRound {

    /** How long all cuts of a round together wait for handlers. */
    private static final long PATIENCE_NANOS = 1_000_000;
    /** What a domain gets if those before it have used that up. */
    private static final long LEAST_PATIENCE_NANOS = 100_000;

    private final Consumer<Runnable> together;
    private final List<Committer> members = new CopyOnWriteArrayList<>();

    private final List<Committer> uncut = new ArrayList<>();
    private final List<Committer> cut = new ArrayList<>();
    private long begin;
    private boolean written;

    /** @param together as {@link io.kay.remote.DomainStore#together} */
    public CommitRound(Consumer<Runnable> together) {
        this.together = together;
    }

    /** A domain takes part until its commits end. It must have been {@linkplain Committer#joinRounds told}. */
    public void add(Committer member) {
        members.add(member);
    }

    /** Nanoseconds until {@link #step} has something to do, or {@link Committer#NEVER}. A request may shorten it. */
    public long delay() {
        if (isUnderWay()) {
            return 0;
        }
        members.removeIf(Committer::hasEnded);
        long delay = Committer.NEVER;
        for (Committer member : members) {
            if (delay > 0) {
                delay = Math.min(delay, member.roundDelay());
            }
        }
        return delay;
    }

    private boolean isUnderWay() {
        return !uncut.isEmpty() || !cut.isEmpty();
    }

    /** Whether the commits of the round are written, or have failed to be. */
    boolean isWritten() {
        return written;
    }

    /**
     * Cuts one domain, or writes, or publishes one domain. A step that throws is not repeated.
     *
     * @return whether the round has further steps
     */
    public boolean step() {
        if (!isUnderWay()) {
            if (!uncut.addAll(members)) {
                return false;
            }
            written = false;
            begin = System.nanoTime();
        }
        if (!uncut.isEmpty()) {
            Committer member = uncut.removeFirst();
            cut.add(member); // first, so that a full heap cannot leave a commit behind
            if (!member.cutInRound(Math.max(LEAST_PATIENCE_NANOS, PATIENCE_NANOS - (System.nanoTime() - begin)))) {
                cut.removeLast();
            }
        } else if (!written) {
            written = true;
            together.accept(() -> cut.forEach(Committer::appendInRound));
        } else {
            cut.removeFirst().publishInRound();
        }
        return isUnderWay();
    }
}
