package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.memory.ChunkStorage;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;

/** Under the policy undo, a full memory fails only new work, and what was acknowledged is done once there is room. */
class ReserveTest {

    private static final long LIMIT = 8 << 20;

    @ActorType(partitions = 1)
    abstract static class Page implements Actor<Page> {

        record Write() implements Spawning<Page> {}

        record Burn() implements Message<Page> {}

        @MaxLength(1000)
        abstract String text();

        abstract void text(String value);

        @Spawn
        void write(Write write) {
            text("written");
        }

        @Receive
        Fate burn(Burn burn) {
            return Fate.DIE;
        }
    }

    @ActorType(partitions = 1)
    abstract static class Album implements Actor<Album> {

        record Open(@Key String name) implements KeyedSpawning<Album> {}

        record Store(int bytes) implements Message<Album> {}

        record Print(int pages) implements Message<Album> {}

        record Size() implements Question<Album, Integer> {}

        @Key
        abstract String name();

        abstract byte[] bytes();

        abstract void bytes(byte[] value);

        @Spawn
        void open(Open open) {}

        @Receive
        void store(Store store) {
            bytes(new byte[store.bytes()]);
        }

        @Receive
        void print(Print print, World world) {
            for (int i = 0; i < print.pages(); i++) {
                var _ = world.spawn(new Page.Write());
            }
        }

        @Receive
        int size(Size size) {
            return bytes().length;
        }
    }

    private static ActorTestKit start(long limit, Consumer<ActorSystemBuilder> more) {
        ActorTestKit kay = ActorTestKit.of(Page.class, Album.class)
                .failurePolicy(FailurePolicy.UNDO)
                .settings(builder -> more
                        .accept(builder.memoryLimit(limit).chunkBytes(ChunkStorage.chunkBytesFor(limit))))
                .inOrder();
        kay.allowFailures();
        return kay;
    }

    /** Returns how many births have found room. */
    private static int fill(IntConsumer birth) {
        for (int born = 0;; born++) {
            try {
                birth.accept(born);
            } catch (HandlerFailedException full) {
                assertThat(full).hasMessageContainingAll("was not done", "kay.memory-limit");
                return born;
            }
        }
    }

    @Test
    void aBirthWithoutRoomForItsRowOrItsKeyFailsAlone() {
        try (ActorTestKit kay = start(LIMIT, _ -> {})) {
            IntFunction<Album.Open> album = number -> new Album.Open(number + "x".repeat(200));
            kay.send(kay.findOrSpawn(album.apply(-1)), new Album.Store(7));
            int pages = fill(_ -> kay.trySpawn(new Page.Write()));
            int albums = fill(number -> kay.ask(album.apply(number), new Album.Size()));

            assertThat(((Engine) kay.system()).inspector().memory().full()).isTrue();
            assertThat(kay.system().actors(Page.class).count()).isEqualTo(pages);
            assertThat(kay.system().actors(Album.class).count()).isEqualTo(albums + 1);
            assertThat(kay.ask(album.apply(-1), new Album.Size())).isEqualTo(7);

            kay.send(kay.system().all(Page.class), new Page.Burn());
            kay.run();
            assertThat(kay.ask(album.apply(albums), new Album.Size())).isZero();
        }
    }

    @Test
    void aMessageThatExceedsTheReserveIsParkedUntilThereIsRoomAndOnlyItsClassIsRefused() {
        try (ActorTestKit kay = start(LIMIT, _ -> {})) {
            Id<Album> album = kay.findOrSpawn(new Album.Open("a"));
            fill(_ -> kay.trySpawn(new Page.Write()));

            kay.send(album, new Album.Store(1 << 20));
            kay.advance(Duration.ofMinutes(5));
            assertThat(kay.ask(album, new Album.Size())).isZero();
            assertThatThrownBy(() -> kay.send(album, new Album.Store(1))).isInstanceOf(InboxFullException.class)
                    .hasMessageContainingAll("Store was not sent", "kay.memory-limit");

            kay.send(kay.system().all(Page.class), new Page.Burn());
            kay.advance(Duration.ofSeconds(6));
            assertThat(kay.ask(album, new Album.Size())).isEqualTo(1 << 20);
            kay.send(album, new Album.Store(1));
        }
    }

    @Test
    void birthsWhoseIdsAreInUseWaitForRoom() {
        try (ActorTestKit kay = start(LIMIT, _ -> {})) {
            Id<Album> album = kay.findOrSpawn(new Album.Open("a"));
            kay.send(album, new Album.Store(3 << 19));
            int pages = fill(_ -> kay.trySpawn(new Page.Write()));

            kay.allowPanics();
            kay.send(album, new Album.Print(500));
            kay.advance(Duration.ofMinutes(2));
            assertThat(kay.system().actors(Page.class).count()).isLessThan(pages + 500);

            kay.send(album, new Album.Store(0));
            kay.advance(Duration.ofSeconds(11));
            assertThat(kay.system().actors(Page.class).count()).isEqualTo(pages + 500);
            assertThat(kay.system().panics()).isEmpty();
        }
    }

    @Test
    void theSmallChunksOfALowLimitAreJoinedUnderAHighOne(@TempDir Path directory) throws IOException {
        Consumer<ActorSystemBuilder> stored = builder -> builder.snapshots(SnapshotSettings.in(directory).keep(1));
        int pages;
        try (ActorTestKit kay = start(LIMIT, stored)) {
            pages = fill(_ -> kay.trySpawn(new Page.Write()));
        }
        try (ActorTestKit kay = start(1 << 30, stored)) {
            assertThat(Query.from(kay.system().actors(Page.class)).list().join()).hasSize(pages)
                    .allMatch(row -> row.toString().contains("written"));
        }
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(file -> file.getFileName().toString().startsWith("rows-"))).hasSizeBetween(1, 2);
        }
    }
}
