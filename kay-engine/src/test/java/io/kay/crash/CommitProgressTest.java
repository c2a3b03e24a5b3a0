package io.kay.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.Snapshot;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FastDisk;
import io.kay.internal.storage.file.SnapshotDirectory;

/** Commits on real threads, beside what could hold them up. */
@Slow
class CommitProgressTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Semaphore ENTERED = new Semaphore(0);
    private static final Semaphore LEAVE = new Semaphore(0);

    @TempDir Path directory;

    /** Takes its time. */
    @ActorType(partitions = 4)
    public abstract static class Sloth implements Actor<Sloth> {

        public record Born() implements Spawning<Sloth> {}

        public record Hang() implements Message<Sloth> {}

        public record Dawdle(int millis) implements Message<Sloth> {}

        @Spawn
        void born(Born born) {}

        @Receive
        void hang(Hang hang) {
            ENTERED.release();
            LEAVE.acquireUninterruptibly();
        }

        @Receive
        void dawdle(Dawdle dawdle, World world) {
            LockSupport.parkNanos(dawdle.millis() * 1_000_000L);
            world.send(id(), dawdle);
        }
    }

    private ActorSystemBuilder builder(Duration patience) {
        return FastDisk.use(new ActorSystemBuilder().workers(5)
                .actorType(Account.class)
                .actorType(Loan.class)
                .actorType(Sloth.class)
                .askTimeout(LONG)
                .inboxWait(LONG)
                .snapshots(SnapshotSettings.in(directory).patience(patience).onShutdown(false))
                .commits(true));
    }

    private static @Nullable Throwable problem(Engine system) {
        return system.snapshots().orElseThrow().commits().orElseThrow().problem();
    }

    @Test
    void commitsComeBesideSlowHandlersThatOverlap() {
        Engine system = builder(Duration.ofHours(1)).start();
        try {
            Id<Account> account = system.spawn(new Account.Open(0, 0));
            for (int i = 0; i < 4; i++) {
                system.send(system.spawn(new Sloth.Born()), new Sloth.Dawdle(40 + 7 * i));
            }
            for (long i = 0; i < 3; i++) {
                assertThat(system.ask(account, new Account.Confirm(i)).join()).isEqualTo(i);
            }
        } finally {
            system.stop(Duration.ZERO);
        }
    }

    @Test
    void aHandlerThatOutlastsThePatienceIsNamedAndCommitsGoOnAfterIt() {
        try (Engine system = builder(Duration.ofMillis(200)).build()) {
            Id<Account> account = system.spawn(new Account.Open(0, 0));
            system.send(system.spawn(new Sloth.Born()), new Sloth.Hang());
            system.start();
            ENTERED.acquireUninterruptibly();
            CompletableFuture<Long> held = system.ask(account, new Account.Confirm(1));
            try {
                await().atMost(LONG)
                        .untilAsserted(() -> assertThat(problem(system)).hasMessageContainingAll("No commit", "hang"));
                assertThat(held).isNotDone();
            } finally {
                LEAVE.release();
            }
            assertThat(held.join()).isOne();
            await().atMost(LONG).until(() -> problem(system) == null);
        }
    }

    @Test
    void commitsComeWhileASnapshotWaitsForTheDisk() {
        AtomicBoolean slow = new AtomicBoolean();
        ActorSystemBuilder builder = builder(LONG);
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, new Disk() {
            @Override
            public FileChannel create(Path file) throws IOException {
                if (file.endsWith("manifest") && slow.getAndSet(false)) {
                    ENTERED.release();
                    LEAVE.acquireUninterruptibly();
                }
                return super.create(file);
            }
        }));
        Id<Account> account;
        try (Engine system = builder.start()) {
            account = system.spawn(new Account.Open(0, 0));
            slow.set(true);
            CompletableFuture<Snapshot> snapshot = system.snapshot();
            ENTERED.acquireUninterruptibly();
            try {
                assertThat(system.ask(account, new Account.Confirm(7)).join()).isEqualTo(7);
            } finally {
                LEAVE.release();
            }
            snapshot.join();
        }
        try (Engine system = builder(LONG).start()) {
            assertThat(system.ask(account, new Account.Tell()).join()).endsWith("=7 =");
        }
    }
}
