package io.kay.internal.storage.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.SnapshotException;

class MigrationNoteTest {

    @Test
    void aNoteOfTheFirstVersionHasNoReason() {
        MigrationNote note = MigrationNote.parse("note/1;lines,total;total;true;ab;");

        assertThat(note).isEqualTo(new MigrationNote(Set.of("lines", "total"), Set.of("total"), true, "ab", "", ""));
        assertThat(note.withReason(MigrationNote.DELETED).text())
                .isEqualTo("note/2;lines,total;total;true;ab;;deleted");
    }

    @Test
    void aNewerNoteIsRefused() {
        assertThatThrownBy(() -> MigrationNote.parse("note/3;total")).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("a newer version of kay", "note/3", "Start the version of kay that wrote it");
    }
}
