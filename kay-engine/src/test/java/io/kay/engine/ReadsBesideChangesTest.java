package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** The answer of an instance waits for its own uncommitted changes, and not for those of its neighbours. */
class ReadsBesideChangesTest {

    private static final int FIRST = 0;
    private static final int OTHER = 1;
    private static final int LAST = 2;

    private Engine system;
    private Actors<Sign> signs;

    @ActorType(partitions = 1)
    public static class Sign {

        @Key private int number;
        private String text = "aaaa";
        private List<Integer> marks = new ArrayList<>(List.of(0));

        public boolean write(String next) {
            text = next;
            return true;
        }

        public boolean mark() {
            marks.set(0, 1);
            return true;
        }

        public Fate remove() {
            return Fate.DIE;
        }

        public String text() {
            return text;
        }

        public String read() {
            return text + marks;
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) {
        system = new ActorSystemBuilder().actorType(Sign.class)
                .snapshots(SnapshotSettings.in(directory))
                .commits(true)
                .start();
        signs = system.actors(Sign.class);
        for (int number : List.of(FIRST, OTHER, LAST)) {
            signs.of(number).write("new"); // only a change makes an instance
            signs.of(number).write("aaaa");
        }
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private void assertOnlyItsOwnReadWaits(int changed, Consumer<Integer> change, String expected) {
        CompletableFuture<String> own;
        try (HeldCommits commits = new HeldCommits(system)) {
            change.accept(changed);
            own = signs.ask(changed, Sign::read);

            assertThat(signs.of(OTHER).text()).isEqualTo("aaaa");
            commits.awaitHeld(2);
            assertThat(own).isNotDone();
        }
        assertThat(own.join()).isEqualTo(expected);
    }

    @Test
    void aTextThatKeepsItsLength() {
        assertOnlyItsOwnReadWaits(FIRST, key -> signs.ask(key, sign -> sign.write("bbbb")).isDone(), "bbbb[0]");
    }

    @Test
    void anElementOfAList() {
        assertOnlyItsOwnReadWaits(FIRST, key -> signs.ask(key, Sign::mark).isDone(), "aaaa[1]");
    }

    @Test
    void aBirth() {
        assertOnlyItsOwnReadWaits(7, key -> signs.ask(key, Sign::mark).isDone(), "aaaa[1]");
    }

    @Test
    void anInstanceThatMovesToTheRowOfADeadOneStillWaits() {
        CompletableFuture<String> moved;
        try (HeldCommits commits = new HeldCommits(system)) {
            var _ = signs.ask(LAST, sign -> sign.write("bbbb"));
            var _ = signs.run(FIRST, Sign::remove);
            moved = signs.ask(LAST, Sign::read);

            commits.awaitHeld(3);
            assertThat(moved).isNotDone();
        }
        assertThat(moved.join()).isEqualTo("bbbb[0]");
    }
}
