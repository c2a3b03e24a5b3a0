package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

class SharedSweepsTests {

    private long millis;
    private int sweeps;

    /** Viewers who ask once a second for a minute, each at another moment. */
    private int sweepsOf(int viewers, int columns, long costMillis) {
        var shared = new SharedSweeps<Integer>(() -> millis * 1_000_000, _ -> costMillis * 1_000_000, _ -> 0);
        sweeps = 0;
        for (int request = 0; request < 60 * viewers; request++) {
            millis = request * 1000L / viewers;
            IntStream.range(0, columns).forEach(column -> shared.get(column, true, _ -> ++sweeps));
        }
        return sweeps;
    }

    @Test
    void threeViewersCostAsMuchAsOne() {
        assertThat(sweepsOf(3, 1, 5)).isEqualTo(sweepsOf(1, 1, 5)).isEqualTo(60);
    }

    @Test
    void allColumnsTogetherTakeAFortiethOfAWorker() {
        assertThat(25 * sweepsOf(3, 4, 25)).isEqualTo(60_000 / 40);
    }

    @Test
    void aFailureIsNotKeptAndACallerCanSweepAlone() {
        var shared = new SharedSweeps<String>(() -> 0, _ -> 0, _ -> 0);

        assertThatThrownBy(() -> shared.get(1, true, Optional::orElseThrow)).hasMessage("No value present");

        assertThat(shared.get(1, true, _ -> "second")).isEqualTo("second");
        assertThat(shared.get(1, false, _ -> "third")).isEqualTo("third");
    }
}
