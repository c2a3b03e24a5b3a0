package io.kay.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Alarm;
import io.kay.SnapshotException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.migration.Migration;

/** A state that one release has saved, opened by the next. */
@Slow
@Promise(page = "docs/migrations.md", value = "A state that a test has saved is migrated or refused as in production")
class SavedStateTest {

    @ActorType(name = "Member")
    static class First {
        @Key private String login;
        private String name = "";
        private long points;
        private Alarm bonus;

        public void join(String fullName) {
            name = fullName;
            bonus.after(Duration.ofHours(2));
        }

        @OnAlarm("bonus")
        void reward() { points += 5; }
    }

    @ActorType(name = "Member")
    static class Second {
        private World world;
        @Key private String login;
        private String given = "";
        private String family = "";
        private BigDecimal points = BigDecimal.ZERO;
        private Alarm bonus;

        @Migration(1)
        void splitName(String name) {
            given += name.substring(0, name.indexOf(' '));
            family += name.substring(name.indexOf(' ') + 1);
        }

        @OnAlarm("bonus")
        void reward() { points = points.add(BigDecimal.TEN); }

        public String show() { return family + ", " + given + ": " + points + " at " + world.now(); }
    }

    @ActorType(name = "Club")
    static class Other {
        @Key private String name;

        public String name() { return name; }
    }

    @TempDir private Path folder;

    private Path save() {
        Path file = folder.resolve("states/first.zip");
        try (ActorTestKit kay = ActorTestKit.of(First.class).commits().seed(1)) {
            kay.advance(Duration.ofDays(30));
            kay.actors(First.class).send("ann", member -> member.join("Ann Lee"));
            kay.saveState(file);
            kay.actors(First.class).of("ann").join("Not Saved");
        }
        return file;
    }

    @Test
    void eachSeedMigratesTheSavedStateAndGoesOnAtItsTime() {
        ActorTestKit.of(Second.class).savedState(save()).seeds(3, kay -> {
            Second ann = kay.actors(Second.class).of("ann");
            kay.crash();
            assertThat(ann.show()).isEqualTo("Lee, Ann: 0 at 2026-01-31T00:00:00Z");

            kay.advance(Duration.ofHours(3));

            assertThat(ann.show()).isEqualTo("Lee, Ann: 10 at 2026-01-31T03:00:00Z");
        });
    }

    @Test
    void aRemovedTypeIsRefusedAsInProductionUnlessItIsDiscarded() {
        Path file = save();
        ActorTestKitBuilder kit = ActorTestKit.of(Other.class);

        assertThatThrownBy(kit.savedState(file)::inOrder).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("1 instances of Member");
        kit.savedState(file, settings -> settings.discardTypes(Set.of("Member")))
                .seeds(1, kay -> assertThat(kay.count(Other.class)).isZero());
    }

    @Test
    void eachMistakeIsNamedWithItsWayOut() throws IOException {
        ActorTestKitBuilder kit = ActorTestKit.of(First.class);
        Path text = Files.writeString(folder.resolve("notes.txt"), "no zip");

        assertThatThrownBy(() -> kit.savedState(folder.resolve("gone.zip")))
                .hasMessageContaining("gone.zip cannot be read");
        assertThatThrownBy(() -> kit.savedState(text)).hasMessageContaining("notes.txt is no saved state");
        try (ActorTestKit kay = kit.inOrder()) {
            assertThatThrownBy(() -> kay.saveState(text)).hasMessageContaining("saveState needs commits");
        }
    }
}
