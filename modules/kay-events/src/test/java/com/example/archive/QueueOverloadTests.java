package com.example.archive;

import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Flood;
import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/**
 * Offers a process with 24 MB ten times the tasks, events and timers that it has room for. The process also checks that another
 * type is served meanwhile, that nothing is left for an operator, and that as much state fits afterwards as before.
 */
@Slow
@Timeout(900)
@ExtendWith(OneAtATime.class)
class QueueOverloadTests {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;

    private void survives(String overloads) throws Exception {
        Flood.inSmallProcess(folder, 96, Archive.class,
                Stream.concat(Stream.of(folder.resolve("state").toString()), Stream.of(overloads.split(" ", -1)))
                        .toArray(String[]::new));
    }

    @Test
    @Promise(page = "docs/on-call.md#an-overload",
            value = "An overload of tasks, events or timers costs only its callers, and the memory comes back")
    void alarmsArchiveAFullMemoryQuestionsAreRefusedAndTimersWait() throws Exception {
        survives("full/task flood/QUESTIONS/task flood/TIMERS/event timers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"flood/MESSAGES/task flood/ALARMS/task flood/TIMERS/task flood/TABLE/task",
            "full/event flood/QUESTIONS/event flood/MESSAGES/event flood/ALARMS/event flood/TABLE/event",
            "flood/BROADCAST/task", "flood/BROADCAST/event"})
    void whatIsAcceptedInAnyWayIsFinished(String overloads) throws Exception {
        survives(overloads);
    }
}
