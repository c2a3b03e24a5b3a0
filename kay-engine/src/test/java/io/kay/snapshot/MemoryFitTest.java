package io.kay.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.Set;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Question;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;

/** A snapshot of 16 MB is restored under several memory limits. */
class MemoryFitTest {

    private static final int PHOTOS = 4000;
    private static final int BYTES = 4000;

    @TempDir private Path directory;
    private Id<Photo> last = Id.none();

    @ActorType(name = "photo")
    abstract static class Photo implements Actor<Photo> {

        record Take() implements Spawning<Photo> {}

        record Size() implements Question<Photo, Integer> {}

        abstract byte[] pixels();

        abstract void pixels(byte[] value);

        @Spawn
        void take(Take take) {
            pixels(new byte[BYTES]);
        }

        @Receive
        int size(Size size) {
            return pixels().length;
        }
    }

    @ActorType(name = "photo")
    abstract static class RatedPhoto implements Actor<RatedPhoto> {

        record Rate() implements Spawning<RatedPhoto> {}

        abstract byte[] pixels();

        abstract void pixels(byte[] value);

        abstract long stars();

        abstract void stars(long value);

        @Spawn
        void rate(Rate rate) {
            stars(1);
        }
    }

    private ActorSystemBuilder builder(long megabytes) {
        return FastDisk.use(new ActorSystemBuilder())
                .workers(1)
                .chunkBytes(1 << 20)
                .memoryLimit(megabytes << 20)
                .snapshots(SnapshotSettings.in(directory));
    }

    @BeforeEach
    void save() {
        try (Engine system = builder(64).actorType(Photo.class).start()) {
            for (int i = 0; i < PHOTOS; i++) {
                last = system.spawn(new Photo.Take());
            }
            system.ask(last, new Photo.Size()).join(); // all are born
        }
    }

    private void assertWorksWith(long megabytes) {
        try (Engine system = builder(megabytes).actorType(Photo.class).start()) {
            assertThat(system.ask(last, new Photo.Size()).join()).isEqualTo(BYTES);
            assertThat(system.snapshot().join().instances()).isEqualTo(PHOTOS);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 8, 17})
    @Slow
    void startAndDryRunRefuseWithBothFiguresAndALimitThatWorks(long megabytes) {
        ActorSystemBuilder small = builder(megabytes).actorType(Photo.class);

        Throwable refusal = catchThrowable(small::dryRun);

        assertThat(refusal).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("(16 MB)", "the limit is " + (megabytes << 20), "to at least 22MB");
        assertThatThrownBy(small::start).hasMessage(refusal.getMessage());
        assertWorksWith(22);
    }

    @Test
    void instancesSlightlyAboveTheirShareStartWithAWarning() {
        assertThat(builder(22).actorType(Photo.class).dryRun()).containsExactly("photo: 4000 instances unchanged");
        assertThat(builder(20).actorType(Photo.class).dryRun()).anyMatch(line -> line.contains("cannot grow"));
        assertWorksWith(20);
    }

    @Test
    void aConversionThatDoesNotFitIsRefused() {
        assertThatThrownBy(builder(8).actorType(RatedPhoto.class)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("(16 MB) or more, and the limit is 8388608");
        assertWorksWith(22);
    }

    @Test
    void discardedInstancesNeedNoRoom() {
        assertThat(builder(8).snapshots(SnapshotSettings.in(directory).discardTypes(Set.of("photo"))).dryRun())
                .containsExactly("photo: 4000 instances discarded");
    }

    @Test
    void aLimitWithoutRoomForAMessageIsRefused() {
        assertThatThrownBy(new ActorSystemBuilder().memoryLimit(4096)::start)
                .hasMessageContaining("is 4096 bytes, but the first message needs 1048576");
    }
}
