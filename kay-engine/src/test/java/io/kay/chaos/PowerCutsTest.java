package io.kay.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.JournalException;
import io.kay.SnapshotSettings;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.Simulation;

/** A simulated system with commits loses its power and meets a failing disk. */
@Slow
@Promise(page = "docs/commits.md",
        value = "A power cut or a failing disk neither loses nor doubles what commits have acknowledged")
class PowerCutsTest {

    /** Fixed seeds, so that what they cover and find is the same for each commit that changes no behaviour. */
    private static final int MOST_SEEDS = 1_000;

    private final PrintStream log = System.err;

    /** Each start and each failure of the disk is logged, and there are thousands. */
    @BeforeEach
    void silenceTheLog() {
        System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoreTheLog() {
        System.setErr(log);
    }

    @Test
    void noOutputIsContradicted() {
        Seeds.of(PowerCutsTest.class, 5, 12)
                .forEach(seed -> assertThat(PowerCutRun.violations(seed)).isEmpty());
    }

    @Test
    void aSeedRepeatsItsRun() {
        try (PowerCutRun one = new PowerCutRun(1, false); PowerCutRun other = new PowerCutRun(1, false)) {
            assertThat(one.atRandom()).isEqualTo(other.atRandom());
            assertThat(one.facts()).isNotEmpty().isEqualTo(other.facts());
        }
    }

    @Test
    void crashesFollowEachOutputAndEachKindOfWriteFails() {
        Set<Object> missing = new HashSet<>(List.of(PowerCutRun.OPEN_PANIC, PowerCutRun.FAILED_START,
                PowerCutRun.RECOVERY, JournalException.class, Disk.Call.CREATE, Disk.Call.WRITE, Disk.Call.FORCE,
                Disk.Call.MOVE, Disk.Call.LINK, Disk.Call.DELETE, Disk.Call.SYNC_DIRECTORY));
        missing.addAll(List.of(Output.values()));
        missing.addAll(List.of(Entry.Route.values()));
        for (int seed = 0; seed < MOST_SEEDS && !missing.isEmpty(); seed++) {
            try (PowerCutRun run = new PowerCutRun(seed, false)) {
                assertThat(run.atRandom()).as("seed %d", seed).isEmpty();
                missing.removeAll(run.covered);
            }
        }

        assertThat(missing).isEmpty();
    }

    /** The moments are all steps and all changes of the disk. The seed picks some. */
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"crash", "failure"})
    void aFaultMayComeAtEveryMoment(String fault) {
        Seeds.of(PowerCutRun.class, 1, 1).forEach(seed -> {
            long moments = runWithFaultAt(0, fault.equals("crash"), seed);
            assertThat(moments).isGreaterThan(100);
            int stride = Effort.stride(30, 5);
            for (long moment = 1 + seed % stride; moment <= moments; moment += stride) {
                runWithFaultAt(moment, fault.equals("crash"), seed);
            }
        });
    }

    /** A failed flush does harm only if the power fails before its page is written again, which few seeds meet. */
    @Test
    void nothingIsAcknowledgedWhileFlushesFail() {
        Wallet.Outside outside = new Wallet.Outside(1, new SplittableRandom(1), _ -> {});
        try (CrashingSystem system = new CrashingSystem(Simulation.inOrder(),
                directory -> Wallet.builder(outside).snapshots(SnapshotSettings.in(directory)))) {
            Id<Wallet> wallet = system.engine().findOrSpawn(new Wallet.Open(0)).join();
            system.engine().send(wallet, new Wallet.Stamp(1));

            system.inject(() -> false, Disk.Call.FORCE::equals);

            assertThatThrownBy(() -> system.engine().send(wallet, new Wallet.Stamp(2)))
                    .hasMessageContaining("commits cannot be written");
        }
    }

    /** Returns the number of moments that the run had. */
    private static long runWithFaultAt(long moment, boolean crash, long seed) {
        AtomicLong moments = new AtomicLong();
        try (PowerCutRun run = new PowerCutRun(seed, true)) {
            assertThat(run.byScript(() -> crash && moments.incrementAndGet() == moment,
                    _ -> !crash && moments.incrementAndGet() == moment)).as("moment %d", moment).isEmpty();
        }
        return moments.get();
    }

    @Test
    void withTheGateOpenEachOutputIsContradicted() throws Exception {
        ClassLoader faulty = Fault.OPEN_GATE.plant();
        Set<Output> missing = new TreeSet<>(List.of(Output.values()));
        for (int seed = 0; seed < MOST_SEEDS && !missing.isEmpty(); seed++) {
            for (Object violation : violations(faulty, seed)) {
                missing.removeIf(output -> violation.toString().startsWith(output + ":"));
            }
        }

        assertThat(missing).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"NO_FLUSH, SEND:", "NO_DIRECTORY_SYNC, SnapshotException", "STALE_WATERMARK, READ:"})
    void aPlantedFaultIsFound(Fault fault, String sign) throws Exception {
        ClassLoader faulty = fault.plant();
        long seed = 0;
        while (!violations(faulty, seed).toString().contains(sign)) {
            assertThat(++seed).as("seeds tried").isLessThan(MOST_SEEDS);
        }

        assertThat(PowerCutRun.violations(seed)).as("seed %d without the fault", seed).isEmpty();
    }

    private static List<?> violations(ClassLoader classes, long seed) throws ReflectiveOperationException {
        Method run = classes.loadClass(PowerCutRun.class.getName()).getDeclaredMethod("violations", long.class);
        run.setAccessible(true);
        try {
            return (List<?>) run.invoke(null, seed);
        } catch (InvocationTargetException e) { // a fault may also refuse a start
            return List.of(e.getCause());
        }
    }
}
