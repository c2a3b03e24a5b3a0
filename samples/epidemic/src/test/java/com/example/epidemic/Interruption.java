package com.example.epidemic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

import com.example.epidemic.Machines.Signal;
import org.springframework.boot.SpringApplication;

/** Ends one process of a sweep by a signal, starts it again, and compares the results with those of one undisturbed worker. */
final class Interruption {

    /**
     * It follows from the commit. {@code -Dtest.seed} repeats the choices of a failed test, though not how its processes
     * have met.
     */
    static final long SEED = Long.getLong("test.seed", seedOfCommit());

    /** Each is recognized by the files of the run. The signal may come a little later, on a busy computer. */
    enum Moment {
        START, POPULATION, TICK, CHECKPOINT
    }

    private static final int DAYS = 45;
    private static final List<String> RUNS = List.of("r2.0-seed1", "r2.0-seed2", "r2.0-seed3");
    private static final List<String> SETTINGS =
            List.of("--epidemic.people=10000", "--epidemic.days=" + DAYS, "--epidemic.r0=2", "--epidemic.seeds=1,2,3");

    private final Path expected;

    /** Runs the undisturbed sweep in this process. */
    Interruption(Path expected) {
        this.expected = expected;
        SpringApplication.run(EpidemicApplication.class, with("--epidemic.results=" + expected, "--kay.workers=1",
                "--spring.main.web-application-type=none").toArray(String[]::new)).close();
    }

    /** A copy of the sample that git does not know gets a new seed each time. */
    private static long seedOfCommit() {
        byte[] commit;
        try {
            commit = new ProcessBuilder("git", "rev-parse", "--verify", "--quiet", "HEAD")
                    .redirectError(Redirect.DISCARD)
                    .start()
                    .getInputStream()
                    .readAllBytes();
        } catch (IOException _) {
            commit = new byte[0];
        }
        UUID mixed = commit.length == 0 ? UUID.randomUUID() : UUID.nameUUIDFromBytes(commit);
        return Math.floorMod(mixed.getMostSignificantBits(), 1_000_000_000_000L); // short enough to be typed
    }

    private static List<String> with(String... more) {
        List<String> all = new ArrayList<>(SETTINGS);
        all.addAll(List.of(more));
        return all;
    }

    /** What happens from the start of all machines until they have ended. */
    private interface Course {
        void follow(Machines machines) throws IOException;
    }

    void checkUndisturbed(int count, Path results) throws IOException {
        check(count, results, "Undisturbed", machines -> machines.waitForTheEndOf(_ -> true));
    }

    void check(int count, Path results, int victim, Signal signal, Moment moment, Random random) throws IOException {
        // Not the last run: after a late signal, the others would have ended before the victim returns.
        String run = RUNS.get(random.nextInt(RUNS.size() - 1));
        int day = random.nextInt(1, DAYS + 1);
        check(count, results, "SIG%s to machine %d at %s (%s, day %d)".formatted(signal, victim, moment, run, day),
                machines -> {
                    machines.waitUntil(() -> switch (moment) {
                        case START -> machines.log(victim).contains("Started EpidemicApplication");
                        case POPULATION -> Files.exists(results.resolve(run + ".csv"));
                        case TICK -> hasReached(results, run, day);
                        case CHECKPOINT ->
                            Files.exists(results.resolve(run, "checkpoint-next")) || hasReached(results, run, 21);
                    });
                    machines.send(victim, signal);
                    machines.start(victim);
                    machines.waitForTheEndOf(machine -> machine != victim);
                    // Nobody waits for a machine that has left between two runs, so the others may have ended without it.
                    boolean mayHaveLeft = count > 1 && (signal == Signal.TERM || moment == Moment.START);
                    if (!mayHaveLeft || machines.logs().contains("is missing; start it again")) {
                        machines.waitForTheEndOf(machine -> machine == victim);
                    }
                });
    }

    private static boolean hasReached(Path results, String run, int day) throws IOException {
        Path csv = results.resolve(run + ".csv");
        return Files.exists(csv) && Files.readString(csv).contains("\n" + day + ",");
    }

    private void check(int count, Path results, String description, Course course) throws IOException {
        try (Machines machines = new Machines(count, results, with("--epidemic.pace=20ms"))) {
            try {
                machines.startAll();
                course.follow(machines);
                for (String run : RUNS) {
                    assertThat(results.resolve(run + ".csv")).hasSameBinaryContentAs(expected.resolve(run + ".csv"));
                }
                assertThat(machines.logs().lines().filter(line -> line.startsWith("R0 ")).distinct())
                        .as("the results that any process has printed")
                        .hasSameSizeAs(RUNS);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(description + ", with -Dtest.seed=" + SEED + machines.logs(), e);
            }
        }
    }
}
