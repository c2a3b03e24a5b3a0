package io.kay.internal.transaction;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.transaction.Precedence.Of;
import io.kay.internal.turn.TurnState;

/**
 * Keeps the calls to one partition behind the messages that were sent before them. A call does not come through the inbox.
 * So it first waits until the inbox is read up to the blocks of its {@link Precedence}, and then until those of the
 * messages have ended that wait at the lock of its instance.
 *
 * <p>Such a message may begin a younger transaction, or wait for one. The call then waits for a younger one, which the locks
 * alone never allow. If a younger transaction waits for its own too, that may be a deadlock, and its transaction begins again as the
 * youngest. Owner only.
 */
public final class CallOrder {

    private final Site site;
    private final TurnState turn;
    private final Locks locks;
    private final BooleanSupplier isInBroadcast;
    private final List<Follower> behindInbox = new ArrayList<>();
    /** How many of these follow only messages that do not call. */
    private int ofSentRoots;

    public CallOrder(Site site, Locks locks, BooleanSupplier isInBroadcast) {
        this.site = site;
        this.turn = site.turn;
        this.locks = locks;
        this.isInBroadcast = isInBroadcast;
    }

    /**
     * Has a call wait for the earlier messages to its instance.
     *
     * @param name gives the name of that instance's lock
     * @param then runs afterwards, as a step of its own
     * @return null if there are none
     */
    @Nullable
    Follower follow(Note.Call call, Branch branch, LongSupplier name, Runnable then) {
        Precedence precedence = call.source().precedence();
        if (precedence.messages() == Of.NONE) {
            return null;
        }
        site.routing.registry().pending().publishOpen(turn.mailbox().lane());
        Lock lock = locks.isEmpty() ? null : locks.find(name.getAsLong());
        boolean unread = isUnread(precedence);
        if (lock != null ? lock.holders.contains(call.attempt()) : !unread) {
            return null;
        }
        boolean holdsLocks = !call.source().lambda() || call.progress().sites().size() > 1 || !branch.locks.isEmpty();
        Follower follower = new Follower(call.attempt(), precedence, holdsLocks, name, then);
        if (unread) {
            behindInbox.add(follower);
            ofSentRoots += precedence.messages().areOfAsked() ? 0 : 1;
        }
        return unread || follower.queues() ? follower : null;
    }

    /** A broadcast that is suspended waits for its own transactions to end, so theirs cannot wait for it. */
    private boolean isUnread(Precedence precedence) {
        if (turn.isPaused()) {
            return false; // the call fails
        }
        return isInBroadcast.getAsBoolean() ? precedence.messages().areOfAsked()
                : turn.user().beginsBefore(precedence.sentBefore())
                        || turn.essential().beginsBefore(precedence.sentBefore());
    }

    /** The turn has read what it could. */
    public void review() {
        if (!behindInbox.isEmpty()) {
            behindInbox.removeIf(Follower::leavesInbox);
        }
    }

    public boolean awaitsInbox() {
        return !behindInbox.isEmpty();
    }

    /** Such a call waits only for the blocks that are as old as its own. A thread's call may be behind a whole flood. */
    public boolean awaitsFewMessages() {
        return ofSentRoots > 0;
    }

    /** One call that waits. */
    final class Follower implements Lock.Follower {

        private final Attempt attempt;
        private final Precedence precedence;
        private final boolean holdsLocks;
        private final LongSupplier name;
        private final Runnable then;
        /** The last job that it follows; null while it waits for the inbox. */
        private Roots.@Nullable Queued last;
        private boolean toldTooOld;
        private boolean cancelled;

        private Follower(Attempt attempt, Precedence precedence, boolean holdsLocks, LongSupplier name, Runnable then) {
            this.attempt = attempt;
            this.precedence = precedence;
            this.holdsLocks = holdsLocks;
            this.name = name;
            this.then = then;
        }

        /** Its transaction has ended. */
        void cancel() {
            cancelled = true;
        }

        private boolean leavesInbox() {
            if (!cancelled && isUnread(precedence)) {
                return false;
            }
            ofSentRoots -= precedence.messages().areOfAsked() ? 0 : 1;
            if (!cancelled && !queues()) {
                site.ready.add(then);
            }
            return true;
        }

        /** Returns whether it waits at the lock. */
        private boolean queues() {
            Lock lock = locks.find(name.getAsLong());
            if (lock == null || lock.firstJob() == null
                    || !(precedence.messages().areOfAsked() || lock.notCalling > 0)) {
                return false;
            }
            for (Iterator<Lock.Waiter> jobs = lock.jobs().descendingIterator(); last == null && jobs.hasNext();) {
                Roots.Queued job = (Roots.Queued) jobs.next();
                if (job.job.sentAfter() <= precedence.sentBefore()
                        && precedence.messages().include(job.mayCall, job.job.isAsked())) {
                    last = job;
                }
            }
            boolean waits = last != null && waits();
            if (waits) {
                lock.followers = RareLists.with(lock.followers, this);
                locks.wake(lock);
            }
            return waits;
        }

        @Override
        public boolean leavesLock() {
            if (!cancelled && waits()) {
                return false;
            }
            if (!cancelled) {
                site.ready.add(then);
            }
            return true;
        }

        /** Through the jobs ahead of it, it waits for the holders of the lock. */
        private boolean waits() {
            Roots.Queued awaited = Objects.requireNonNull(last);
            if (awaited.hasEnded() || turn.isPaused()) {
                return false;
            }
            Lock lock = awaited.lock;
            ((Roots.Queued) Objects.requireNonNull(lock.firstJob())).unthrottle();
            for (int i = 0; holdsLocks && i < lock.holders.size(); i++) {
                Attempt holder = lock.holders.get(i);
                if (holder.age() <= attempt.age()) {
                    locks.tell(lock, holder, attempt.age());
                } else if (precedence.messages() == Of.UNTIL_YOUNGER) {
                    return false;
                } else if (!toldTooOld) {
                    toldTooOld = true;
                    site.send(attempt.root(), new Note.Restart(attempt, site.address, Setback.TOO_OLD));
                }
            }
            return true;
        }
    }
}
