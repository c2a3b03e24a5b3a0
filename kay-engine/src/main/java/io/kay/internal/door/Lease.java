package io.kay.internal.door;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Invariants;

/**
 * Lets the owner of one claim answer reads without asking the store. Any thread.
 *
 * <p>By the rules below, a read that finds the lease valid has missed no change of a successor. That assumes one thing:
 * during a lease, one of the owner's two clocks is at most a fifth slower than the monotonic clock of its successor.
 * chrony slews a clock by up to a twelfth, and may slow one machine while it speeds up the other.
 * Writes never depend on it, as the store fences each of them.
 *
 * <p>It asserts what one process can know: a lease never begins in the future, the wait outlasts a lease by such a slow
 * clock, and the owner neither starts nor commits during its wait.
 *
 * <ol>
 * <li>Each statement that confirms a claim grants a lease of 500 ms, counted from before it was sent. So the lease
 *     began before any claim that the statement did not see.
 * <li>A read checks the lease after it has read, by the monotonic clock and by the wall clock. From half of the lease
 *     on, it also asks for a renewal.
 * <li>A successor runs no turn and makes no commit for 630 ms after its claim. It downloads and restores meanwhile.
 * <li>An owner that stops ends its lease, and records a release ({@code LeaseNote}). Its successor then does not wait.
 *     It records none before its own wait is over, or two quick claims would skip the first lease.
 * </ol>
 */
@SuppressWarnings("doclint:missing")
public final class Lease {

    /** It is no setting, as a successor must know it. */
    public static final Duration LENGTH = Duration.ofMillis(500);
    /** Outlasts a lease by a clock that is a fifth slower. */
    public static final Duration WAIT = Duration.ofMillis(630);

    private static final Duration RENEWAL_AGE = LENGTH.dividedBy(2);

    private final Clocks clocks;
    private final boolean used;
    private final boolean waits;
    /** When the lease of any former owner is over, by the monotonic clock. */
    private final long freeAt;

    // Volatile: written by the threads of statements and of a stop, read by workers without a lock.
    private volatile @Nullable Moment start;
    private volatile boolean renewing;
    private volatile boolean ended;

    /** The two clocks of a process. The monotonic one stands still while a machine is suspended, and the other can be set back. */
    public interface Clocks {

        Clocks SYSTEM = new Clocks() {

            @Override
            public Moment now() {
                return new Moment(System.nanoTime(), System.currentTimeMillis());
            }

            @Override
            public void sleep(long nanos) {
                boolean interrupted = Thread.interrupted(); // it would end the park at once
                LockSupport.parkNanos(nanos);
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        };

        Moment now();

        /** May return early. */
        void sleep(long nanos);
    }

    /** A time by the monotonic clock and by the wall clock. */
    public record Moment(long nanos, long millis) {

        /** Whether both clocks say that less than a time has passed between this moment and a later one. */
        public boolean isWithin(Duration time, Moment now) {
            return Duration.ofNanos(now.nanos - nanos).compareTo(time) < 0
                    && Duration.ofMillis(now.millis - millis).compareTo(time) < 0;
        }
    }

    /** What a read finds. */
    public enum State {
        VALID,
        /** It is valid, and the caller must have the claim confirmed again. Only one caller is told so. */
        DUE_FOR_RENEWAL,
        OVER
    }

    /**
     * Make it after the claim has committed.
     *
     * @param used whether this owner reads by it; if not, it only waits for its predecessor
     * @param waits whether a former owner may still have a lease
     */
    public Lease(Clocks clocks, boolean used, boolean waits) {
        this.clocks = clocks;
        this.used = used;
        this.waits = waits;
        long wait = waits ? WAIT.toNanos() : 0;
        assert !waits || Duration.ofNanos(wait - wait / 5).compareTo(LENGTH) >= 0
                : Invariants.broken("the wait outlasts a lease whose clock is a fifth slower");
        this.freeAt = clocks.now().nanos + wait;
    }

    public boolean isUsed() {
        return used;
    }

    /** Whether the next owner must wait unless this one records a release. */
    public boolean delaysSuccessor() {
        return used || waits;
    }

    /** Returns when no former owner can have a lease. Until then, this one must run no turn and make no commit. */
    public void awaitPredecessors() {
        for (long left = nanosToWait(); left > 0; left = nanosToWait()) {
            clocks.sleep(left);
        }
    }

    /** Call it before the first turn of this owner, and before each of its commits. */
    public void beforeChange() {
        assert nanosToWait() <= 0 : Invariants.broken("an owner changes nothing while a former one may have a lease");
    }

    private long nanosToWait() {
        return freeAt - clocks.now().nanos;
    }

    /**
     * The store has confirmed the claim.
     *
     * @param sent a moment before the statement was sent
     */
    public void grant(Moment sent) {
        assert clocks.now().nanos - sent.nanos >= 0 : Invariants.broken("a lease begins before it is granted");
        start = sent;
        renewing = false;
    }

    /** Ends the present lease. A later statement may grant another. */
    public void revoke() {
        start = null;
    }

    /** Call it after the state was read. */
    public State check() {
        Moment since = start;
        if (since == null || ended || !used) {
            return State.OVER;
        }
        Moment now = clocks.now();
        if (now.millis < since.millis || !since.isWithin(LENGTH, now)) {
            return State.OVER;
        }
        if (renewing || since.isWithin(RENEWAL_AGE, now)) {
            return State.VALID;
        }
        renewing = true; // a race costs one statement
        return State.DUE_FOR_RENEWAL;
    }

    /**
     * Ends it for good.
     *
     * @return whether the owner may record a release, so that its successor does not wait. It may not while the lease of
     *     its own predecessor can last, as the successor would then skip that one too
     */
    public boolean end() {
        ended = true;
        return nanosToWait() <= 0;
    }
}
