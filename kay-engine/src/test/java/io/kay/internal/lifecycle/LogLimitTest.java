package io.kay.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

class LogLimitTest {

    private final List<String> log = new ArrayList<>();
    private final List<Runnable> periodEnds = new ArrayList<>();
    private final LogLimit limit = new LogLimit((_, action) -> periodEnds.add(action));
    private final LogLimit.Rule rule = new LogLimit.Rule(2, Duration.ofSeconds(1), log::add);

    private void write(String kind, int times) {
        IntStream.range(0, times).forEach(_ -> limit.write(rule, "{} more " + kind, () -> log.add(kind)));
    }

    @Test
    void aFloodHidesNoOtherKindAndIsCountedAlthoughNoLineFollows() {
        write("a", 7);
        write("b", 1);
        periodEnds.forEach(Runnable::run);

        assertThat(log).containsExactly("a", "a", "b", "5 more a");
        write("a", 1);
        assertThat(log).endsWith("5 more a", "a");
    }

    @Test
    void aStopReportsTheOpenPeriodsOnce() {
        write("a", 3);
        limit.flush();
        assertThat(log).containsExactly("a", "a", "1 more a");

        periodEnds.forEach(Runnable::run);
        assertThat(log).hasSize(3);
    }
}
