package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.LimitExceededException;
import io.kay.RefusedException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.migration.Migration;

/**
 * Values have at most 256 levels, and deeper ones of Fir are still converted. {@code values-fir.zip} has a {@link
 * Forum} with a thread of 3,000 posts, a fee of -5, and one visit at the offset -08:00 of the {@link ChangingZone}.
 */
@Slow
@Promise(page = "docs/changing-actors.md#change-the-type-of-a-field",
        value = "Deep values of an earlier release are converted, and unreadable ones refuse the start")
class DeepValuesTest {

    @TempDir private Path directory;

    record Post(int likes, String note, List<Post> replies) {}

    record Money(long cents) {}

    record Link(@Nullable Link next) {}

    record Board(List<Post> threads) {}

    private static Post thread(int levels) {
        Post top = new Post(0, "", List.of());
        for (int i = 1; i < levels; i++) {
            top = new Post(i, "x", List.of(top));
        }
        return top;
    }

    @ActorType(name = "Forum")
    static class Forum {
        @Key private long key;
        private List<Post> posts;
        private Money fee = new Money(0L);
        private Map<ZonedDateTime, String> visits;

        public void post(Post post) { posts.add(post); }

        public void reply(String note) { posts.set(0, new Post(0, note, List.of(posts.getFirst()))); }

        public Post first() { return posts.getFirst(); }
    }

    @ActorType
    static class Site {
        @Key private long key;
        private @Nullable Link chain;
        private Board board = new Board(List.of());

        public void lengthen(int links) {
            for (int i = 0; i < links; i++) {
                chain = new Link(chain);
            }
        }

        public void pin(int levels) { board = new Board(List.of(thread(levels))); }

        public @Nullable Link chain() { return chain; }
    }

    record WiderPost(long likes, List<WiderPost> replies) {
        WiderPost {
            Objects.requireNonNull(replies);
        }
    }

    @ActorType(name = "Forum")
    static class WiderForum {
        @Key private long key;
        private List<WiderPost> posts;
        private Money fee = new Money(0L);
        private Map<ZonedDateTime, String> visits;

        public long likes() {
            long sum = 0;
            for (List<WiderPost> level = posts; !level.isEmpty(); level = level.getFirst().replies()) {
                sum += level.getFirst().likes();
            }
            return sum;
        }
    }

    private ActorSystemBuilder builder(Class<?> type) {
        return new ActorSystemBuilder().actorType(type)
                .workers(1)
                .partitions(1)
                .failurePolicy(FailurePolicy.UNDO)
                .askTimeout(Duration.ofMinutes(2))
                .discardFields(Set.of("Forum.posts.note", "Forum.posts.replies.note"))
                .snapshots(SnapshotSettings.in(directory));
    }

    private <A> List<String> run(Class<A> type, Consumer<A> calls) {
        try (Engine system = builder(type).start()) {
            calls.accept(system.actors(type).of(1L));
            return system.restoreReport();
        }
    }

    private void openStateOfFir() throws IOException {
        var _ = ChangingZone.at(-8);
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/stored/values-fir.zip"));
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = directory.resolve(file.toString().substring(1));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    @Test
    void stateTakesTheLevelsThatAMessageTakes() {
        run(Forum.class, forum -> {
            assertThatThrownBy(() -> forum.post(thread(257))).isInstanceOf(LimitExceededException.class)
                    .hasMessageContaining("A Post has more than 256 levels");
            forum.post(thread(256));

            assertThatThrownBy(() -> forum.reply("one more")).isInstanceOf(RefusedException.class)
                    .hasMessageContaining("A Post has more than 256 levels");
            assertThat(forum.first().likes()).isEqualTo(255);
        });

        run(WiderForum.class, forum -> assertThat(forum.likes()).isEqualTo(255 * 256 / 2));
    }

    @Test
    void theLimitIsTheSameWhereverTheValueBegins() {
        run(Site.class, site -> {
            site.lengthen(256);
            site.pin(256);

            assertThatThrownBy(() -> site.lengthen(1)).hasStackTraceContaining("A Link has more than 256 levels");
            assertThatThrownBy(() -> site.pin(257)).hasStackTraceContaining("A Post has more than 256 levels");
            assertThat(site.chain()).isNotNull();
        });
    }

    @Test
    void aDeeperValueOfFirIsConvertedAndRead() throws IOException {
        openStateOfFir();

        assertThat(run(WiderForum.class, forum -> assertThat(forum.likes()).isEqualTo(2999 * 3000 / 2)))
                .contains("Forum.posts.note: 1 value dropped", "Forum.posts.replies.note: 2998 values dropped");
    }

    @ActorType(name = "Forum")
    static class FlatForum {
        @Key private long key;
        private List<Integer> likes;
        private Money fee = new Money(0L);
        private Map<ZonedDateTime, String> visits;

        @Migration(1)
        void flatten(List<Post> posts) {
            for (List<Post> level = posts; !level.isEmpty(); level = level.getFirst().replies()) {
                likes.add(level.getFirst().likes());
            }
        }

        public int posts() { return likes.size(); }

        public @Nullable String visitor(ZonedDateTime time) { return visits.get(time); }
    }

    @Test
    void aMigrationCanFlattenIt() throws IOException {
        openStateOfFir();

        run(FlatForum.class, forum -> assertThat(forum.posts()).isEqualTo(3000));
    }

    @Test
    void aZonedKeyOfFirIsFoundUnderOtherRules() throws IOException {
        openStateOfFir();
        ZonedDateTime visit = ZonedDateTime.of(2027, 12, 1, 11, 0, 0, 0, ChangingZone.at(-7));

        run(FlatForum.class, forum -> assertThat(forum.visitor(visit)).isEqualTo("ann"));
    }

    record Price(long cents) {
        Price {
            Objects.checkIndex(cents, Long.MAX_VALUE);
        }
    }

    record TaxedPrice(long cents, int tax) {
        TaxedPrice {
            Objects.checkIndex(cents, Long.MAX_VALUE);
        }
    }

    @ActorType(name = "Forum")
    static class StrictForum {
        @Key private long key;
        private List<Post> posts;
        @SuppressWarnings("kay") private Price fee; // may stay unset
        private Map<ZonedDateTime, String> visits;

        public int likes() { return posts.getFirst().likes(); }
    }

    @ActorType(name = "Forum")
    static class TaxedForum {
        @Key private long key;
        private List<Post> posts;
        @SuppressWarnings("kay") private TaxedPrice fee; // may stay unset
        private Map<ZonedDateTime, String> visits;

        public int size() { return posts.size(); }
    }

    @Test
    void anUnreadableValueOfFirRefusesTheStartUnlessItsClassMayHaveStoredIt() throws IOException {
        openStateOfFir();
        Set<String> fee = Set.of("Forum.fee");

        assertThatThrownBy(builder(TaxedForum.class).discardFields(fee)::dryRun).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("Forum.fee has a value that its class rejects");
        assertThatThrownBy(builder(StrictForum.class)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("Forum.fee has a value that its class rejects",
                        "add Forum.fee to kay.snapshot.discard-fields");

        builder(StrictForum.class).discardFields(fee).start().close();
        run(StrictForum.class, forum -> assertThat(forum.likes()).isEqualTo(2999));
    }
}
