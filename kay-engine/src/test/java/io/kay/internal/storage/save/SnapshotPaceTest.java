package io.kay.internal.storage.save;

import static io.kay.internal.storage.save.SnapshotPace.LEAD;
import static io.kay.internal.storage.save.SnapshotPace.REST_FACTOR;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.internal.storage.save.SnapshotPace.Urgency;
import io.kay.internal.storage.save.SnapshotProgress.Phase;

/** On a clock that moves only by work and by rests. */
class SnapshotPaceTest {

    private static final long WORK = 20_000_000;
    private static final int BYTES = 1 << 20;

    private long now;
    private long calls;
    private long logged;
    private long slowCommits;
    private boolean busy = true;
    private Urgency urgency = Urgency.NONE;
    private Runnable duringRest = () -> {};
    private final Pacer pacer = new Pacer(() -> now, nanos -> {
        now += nanos;
        duringRest.run();
    });
    private SnapshotPace pace;

    @BeforeEach
    void begin() {
        pacer.add(new Pacer.Load(() -> 0, () -> 0, () -> 0));
        pacer.add(new Pacer.Load(() -> busy ? ++calls : calls, () -> logged, () -> slowCommits));
        pace = new SnapshotPace(pacer, () -> urgency);
        pace.awaitOthers();
    }

    private long restAfter(long work) {
        now += work;
        long begin = now;
        pace.step(BYTES);
        return now - begin;
    }

    @Test
    void aRestFollowsTheStepBeforeItUpToALimit() {
        assertThat(restAfter(WORK)).isEqualTo(REST_FACTOR * WORK);
        assertThat(restAfter(3 * WORK)).isEqualTo(REST_FACTOR * 3 * WORK);
        assertThat(restAfter(400 * WORK)).isEqualTo(SnapshotPace.LONGEST_REST_NANOS);
        assertThat(pace.isHurried()).isFalse();
    }

    @Test
    void itRestsLongerForAWhileAfterASlowCommit() {
        slowCommits++;
        assertThat(restAfter(WORK)).isEqualTo(SnapshotPace.YIELDING_REST_FACTOR * WORK);
        assertThat(restAfter(WORK)).isEqualTo(SnapshotPace.YIELDING_REST_FACTOR * WORK);

        restAfter(SnapshotPace.YIELD_FOR_NANOS);
        assertThat(restAfter(WORK)).isEqualTo(REST_FACTOR * WORK);
    }

    @Test
    void itHurriesWhileNoDomainOfTheProcessRunsAHandler() {
        assertThat(restAfter(WORK)).isPositive();
        busy = false;
        assertThat(restAfter(WORK)).as("a gap between two calls").isPositive();

        assertThat(restAfter(SnapshotPace.IDLE_AFTER_NANOS)).isZero();
        assertThat(pace.isHurried()).isTrue();

        busy = true;
        assertThat(restAfter(WORK)).isPositive();
    }

    @Test
    void aRestEndsWhenSomebodyWaitsAndRestsReturnAfterwards() {
        duringRest = () -> urgency = Urgency.URGENT;
        assertThat(restAfter(WORK)).isLessThan(WORK);
        assertThat(pace.isHurried()).isTrue();

        duringRest = () -> {};
        urgency = Urgency.NONE;
        assertThat(restAfter(WORK)).isEqualTo(REST_FACTOR * WORK);
    }

    @Test
    void itKeepsAheadOfTheLogAndOfTheWritesInSmallSteps() {
        logged += 2 * BYTES / LEAD;
        assertThat(restAfter(WORK) + restAfter(WORK)).isZero();
        assertThat(restAfter(WORK)).isPositive();

        urgency = Urgency.BEHIND;
        assertThat(restAfter(WORK)).isZero();
        assertThat(pace.isHurried()).isFalse();
    }

    @Test
    void anotherSnapshotWaitsUntilThisOneHasEnded() {
        SnapshotPace other = new SnapshotPace(pacer, () -> Urgency.NONE);
        long end = now + 3 * Pacer.HANGS_AFTER_NANOS;
        duringRest = () -> {
            assertThat(other.progress().phase()).isEqualTo(Phase.WAITING);
            assertThat(pacer.isFirst(pace)).isTrue();
            if (now >= end) {
                pace.close();
            }
        };

        other.awaitOthers();

        assertThat(now).isEqualTo(end);
    }

    @Test
    void anUrgentSnapshotDoesNotWait() {
        new SnapshotPace(pacer, () -> Urgency.URGENT).awaitOthers();

        assertThat(now).isZero();
        assertThat(pacer.isFirst(pace)).isTrue();
    }

    @Test
    void aSnapshotThatHangsLetsTheNextOnePassAndThenWaitsForIt() {
        SnapshotPace other = new SnapshotPace(pacer, () -> Urgency.NONE);

        other.awaitOthers();

        assertThat(now).isBetween(Pacer.HANGS_AFTER_NANOS, Pacer.HANGS_AFTER_NANOS + WORK);
        assertThat(pacer.isFirst(pace)).isFalse();
        other.close();
        assertThat(pacer.isFirst(pace)).isTrue();
    }

    @Test
    void eachPhaseCountsItsOwnBytes() {
        pace.begin(Phase.WRITING);
        pace.expect(4 * BYTES);
        restAfter(WORK);
        assertThat(pace.progress()).isEqualTo(new SnapshotProgress(Phase.WRITING, BYTES, 4 * BYTES, false));

        pace.begin(Phase.REMOVING);
        restAfter(WORK);
        assertThat(pace.progress()).isEqualTo(new SnapshotProgress(Phase.REMOVING, BYTES, BYTES, false));
    }
}
