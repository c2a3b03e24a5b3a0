package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;

/** The history of a {@link LeaseRun} alone shows mistakes in reading by a lease. Each is planted in the bytecode. */
@Slow
class PlantedLeaseFaultsTest {

    private static final int SEEDS = 30;
    private static final String END_OF_TURN = "internal.turn.CommitWatermark$Tracking#endTurn";
    /** The engine scans only plain classes whose origin it knows. In any other, each call would wait as a write does. */
    private static final Change KNOWN_ORIGINS =
            new Change("internal.guard.ActorClasses#file", "getProtectionDomain", "internal.door.LeaseFaults#originOf");

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {

        A_SUCCESSOR_DOES_NOT_WAIT(new Change("engine.RemoteStart#resume", "awaitPredecessors", "")),
        A_RELEASE_SKIPS_AN_EARLIER_LEASE(new Change("internal.door.Lease#end", "nanosToWait", "")),
        /** Each store grants its leases itself, so this one lies in the simulated store. */
        A_LEASE_COUNTS_FROM_THE_END_OF_ITS_STATEMENT(
                new Change("simulation.SteppedStore$Claim#answered", "grant",
                        "internal.door.LeaseFaults#grantFromNow")),
        THE_LEASE_IS_CHECKED_BEFORE_THE_LAST_READ(
                new Change("internal.transaction.Participant#join", "now",
                        "internal.transaction.ReaderFaults#checkAtFirstRead"),
                new Change("internal.transaction.Participant#voteAsReader", "sendAfterRead",
                        "internal.transaction.ReaderFaults#voteAsChecked")),
        THE_WAIT_LEAVES_NO_ROOM_FOR_DRIFT(
                new Change("internal.door.Lease#<init>", "toNanos", "internal.door.LeaseFaults#waitWithoutMargin")),
        ONLY_THE_MONOTONIC_CLOCK_ENDS_A_LEASE(
                new Change("internal.door.Lease#check", "isWithin",
                        "internal.door.LeaseFaults#isWithinByMonotonicClock")),
        ONLY_THE_WALL_CLOCK_ENDS_A_LEASE(
                new Change("internal.door.Lease#check", "isWithin", "internal.door.LeaseFaults#isWithinByWallClock")),
        NO_CHANGE_OF_A_ROW_IS_NOTED(new Change("internal.memory.InstanceStore#noteRecent", "add", "")),
        AN_ANSWER_IS_CLEARED_BEFORE_ITS_COMMIT(
                new Change(END_OF_TURN, "neededForRead", "internal.door.LeaseFaults#neededWithoutChanges")),
        AN_ANSWER_IS_CLEARED_WITHOUT_A_LEASE(
                new Change(END_OF_TURN, "neededForRead", "internal.door.LeaseFaults#neededWithoutLease")),
        A_READER_VOTES_BEFORE_THE_COMMIT_OF_WHAT_IT_HAS_SHOWN(
                new Change("internal.transaction.Site#endTurn", "neededForRead",
                        "internal.door.LeaseFaults#neededWithoutChanges"));

        private final List<Change> changes;

        Fault(Change... changes) {
            this.changes = Stream.concat(Stream.of(KNOWN_ORIGINS), Stream.of(changes)).toList();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault, @TempDir Path directory) throws Exception {
        FaultyClasses classes = new FaultyClasses("io.kay.", fault.changes);
        classes.setDefaultAssertionStatus(false); // an assertion would find some faults before the history does
        Method run = runIn(classes);
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                run.invoke(null, seed, directory);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().isInstanceOf(classes.loadClass(CallHistory.Violation.class.getName()));
                var _ = LeaseRun.run(seed, directory); // only the fault fails it
                System.out.println(fault + " is found by seed " + seed + ": " + found.getCause().getMessage());
                return;
            }
        }
        throw new AssertionError(
                fault + " is not found by the seeds below " + SEEDS + "; " + classes.planted() + " calls were changed");
    }

    @ParameterizedTest
    @CsvSource({"A_SUCCESSOR_DOES_NOT_WAIT, an owner changes nothing",
            "THE_WAIT_LEAVES_NO_ROOM_FOR_DRIFT, the wait outlasts a lease"})
    void anAssertionOfTheLeaseFindsAFaultWithTheFirstSeed(Fault fault, String invariant, @TempDir Path directory)
            throws ReflectiveOperationException {
        // Invariants is loaded again too, so no other test sees what it remembers.
        FaultyClasses classes = new FaultyClasses("io.kay.", fault.changes);
        classes.setDefaultAssertionStatus(true);
        Method run = runIn(classes);

        assertThatThrownBy(() -> run.invoke(null, 0L, directory)).rootCause().hasMessageContaining(invariant);
    }

    private static Method runIn(FaultyClasses classes) throws ReflectiveOperationException {
        Method run = classes.loadClass(LeaseRun.class.getName()).getDeclaredMethod("run", long.class, Path.class);
        run.setAccessible(true);
        return run;
    }
}
