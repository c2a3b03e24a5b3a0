package io.kay.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Checksum;
import io.kay.internal.storage.migration.Rollout;
import io.kay.link.DomainIdentity;
import io.kay.migration.Migration;
import io.kay.upgrade.Backfill;

/** What the dry run says about the rolling update of a cluster. */
@Slow
@Promise(page = "docs/releases.md#roll-out", value = "The dry run lists what fails while two versions run")
class RolloutTest {

    private static final String FIRST = "io.kay.versions.RolloutTest.First";

    enum Few { IRON }

    enum More { IRON, GOLD }

    @ActorType(name = "Member")
    static class First {
        @Key private int number;
        private int points;

        public void earn(int more) { points += more; }

        public Few tier() { return Few.IRON; }

        public void spend(int less) { points -= less; }

        public void clear() { points = 0; }
    }

    @ActorType(name = "Member")
    @Formerly(FIRST)
    static class Grown {
        @Key private int number;
        private int points;
        private int visits;
        private @Nullable Integer age;
        private String city = "";
        private List<String> tags;
        @Backfill("0") private int level;

        public void earn(int more, @Backfill("shop") String source) { points += more; }

        public More tier() { return More.GOLD; }

        public void spend(int less, int fee) { points -= less + fee; }

        public void visit() { visits++; }
    }

    @ActorType(name = "Member")
    static class Renamed {
        @Key private int number;
        @Formerly("points") private int score;

        public int score() { return score; }
    }

    @ActorType(name = "Member")
    static class Widened {
        @Key private int number;
        private long points;

        public long points() { return points; }
    }

    @ActorType(name = "Member")
    static class Migrated {
        @Key private int number;
        private int points;

        @Migration(1)
        void doublePoints() { points *= 2; }

        public int points() { return points; }
    }

    @ActorType(name = "Member")
    static class Computed {
        @Key private int number;
        private int points;
        private int stars;

        @Migration(1)
        void countStars() { stars = points / 100; }

        public int stars() { return stars; }
    }

    record Town(String city) {}

    record Place(String city, @Backfill("DE") String country) {}

    @ActorType(name = "Member")
    static class InTown {
        private @Nullable Town home;

        public @Nullable Town home() { return home; }

        public void move(Town to) { home = to; }
    }

    @ActorType(name = "Member")
    @Formerly("io.kay.versions.RolloutTest.InTown")
    static class InPlace {
        private @Nullable Place home;

        public @Nullable Place home() { return home; }

        public void move(Place to) { home = to; }
    }

    @TempDir private Path directory;

    private ActorSystemBuilder builder(Class<?> version) {
        return new ActorSystemBuilder().actorType(version)
                .workers(1)
                .partitions(1)
                .domain(new DomainIdentity(0, 1, 1, Map.of()))
                .snapshots(SnapshotSettings.in(directory));
    }

    private List<String> dryRun(Class<?> from, Class<?> to) {
        builder(from).start().close();
        return builder(to).dryRun().stream().filter(Rollout::isItsLine).toList();
    }

    @Test
    void anEqualVersionHasNoObstacle() {
        assertThat(dryRun(Migrated.class, Migrated.class)).containsExactly("While both versions run, no call fails",
                "The rollout can be undone");
    }

    @Test
    void theStateOfAnEarlierReleaseOfKayNeedsAStopOfAllPods() throws IOException {
        builder(First.class).start().close();
        try (Stream<Path> manifests = Files.find(directory, 2, (file, _) -> file.endsWith("manifest"))) {
            for (Path manifest : manifests.toList()) {
                String text = Files.readString(manifest).replaceFirst("kay-snapshot \\d+", "kay-snapshot 7");
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                int checksum = Checksum.of(bytes, text.lastIndexOf('\n', text.length() - 2) + 1);
                Files.writeString(manifest, text.replaceFirst("\\w+\n\\z", Checksum.show(checksum) + "\n"));
            }
        }

        assertLinesMatch(
                List.of("While both versions run, no new pod starts, .* stop all pods once",
                        "The rollout cannot be undone: the earlier release of kay .*"),
                builder(Grown.class).dryRun().stream().filter(Rollout::isItsLine).toList());
    }

    @Test
    void eachFailingCallIsListedWithItsDirectionAndRemedy() {
        assertLinesMatch(List.of(
                ".*Earn fails from a new pod to an old one if source differs from its @Backfill.*Remedy: .*after.*",
                ".*Spend fails from a new pod to an old one because .* fee. Remedy: .*@Backfill.*",
                ".*Spend fails from an old pod to a new one because .* fee. Remedy: .*@Backfill.*",
                ".*Tier fails from an old pod to a new one if the answer .*GOLD.*Remedy: .*after.*",
                ".*Visit fails from a new pod to an old one because it is new. Remedy: .*after.*",
                ".*Clear fails from an old pod to a new one because it is gone. Remedy: .*@Formerly",
                ".*a query of Member fails if it uses the new field visits. Remedy: .*",
                "The rollout can be undone only .*discard-messages=.*Visit",
                "The rollout can be undone only .*discard-fields=.*Member.visits.*"), dryRun(First.class, Grown.class));
    }

    @Test
    void aCallThatCouldEraseANewComponentIsListed() {
        assertLinesMatch(List.of(
                ".*Home fails from an old pod to a new one if a handler calls it and country in the answer differs.*",
                ".*Move fails from a new pod to an old one if to.country differs from its @Backfill.*",
                ".*Move fails from an old pod to a new one if it passes a record without to.country.*Remedy: .*",
                ">> undoing >>"), dryRun(InTown.class, InPlace.class));
    }

    @Test
    void aMigrationThatOnlyFillsNewFieldsCanBeUndoneWithASetting() {
        assertThat(dryRun(First.class, Computed.class)).noneMatch(line -> line.contains("cannot be undone"))
                .contains("The rollout can be undone only with kay.snapshot.discard-fields=Member.stars,"
                        + "Member.countStars");
    }

    @Test
    void aRenameAWiderTypeAndAMigrationCannotBeUndone() {
        assertThat(dryRun(First.class, Renamed.class).getLast()).contains("cannot be undone", "Member.points");
        assertThat(dryRun(First.class, Widened.class).getLast()).contains("cannot be undone", "types in Member");
        assertThat(dryRun(First.class, Migrated.class).getLast()).contains("cannot be undone", "Member.doublePoints");
    }
}
