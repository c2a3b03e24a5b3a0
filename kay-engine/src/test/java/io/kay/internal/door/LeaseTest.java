package io.kay.internal.door;

import static io.kay.internal.door.Lease.State.DUE_FOR_RENEWAL;
import static io.kay.internal.door.Lease.State.OVER;
import static io.kay.internal.door.Lease.State.VALID;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.internal.door.Lease.Moment;

class LeaseTest implements Lease.Clocks {

    private static final long MILLISECOND = 1_000_000;

    /** It overflows during each test. */
    private long nanos = Long.MAX_VALUE - MILLISECOND;
    private long millis = 1_000_000;

    @Override
    public Moment now() {
        return new Moment(nanos, millis);
    }

    @Override
    public void sleep(long most) {
        nanos += Math.min(most, 100 * MILLISECOND);
    }

    private void pass(long byMonotonicClock, long byWallClock) {
        nanos += byMonotonicClock * MILLISECOND;
        millis += byWallClock;
    }

    private Lease granted() {
        Lease lease = new Lease(this, true, false);
        assertThat(lease.check()).isEqualTo(OVER);
        lease.grant(now());
        return lease;
    }

    @ParameterizedTest
    @CsvSource({"0, 0, VALID", "249, 249, VALID", "250, 250, DUE_FOR_RENEWAL", "499, 499, DUE_FOR_RENEWAL",
            "500, 0, OVER", "0, 500, OVER", "1, -1, OVER"})
    void bothClocksMustSayThatItIsValid(long byMonotonicClock, long byWallClock, Lease.State expected) {
        Lease lease = granted();

        pass(byMonotonicClock, byWallClock);

        assertThat(lease.check()).isEqualTo(expected);
    }

    @Test
    void oneReaderRenewsEachLease() {
        Lease lease = granted();
        for (int i = 0; i < 2; i++) {
            pass(300, 300);
            assertThat(lease.check()).isEqualTo(DUE_FOR_RENEWAL);
            assertThat(lease.check()).isEqualTo(VALID);
            lease.grant(now());
        }
    }

    @Test
    void aRevokedLeaseCanBeGrantedAgainButNotAnEndedOne() {
        Lease lease = granted();
        lease.revoke();
        assertThat(lease.check()).isEqualTo(OVER);
        lease.grant(now());
        assertThat(lease.check()).isEqualTo(VALID);

        assertThat(lease.end()).isTrue();
        lease.grant(now());
        assertThat(lease.check()).isEqualTo(OVER);
    }

    @Test
    void theLeaseOfAnOwnerWhoseClocksAreAFifthSlowerIsOverWhenItsSuccessorBegins() {
        Lease ofOwner = granted();
        LeaseTest successor = new LeaseTest();
        long claimed = successor.nanos;

        new Lease(successor, true, true).awaitPredecessors();
        long byOwner = (successor.nanos - claimed) / MILLISECOND * 4 / 5;
        pass(byOwner, byOwner);

        assertThat(ofOwner.check()).isEqualTo(OVER);
    }

    @Test
    void aSuccessorWaitsAlsoWithoutALeaseOfItsOwnAndReleasesOnlyAfterwards() {
        Lease lease = new Lease(this, false, true);
        long claimed = nanos;
        lease.grant(now());
        assertThat(lease.check()).isEqualTo(OVER);
        pass(629, 5_000);
        assertThat(lease.end()).isFalse();

        lease.awaitPredecessors();

        assertThat(nanos - claimed).isEqualTo(630 * MILLISECOND);
        assertThat(lease.end()).isTrue();
    }
}
