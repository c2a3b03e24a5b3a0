package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.engine.Counter.Add;
import io.kay.engine.Counter.Start;
import io.kay.engine.Counter.Total;
import io.kay.fixtures.CrashImage;

/** Many messages that are kept together. */
class TogetherTest {

    private static final int MANY = 1000;

    @TempDir Path root;

    private static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().workers(1).askTimeout(Duration.ofMinutes(1)).actorType(Counter.class);
    }

    private static ActorSystemBuilder kept(Path directory) {
        return builder().snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(true);
    }

    private static long total(Engine system, Id<Counter> counter) {
        return system.ask(counter, new Total()).join();
    }

    private static long commits(Engine system) {
        return system.snapshots().orElseThrow().commits().orElseThrow().commits();
    }

    @Test
    void theMessagesBeforeAFailureAreSentAndKept() throws Exception {
        try (Engine system = kept(root.resolve("a")).start()) {
            Id<Counter> counter = system.spawn(new Start(0));

            assertThatThrownBy(() -> system.together(() -> {
                system.send(counter, new Add(1));
                throw new IllegalStateException("The third record cannot be read");
            })).hasMessage("The third record cannot be read");

            assertKept(1, counter);
        }
    }

    private void assertKept(long total, Id<Counter> counter) throws IOException {
        Path copy = Files.createDirectory(root.resolve("copy"));
        CrashImage.copy(root.resolve("a"), copy);
        try (Engine next = kept(copy).start()) {
            assertThat(total(next, counter)).isEqualTo(total);
        }
    }

    @Test
    void theyWaitForACommitOnlyAtTheEnd() throws Exception {
        try (Engine system = kept(root.resolve("a")).start()) {
            Id<Counter> counter = system.spawn(new Start(0));
            long before = commits(system);

            system.together(() -> {
                for (int i = 0; i < MANY; i++) {
                    system.send(counter, new Add(1));
                    system.spawn(new Start(i));
                }
            });

            assertThat(commits(system) - before).isBetween(1L, (long) MANY);
            assertKept(MANY, counter);
        }
    }

    @Test
    void withoutCommitsItOnlyRunsTheCode() {
        try (Engine system = builder().start()) {
            Id<Counter> counter = system.spawn(new Start(0));

            system.together(() -> system.send(counter, new Add(3)));

            assertThat(total(system, counter)).isEqualTo(3);
        }
    }
}
