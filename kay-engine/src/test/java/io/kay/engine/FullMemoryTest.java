package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.Panic;
import io.kay.SnapshotSettings;
import io.kay.engine.Counter.Add;
import io.kay.engine.Counter.Start;
import io.kay.engine.Counter.Total;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;

/** Instances fill the memory that a system may have. In a container, the operating system would kill its process. */
@Slow
class FullMemoryTest {

    private static final long LIMIT = 64 << 20;
    private static final int CHUNK_BYTES = 1 << 20;

    @TempDir private Path directory;

    private Engine start(long limit) {
        return new ActorSystemBuilder().actorType(Counter.class)
                .workers(1)
                .partitions(1)
                .chunkBytes(CHUNK_BYTES)
                .memoryLimit(limit)
                .inboxWait(Duration.ofMillis(10))
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(directory))
                .failurePolicy(FailurePolicy.PANIC)
                .start();
    }

    @Test
    void aSystemFullOfInstancesSaysSoAndKeepsThem() throws Exception {
        Id<Counter> first;
        long born = 0;
        try (Engine system = start(LIMIT)) {
            first = system.spawn(new Start(0));
            while (!system.isPanicked()) {
                try {
                    system.spawn(new Start(1));
                    born++;
                } catch (InboxFullException e) { // the worker is slower, or has just panicked
                    assertThat(e).hasMessageContaining("was not sent");
                }
            }

            Panic panic = system.panics().getFirst();
            assertThat(panic.cause()).isInstanceOf(OutOfMemoryError.class)
                    .hasMessageContaining("of " + LIMIT + " are taken")
                    .hasMessageContaining("Give the machine or container more memory");
            assertThat(system.inspector().system().allocatedBytes()).isLessThanOrEqualTo(LIMIT);
            system.snapshot().get(1, TimeUnit.MINUTES);
        }

        try (Engine system = start(2 * LIMIT)) {
            long all = born + 1;
            await().atMost(Duration.ofMinutes(1)).until(() -> system.actors(Counter.class).count() == all);
            system.send(first, new Add(5));
            assertThat(system.ask(first, new Total()).join()).isEqualTo(5);
        }
    }
}
