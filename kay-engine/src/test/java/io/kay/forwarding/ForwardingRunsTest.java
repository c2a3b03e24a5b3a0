package io.kay.forwarding;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;

/** Runs seeds of {@link ForwardingRun}. */
@Slow
class ForwardingRunsTest {

    private static final Seeds SEEDS = Seeds.of(ForwardingRunsTest.class, 20, 30);

    @TempDir private Path directory;

    @Test
    void noEntryIsDoubledAndNoAcknowledgedOneIsLost() {
        SEEDS.forEachInTwoLanes(seed -> {
            Path own = directory.resolve("seed-" + seed);
            try (Ledgers cluster = new Ledgers(seed, own)) {
                new ForwardingRun(seed, cluster).run();
            }
            FastDisk.forget(own);
        });
    }
}
