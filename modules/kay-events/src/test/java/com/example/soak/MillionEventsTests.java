package com.example.soak;

import static io.kay.fixtures.Pod.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Pod;
import io.kay.fixtures.Slow;

/** A process with a heap of 256 MB and no database, whose listener is down for {@code -Dsoak.events} events. */
@Slow
@Timeout(3600)
class MillionEventsTests {

    private static final int ACCOUNTS = 1000;
    private static final int ROUNDS_IN_A_TENTH =
            Math.ceilDiv(Integer.getInteger("soak.events", 1_000_000), 10 * ACCOUNTS);
    private static final long TENTH = (long) ROUNDS_IN_A_TENTH * ACCOUNTS;
    private static final long EVENTS = 10 * TENTH;

    /** For each published event. */
    private record Cost(long cpuNanos, long committedBytes) {}

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private Pod process;
    private long published;

    @Test
    void aBacklogMakesNoCommitLargerSurvivesRestartsAndIsDeliveredInOrder() throws Exception {
        start("first");
        long emptyMemory = usage().memoryBytes();
        List<Cost> tenths = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            tenths.add(publishATenth());
        }
        // The first tenth also pays for the births and for the JIT.
        System.out.printf("For each event of the second tenth: %s%nFor each event of the last tenth: %s%n",
                tenths.get(1),
                tenths.getLast());
        System.out.printf("Memory for each of %d waiting events: %d bytes%n", EVENTS,
                (usage().memoryBytes() - emptyMemory) / EVENTS);
        long second = tenths.get(1).committedBytes();
        // An event of 100 bytes is written a few times on its way to its page: how often, the moments of the commits decide.
        assertThat(second).isBetween(100L, 1000L);
        assertThat(tenths.subList(2, 10))
                .allSatisfy(later -> assertThat(later.committedBytes()).isLessThan(second * 3 / 2));
        assertAllWait();

        process.kill();
        start("after-kill");
        assertAllWait();
        process.stop();
        start("after-stop");
        assertAllWait();

        process.get(Backlog.Seen.class, "recover");
        EVENTUALLY.alias("an end of the backlog")
                .until(() -> seen().events() >= EVENTS && process.get(Long.class, "waiting") == 0);
        assertThat(seen().events()).isEqualTo(EVENTS);
        assertThat(seen().outOfOrder()).isZero();

        // Looking at the backlog, as each health check does, must not write either.
        Idle.awaitNoWrites(() -> List.of(process.get(Long.class, "waiting"), usage().commits(), files()));
    }

    private void start(String name) throws IOException {
        process = SoakApplication.start(folder, name, "backlog",
                List.of("--kay.snapshot.directory=" + folder.resolve("state")));
        process.awaitReady();
    }

    private Cost publishATenth() {
        Api.Usage before = usage();
        process.call(Boolean.class, "touch/" + ACCOUNTS + "/" + ROUNDS_IN_A_TENTH, Pod.PATIENCE);
        published += TENTH;
        EVENTUALLY.until(() -> process.get(Long.class, "waiting") == published);
        Api.Usage after = usage();
        return new Cost((after.cpuNanos() - before.cpuNanos()) / TENTH,
                (after.committedBytes() - before.committedBytes()) / TENTH);
    }

    private void assertAllWait() {
        EVENTUALLY.alias("a call of the listener").until(() -> seen().refusedCalls() > 0);
        // No lane counts the events on their way to a side lane. Nothing is published now, so a lost one stays missing.
        EVENTUALLY.untilAsserted(() -> assertThat(process.get(Long.class, "waiting")).isEqualTo(EVENTS));
    }

    private Api.Usage usage() {
        return process.get(Api.Usage.class, "usage");
    }

    private Backlog.Seen seen() {
        return process.get(Backlog.Seen.class, "seen");
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("state"))) {
            return all.sorted().map(Path::toFile).map(MillionEventsTests::describe).toList();
        }
    }

    private static String describe(File file) {
        return file + " " + file.length() + " " + file.lastModified();
    }
}
