package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.cluster.MembershipOracle.Invariant;
import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.Slow;

/** The checks of {@link MembershipRunsTest} find mistakes. Each is planted in the bytecode of a class of the product. */
@Slow
class PlantedMembershipFaultsTest {

    private static final String PACKAGE = "io.kay.cluster.";
    private static final int SEEDS = 300;

    /** Some classes no longer call a method. If it has a result, they take that to be true. */
    enum Fault {
        A_FAILED_LAST_SNAPSHOT_COUNTS_AS_SAVED(Invariant.NO_FRAME_DROPPED, "isSaved", "hosting.LocalDomain"),
        AN_EMPTY_DIRECTORY_IS_BELIEVED(Invariant.NO_DEPOSIT_LOST, "isIntact", "Arrival", "ClusterTable"),
        A_DOMAIN_STARTS_BEFORE_IT_IS_TAKEN(Invariant.ONE_OWNER, "fitsEngine", "hosting.LocalDomain"),
        A_RAFT_SNAPSHOT_IS_NOT_RESTORED(Invariant.ONE_TABLE, "restore", "consensus.ReplicatedState");

        private final Invariant broken;
        private final String method;
        private final List<String> callers;

        Fault(Invariant broken, String method, String... callers) {
            this.broken = broken;
            this.method = method;
            this.callers = List.of(callers);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses classes = new FaultyClasses(PACKAGE, fault.method, fault.callers);

        long seed = 0;
        while (!violation(classes, seed).startsWith(fault.broken.name())) {
            assertThat(++seed).as("seeds tried, with %d calls left out", classes.planted()).isLessThan(SEEDS);
        }

        assertThat(MembershipRun.of(seed).violation()).as("seed %d without the fault", seed).isEmpty();
        System.out.println(fault + " is found by seed " + seed);
    }

    private static String violation(FaultyClasses classes, long seed) throws ReflectiveOperationException {
        Class<?> run = classes.loadClass(MembershipRun.class.getName());
        Method of = run.getDeclaredMethod("of", long.class);
        Method violation = run.getDeclaredMethod("violation");
        of.setAccessible(true);
        violation.setAccessible(true);
        return (String) violation.invoke(of.invoke(null, seed));
    }
}
