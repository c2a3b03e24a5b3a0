package io.kay.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.upgrade.Backfill;

/** A program may change its messages in the same step in which it leaves a released version of kay. */
class ReleasedMessagesTest {

    @TempDir private Path directory;

    @ActorType(name = "Notebook")
    abstract static class Diary implements Actor<Diary> {

        enum Colour {
            BLUE, BLACK, GREEN, RED
        }

        @Formerly("Notebook.Begin")
        record Begin(Colour colour, @Formerly("title") String name, long number) implements Spawning<Diary> {}

        @Formerly({"Notebook.Note", "Notebook.NoteAndCount"})
        record Note(@Backfill("unknown") String author, long value) implements Message<Diary> {}

        record Show() implements Question<Diary, String> {}

        abstract String title();

        abstract void title(String value);

        abstract LongList notes();

        @Spawn
        void begin(Begin begin) {
            title(begin.number() + " " + begin.colour() + " " + begin.name());
        }

        @Receive
        void note(Note note) {
            notes().add(note.value());
        }

        @Receive
        String show(Show show) {
            return title() + ": " + notes().get(0) + ", " + notes().get(1);
        }
    }

    /** Commits store what handlers have done, and leave no message to convert. */
    static List<Path> withJournals() throws IOException {
        return Stored.of("plain")
                .stream()
                .filter(each -> !each.getFileName().toString().startsWith("commits"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("withJournals")
    void journaledBirthsBroadcastsAndQuestionsAreConverted(Path stored) throws IOException {
        List<Long> given = Stored.copy(stored, directory);

        try (ActorSystem system = Writing.builder(directory)
                .snapshots(SnapshotSettings.in(directory).discardMessages(Set.of("Refer", "Burn", "Read")))
                .discardFields(Set.of("Notebook.colour", "Notebook.refersTo", "Notebook.number", "Notebook.weight",
                        "Begin.weight"))
                .actorType(Diary.class)
                .start()) {
            assertThat(system.ask(new Id<Diary>(given.get(161)), new Diary.Show()).join())
                    .isEqualTo("161 BLUE ノート 161: 77, -160");
        }
    }
}
