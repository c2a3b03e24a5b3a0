package io.kay.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

@Slow
class ForksTest {

    private static final Metric SPEED = new Metric("m/s", true);
    private static final Side HARE = new Side("hare",
            scale -> new Outcome(Map.of(SPEED.name(), 10.0 * scale.count()), scale.rounds()));
    private static final Side TORTOISE = new Side("tortoise",
            scale -> new Outcome(Map.of(SPEED.name(), 20.0 * scale.count()), scale.rounds()), List.of("-Dslow=true"));
    private static final Side CHEAT = new Side("cheat", scale -> new Outcome(Map.of(SPEED.name(), 1.0), 0));
    private static final Side HEDGEHOG = new Side("hedgehog", _ -> {
        throw new IllegalStateException("already there");
    });
    private static final Side SNAIL = new Side("snail", new Scenario() {

        @Override
        public Outcome run(Scale scale) {
            throw new IllegalStateException("on its way");
        }

        @Override
        public Optional<String> missing() {
            return Optional.of("there is no lettuce");
        }
    });
    private static final Scale SCALE = new Scale(3, 4, 1, 1);
    private static final Table RACE = new Table("race", "A race", List.of("-Xmx64m"), List.of(SPEED),
            List.of(new Case("fair", SCALE, List.of(HARE, TORTOISE, SNAIL)),
                    new Case("unfair", SCALE, List.of(HARE, CHEAT)),
                    new Case("broken", SCALE, List.of(HARE, HEDGEHOG))));
    private static final Side BUILD = new Side("build", scale -> new Outcome(
            Map.of(SPEED.name(), System.getProperty("java.class.path").endsWith("older") ? scale.count() : 1.0), 0));
    private static final Table BUILDS = new Table("builds", "Two builds", List.of("-Xmx64m"), List.of(SPEED),
            Stream.of(1, 3, 9).map(n -> new Case("lap " + n, new Scale(n, 1, 1, 1), List.of(BUILD))).toList());

    private final Forks forks = new Forks(ForksTest.class);

    /** What the forks run. */
    public static void main(String[] arguments) throws Exception {
        Forks.child(List.of(RACE, BUILDS), Arrays.asList(arguments).subList(1, arguments.length));
    }

    @Test
    void forksOfAllSidesMakeATable() throws Exception {
        String report = Report.of(forks, RACE, List.of("--forks=2", "--case=^fair", "--count=4"));

        assertThat(report).contains("| fair | hare | 40.0 (40.0–40.0) | 1.00 |")
                .contains("| fair | tortoise | 80.0 (80.0–80.0) | 2.00 |")
                .doesNotContain("wanted", "reached")
                .contains("tortoise also `-Dslow=true`")
                .as("a side that lacks a program")
                .doesNotContain("snail");
    }

    @Test
    void aBaselineRunsTheFirstSideOnItsOwnClassPath() throws Exception {
        String older = System.getProperty("java.class.path") + File.pathSeparator + "older";

        assertThat(Report.of(forks, BUILDS, List.of("--forks=1", "--baseline=" + older)))
                .contains("| lap 9 | baseline | 9.00 (9.00–9.00) | 9.00 |")
                .contains("Geometric mean of baseline to build, m/s: 3.00")
                .doesNotContain(older);
    }

    @Test
    void aSideThatDidOtherWorkIsNoCompetitor() {
        assertThatThrownBy(() -> Report.of(forks, RACE, List.of("--forks=1", "--case=unfair")))
                .hasMessageContaining("did not do the same")
                .hasMessageContaining("cheat=[0]");
    }

    @Test
    void aForkThatFailsFailsTheTable() {
        assertThatThrownBy(() -> Report.of(forks, RACE, List.of("--forks=1", "--case=broken")))
                .hasMessageContaining("hedgehog of race, broken ended with status 1");
    }

    @Test
    void aWrongOptionNamesTheRightOnes() {
        assertThatThrownBy(() -> Report.of(forks, RACE, List.of("--rownds=3"))).hasMessageContaining("--rounds");
        assertThatThrownBy(() -> Report.of(forks, RACE, List.of("--case=nobody"))).hasMessageContaining("fair");
    }
}
