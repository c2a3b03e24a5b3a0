package io.kay.browser.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiFunction;

import org.junit.jupiter.api.Test;

import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** A page does what a server does. {@link WebAssemblyIT} compares a real page. */
@Slow
class ConformanceTest {

    private static final int PROGRAMS = 2_000;

    /** What a server makes of the scenario. */
    static List<String> expected() {
        return onServer((machine, trouble) -> new Scenario(machine, trouble).transcript());
    }

    private static List<String> onServer(BiFunction<Machine, Trouble, List<String>> program) {
        Trouble trouble = new Trouble();
        try (ActorTestKit kay = ActorTestKit.of(Probe.class, Echo.class, Kettle.class)
                .failurePolicy(FailurePolicy.PANIC)
                .dependency(Trouble.class, trouble)
                .inOrder()) {
            return program.apply(new ServerMachine(kay), trouble);
        }
    }

    private static List<String> inPage(BiFunction<Machine, Trouble, List<String>> program) {
        Trouble trouble = new Trouble();
        return program.apply(new PageMachine(trouble), trouble);
    }

    @Test
    void aPageOnAJvmDoesWhatAServerDoes() {
        assertThat(inPage((machine, trouble) -> new Scenario(machine, trouble).transcript()))
                .hasSizeGreaterThanOrEqualTo(60)
                .containsSubsequence("boil 30: boils@40", "once 20: tea@220", "kettles: 4", "kettles: 4", "kettles: 1")
                .containsExactlyElementsOf(expected());
    }

    @Test
    void randomProgramsEndAlike() {
        Seeds.of(ConformanceTest.class, PROGRAMS / 5, PROGRAMS / 5)
                .forEach(seed -> assertThat(
                        inPage((machine, trouble) -> new RandomProgram(machine, trouble, seed).states()))
                        .isEqualTo(onServer((machine, trouble) -> new RandomProgram(machine, trouble, seed).states())));
    }
}
