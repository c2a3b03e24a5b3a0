package io.kay.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.kay.cluster.MembershipOracle.Invariant;
import io.kay.cluster.MembershipOracle.Milestone;

/**
 * One seed of the simulation: a cluster starts, suffers faults, and must recover.
 *
 * @param violation as {@link MembershipOracle#violation}
 * @param trace all that happened
 */
record MembershipRun(String violation, List<String> trace, Set<Milestone> milestones) {

    private static final int EVENTS = 10;
    private static final int RECOVERY_SECONDS = 150;
    private static final Path MEMORY = Path.of("/dev/shm");

    /** With {@code -Dtest.seed}, it prints the trace and what the machines log. */
    static MembershipRun of(long seed) throws IOException {
        // On a disk, the syncs of labels would take most of the time.
        Path directory = Files.isWritable(MEMORY) ? Files.createTempDirectory(MEMORY, "kay-membership")
                : Files.createTempDirectory("kay-membership");
        PrintStream log = System.err;
        if (!isSeedGiven()) {
            System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        }
        try {
            List<String> trace = new ArrayList<>();
            SimulatedCluster cluster = new SimulatedCluster(seed, directory, line -> {
                trace.add(line.replace(directory.toString(), ""));
                System.err.println(trace.getLast());
            });
            disturb(cluster);
            recover(cluster);
            return new MembershipRun(cluster.oracle.violation(), trace, cluster.oracle.milestones());
        } finally {
            System.setErr(log);
            SimulatedVolume.delete(directory);
        }
    }

    private static boolean isSeedGiven() {
        return System.getProperty("test.seed") != null;
    }

    private static void disturb(SimulatedCluster cluster) {
        MembershipEvents events = new MembershipEvents(cluster);
        cluster.time.pass(cluster.random.nextInt(6_000));
        for (int i = 0; i < EVENTS && cluster.oracle.violation().isEmpty(); i++) {
            cluster.time.pass(cluster.random.nextInt(cluster.random.nextBoolean() ? 800 : 7_000));
            events.strike();
        }
        cluster.time.pass(events.millisLeft());
    }

    private static void recover(SimulatedCluster cluster) {
        MembershipOracle oracle = cluster.oracle;
        oracle.note("the faults have ended");
        for (int i = 0; i < RECOVERY_SECONDS && oracle.violation().isEmpty() && !cluster.troubles().isEmpty(); i++) {
            cluster.time.pass(1_000);
        }
        oracle.require(Invariant.RECOVERS, cluster.troubles().isEmpty(), () -> String.join("\n", cluster.troubles()));
        cluster.awake().forEach(process -> process.runtime.deposit());
        oracle.requireAllDeposits();
        oracle.note("the end, after " + cluster.time.scheduled() + " tasks");
    }
}
