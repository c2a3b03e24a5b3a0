package io.kay.internal.storage.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;

/** Which snapshots borrow chunks. {@code SnapshotRunsTest} checks what snapshots contain while handlers change the chunks. */
class SnapshotJobTest {

    /** Tells the chunk of the slate from all others, in any byte order. */
    private static final long MARK = 0x5A11_7E33_337E_115AL;
    private static final AtomicBoolean WANTED = new AtomicBoolean();
    private static final AtomicLong STROKES = new AtomicLong();

    @TempDir private Path directory;
    private volatile Thread worker;
    private volatile boolean workerWaited;

    @ActorType
    abstract static class Slate implements Actor<Slate> {

        protected abstract long mark();

        protected abstract void mark(long value);

        protected abstract long strokes();

        protected abstract void strokes(long value);

        @Spawn
        void hang(Hang hang) {
            mark(MARK);
        }

        @Spawn
        void stack(Stack stack) {}

        @Receive
        void stroke(Stroke stroke) {
            strokes(strokes() + 1);
            STROKES.incrementAndGet();
        }

        record Hang() implements Spawning<Slate> {}

        /** A blank slate. */
        record Stack() implements Spawning<Slate> {}

        @Essential
        record Stroke() implements Message<Slate> {}
    }

    /** Writes on the slate when the test wants it: a system that stops takes no messages from outside. */
    @ActorType
    abstract static class Pupil implements Actor<Pupil> {

        @Spawn
        void enter(Enter enter, World world) {
            world.send(id(), new Look(enter.slate()));
        }

        @Receive
        void look(Look look, World world) {
            if (WANTED.getAndSet(false)) {
                world.send(look.slate(), new Slate.Stroke());
            }
            world.send(id(), look);
        }

        record Enter(Id<Slate> slate) implements Spawning<Pupil> {}

        @Essential
        record Look(Id<Slate> slate) implements Message<Pupil> {}
    }

    /** Between the checksum of the slate's chunk and its write, has a handler change the slate. */
    private final class SlowDisk extends Disk {

        private final boolean fails;
        private final Duration delay;

        SlowDisk(boolean fails) {
            this(fails, Duration.ZERO);
        }

        SlowDisk(boolean fails, Duration delay) {
            this.fails = fails;
            this.delay = delay;
        }

        @Override
        public void write(FileChannel file, ByteBuffer bytes) throws IOException {
            if (IntStream.range(0, bytes.limit() / Long.BYTES).anyMatch(i -> bytes.getLong(i * Long.BYTES) == MARK)) {
                long before = STROKES.get();
                WANTED.set(true);
                await().pollDelay(delay).until(() -> STROKES.get() > before || workerWaits());
                if (fails) {
                    throw new IOException("The disk fails on purpose");
                }
            }
            super.write(file, bytes);
        }
    }

    private boolean workerWaits() {
        boolean waits = Arrays.stream(worker.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("awaitReturn"));
        workerWaited |= waits;
        return waits;
    }

    private Engine start(Disk disk) {
        return start(disk, new ActorSystemBuilder(), SnapshotSettings.PATIENCE);
    }

    private Engine start(Disk disk, ActorSystemBuilder builder, Duration patience) {
        builder.workers(1)
                .partitions(1)
                .threads(task -> worker = new Thread(task))
                .actorType(Slate.class)
                .actorType(Pupil.class)
                .snapshots(SnapshotSettings.in(directory).patience(patience));
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, disk));
        Engine system = builder.start();
        system.trySpawn(new Pupil.Enter(system.trySpawn(new Slate.Hang()).join())).join();
        return system;
    }

    @Test
    void onlyTheLastSnapshotBorrowsChunksAndNoHandlerChangesThem() {
        Engine system = start(new SlowDisk(false));
        try {
            system.snapshot().join();
            assertThat(workerWaited).isFalse();
        } finally {
            system.stop(Duration.ZERO);
        }

        assertThat(SnapshotDirectory.snapshots(directory)).hasSize(2)
                .allSatisfy(snapshot -> SnapshotReader.open(snapshot).verify(Set.of()));
        assertThat(workerWaited).isTrue();
    }

    /** The blank slates fill so many chunks that some are still to be borrowed when the handler begins to wait. */
    @Test
    @Slow
    void aHandlerThatWaitsForASlowDiskDoesNotFailTheLastSnapshot() {
        Duration patience = Duration.ofSeconds(1);
        Engine system = start(new SlowDisk(false, patience.multipliedBy(2)), new ActorSystemBuilder().chunkBytes(4096),
                patience);
        IntStream.range(0, 50_000).forEach(_ -> system.spawn(new Slate.Stack()));
        system.trySpawn(new Slate.Stack()).join();

        system.stop(Duration.ZERO);

        assertThat(workerWaited).isTrue();
        assertThat(system.snapshots().orElseThrow().failure()).isEmpty();
        assertThat(SnapshotDirectory.snapshots(directory)).hasSize(1);
    }

    @Test
    void aLastSnapshotThatFailsReturnsWhatItBorrowed() {
        start(new SlowDisk(true)).stop(Duration.ZERO);

        assertThat(SnapshotDirectory.snapshots(directory)).isEmpty();
        assertThat(workerWaited).isTrue();
        await().until(() -> !worker.isAlive());
    }
}
