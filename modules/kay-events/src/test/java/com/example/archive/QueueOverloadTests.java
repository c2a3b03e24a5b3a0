package com.example.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.example.archive.Archive.Way;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Tier;

/**
 * Offers a process with 24 MB ten times the tasks, events and timers that it has room for. Each test also checks that another type
 * is served meanwhile, that nothing is left for an operator, and that as much state fits afterwards as before.
 */
@FromTier(Tier.CI)
@Timeout(900)
@ExtendWith(OneAtATime.class)
class QueueOverloadTests {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private static Path folder;
    private static Pod archive;

    @BeforeAll
    static void start() throws IOException {
        archive = new Pod(folder, "archive", Archive.class, List.of("--kay.storage=file:" + folder.resolve("state")));
        archive.awaitReady();
    }

    @AfterAll
    static void stop() {
        archive.close();
    }

    private static void passes(String command) {
        assertThat(archive.call(String.class, command, Pod.PATIENCE.multipliedBy(2))).isEqualTo(Archive.PASSED);
    }

    @Test
    void alarmsArchiveAFullMemoryThroughTasks() {
        passes("full/true");
    }

    @Test
    @FromTier(Tier.SOAK)
    void alarmsArchiveAFullMemoryThroughEvents() {
        passes("full/false");
    }

    @Test
    void questionsBeyondTheRoomForTasksAreRefused() {
        passes("flood/" + Way.QUESTIONS + "/true");
    }

    @Test
    void timersWaitForTheRoomOfEvents() {
        passes("flood/" + Way.TIMERS + "/false");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "QUESTIONS")
    @FromTier(Tier.SOAK)
    void eachAcceptedTaskIsFinished(Way way) {
        passes("flood/" + way + "/true");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TIMERS")
    @FromTier(Tier.SOAK)
    void eachAcceptedEventIsDelivered(Way way) {
        passes("flood/" + way + "/false");
    }

    @Test
    void timersBeyondTheMemoryAreRefused() {
        passes("timers");
    }
}
