package io.kay.internal.timer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

import org.junit.jupiter.api.Test;

import io.kay.internal.lifecycle.TimeSource;

class SystemTimeTest {

    private static final class Machine implements TimeSource {

        long nanos;
        Instant booted = Instant.parse("2026-01-01T00:00:00Z");

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public Instant now() {
            return booted.plusNanos(nanos);
        }
    }

    @Test
    void jumpsAreLoggedOnceAndMoveNeitherTheUptimeNorTheWallClockBack() {
        Machine machine = new Machine();
        SystemTime time = new SystemTime(machine);
        time.start();
        long start = time.now();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream err = System.err;
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            machine.booted = machine.booted.plusSeconds(60);
            assertThat(time.now()).isEqualTo(start + 60 * SystemTime.SECOND);
            machine.booted = machine.booted.minusSeconds(10);
            assertThat(time.now()).isEqualTo(start + 60 * SystemTime.SECOND);
            machine.nanos += 15 * SystemTime.SECOND;
            assertThat(time.now()).isEqualTo(start + 65 * SystemTime.SECOND);
        } finally {
            System.setErr(err);
        }

        assertThat(time.uptime()).isEqualTo(15 * SystemTime.SECOND);
        assertThat(log.toString(StandardCharsets.UTF_8)).containsOnlyOnce("jumped ahead")
                .containsOnlyOnce("jumped back")
                .contains("ahead by 60000 ms", "back by 10000 ms");
    }
}
