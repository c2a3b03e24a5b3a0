package io.kay.internal.runs;

import static io.kay.internal.runs.Protocol.Leaving.CLOSE;
import static io.kay.internal.runs.Protocol.Leaving.NO;
import static io.kay.internal.runs.Protocol.Leaving.STOP;
import static io.kay.internal.runs.Protocol.Leaving.STOP_SOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.kay.internal.runs.Decision.Action;
import io.kay.internal.runs.Protocol.Leaving;
import io.kay.internal.runs.Protocol.Wish;

/** Who drives, and what the driver does at tick 10. */
class DecisionTest {

    private static Wish until(long tick, Leaving leaving) {
        return new Wish(tick, tick >= 0 && tick <= 10, false, false, 0, leaving);
    }

    private static Wish background(Leaving leaving) {
        return new Wish(-1, false, true, false, 0, leaving);
    }

    private static Action next(Wish own, Wish other) {
        return Decision.of(10, own, Map.of("b", other)).action();
    }

    @Test
    void aTickNeedsTheWishOfAllUnlessItIsAStepOrInTheBackground() {
        assertThat(next(until(20, NO), until(11, NO))).isEqualTo(Action.TICK);
        assertThat(Decision.of(10, until(20, NO), Map.of("b", until(10, NO))))
                .isEqualTo(new Decision(Action.REST, "Machine b has not called until for a later tick"));
        assertThat(next(until(10, NO), until(20, NO))).isEqualTo(Action.REST);
        assertThat(next(background(NO), until(-1, NO))).isEqualTo(Action.TICK);
        assertThat(next(new Wish(20, false, false, true, 10, NO), until(20, NO))).isEqualTo(Action.REST);
        assertThat(next(new Wish(20, false, false, true, 11, NO), until(-1, NO))).isEqualTo(Action.TICK);
    }

    @Test
    void theInstancesStayUntilAllHaveClosed() {
        assertThat(next(until(10, CLOSE), until(10, NO))).isEqualTo(Action.LINGER);
        assertThat(next(until(10, NO), until(10, CLOSE))).isEqualTo(Action.REST);
        assertThat(next(until(10, CLOSE), until(10, CLOSE))).isEqualTo(Action.END);
        assertThat(next(background(CLOSE), until(-1, NO))).isEqualTo(Action.END);
        assertThat(next(background(NO), background(CLOSE))).isEqualTo(Action.END);
    }

    @Test
    void aRunThatWasCompleteCatchesUpBeforeItIsClosed() {
        Wish closed = new Wish(20, true, false, false, 0, CLOSE);

        assertThat(next(closed, closed)).isEqualTo(Action.TICK);
        assertThat(next(closed, until(20, NO))).isEqualTo(Action.TICK);
        assertThat(next(until(20, NO), closed)).isEqualTo(Action.TICK);
    }

    @Test
    void aMachineThatClosesEarlyFailsTheRunOfTheOthers() {
        assertThat(next(until(20, NO), until(20, CLOSE))).isEqualTo(Action.FAIL);
        assertThat(next(until(20, NO), until(10, CLOSE))).isEqualTo(Action.FAIL);
    }

    @Test
    void aStopEndsOnlyARunThatIsComplete() {
        assertThat(next(until(20, STOP), until(20, STOP))).isEqualTo(Action.DROP);
        assertThat(next(until(20, NO), until(20, STOP))).isEqualTo(Action.DROP);
        assertThat(next(until(20, NO), until(10, STOP_SOON))).isEqualTo(Action.DROP);
        assertThat(next(until(10, NO), until(10, STOP_SOON))).isEqualTo(Action.REST);
        assertThat(next(until(10, STOP_SOON), until(10, NO))).isEqualTo(Action.LINGER);
        assertThat(next(until(10, STOP), until(10, NO))).isEqualTo(Action.DROP);
        assertThat(next(until(10, STOP_SOON), until(10, STOP_SOON))).isEqualTo(Action.END);
    }

    @Test
    void votersWaitForALostMachineUnlessOthersHaveItsDomainsAndItDidNotDrive() {
        Roster all = voters(Map.of(0, "b", 1, "a", 2, "c"));

        assertThat(all.driver()).isEqualTo("a");
        assertThat(voters(Map.of(0, "b", 1, "a", 2, "")).obstacle(null)).contains("No machine runs domain 2");
        assertThat(voters(Map.of(0, "b", 1, "a")).obstacle(all)).contains("Machine c is missing; start it again");
        assertThat(voters(Map.of(0, "b", 1, "a", 3, "c")).obstacle(all)).isEmpty();
        assertThat(voters(Map.of(0, "b", 1, "a", 2, "b")).obstacle(all)).isEmpty();
        assertThat(voters(Map.of(0, "b", 1, "b", 2, "c")).obstacle(all)).isPresent();
        assertThat(new Roster(new TreeMap<>(Map.of(0, "b", 1, "b", 2, "c")), true).obstacle(all)).isEmpty();
    }

    private static Roster voters(Map<Integer, String> domains) {
        return new Roster(new TreeMap<>(domains), false);
    }
}
