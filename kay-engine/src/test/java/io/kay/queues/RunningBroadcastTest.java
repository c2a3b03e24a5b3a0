package io.kay.queues;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.engine.Clerk;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.Copies;

/** Only real workers stand for a cut between two rows. */
@Timeout(300)
class RunningBroadcastTest {

    private static final int CLERKS = 30_000;

    @TempDir private Path directory;
    private final Clerk.Office office = new Clerk.Office();

    private Engine start(String name) {
        return Clerk.in(directory.resolve(name), office).partitions(1).commits(true).start();
    }

    @Test
    void aBroadcastContinuesAtTheRowOfTheLastCommit() {
        Id<Clerk> counter = copyDuringABroadcast();
        AtomicInteger visited = new AtomicInteger();
        office.deed = world -> {
            visited.incrementAndGet();
            world.send(counter, new Clerk.Count());
        };

        try (Engine system = start("copy")) {
            system.ask(counter, new Clerk.Total()).join(); // the broadcast has ended

            assertThat(system.ask(counter, new Clerk.Total()).join()).isEqualTo(CLERKS);
            assertThat(visited).hasValueBetween(1, CLERKS - 1);
        }
    }

    /** Each clerk has the first one count. They are slow until the files are copied. */
    private Id<Clerk> copyDuringABroadcast() {
        CountDownLatch copied = new CountDownLatch(1);
        Semaphore visits = new Semaphore(0);
        try (Engine system = start("first")) {
            Id<Clerk> counter = system.spawn(new Clerk.Hire());
            system.together(() -> IntStream.range(1, CLERKS).forEach(_ -> system.spawn(new Clerk.Hire())));
            office.deed = world -> {
                world.send(counter, new Clerk.Count());
                visits.release();
                var _ = copied.await(10, TimeUnit.MILLISECONDS);
            };
            system.send(system.all(Clerk.class), new Clerk.Perform());
            for (int commits = 0; commits < 3; commits++) {
                visits.drainPermits();
                visits.acquireUninterruptibly();
                system.spawn(new Clerk.Hire());
            }
            Copies.copy(directory.resolve("first"), directory.resolve("copy"));
            copied.countDown();
            return counter;
        }
    }
}
