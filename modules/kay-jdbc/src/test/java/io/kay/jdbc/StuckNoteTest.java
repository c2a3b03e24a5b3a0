package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.engine.Engine;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.start.StuckNote;

/** The note of {@code kay.failures.stuck} reaches a pod that shares no disk with the one that halted. */
class StuckNoteTest extends StoreFixture {

    private List<Id<Tally>> ids = List.of();

    @BeforeEach
    void note() throws IOException {
        try (Engine first = start(store())) {
            ids = fill(first, 2);
        }
        try (SnapshotDirectory halted = SnapshotDirectory.open(store().claim(0, 0))) {
            new StuckNote(halted).write(List.of("io.kay.jdbc.Tally.Add@" + ids.getFirst()));
        }
    }

    private Engine nextPod() {
        return closing(tallies().commits(true).stuck(LONG).store(store()).start());
    }

    @Test
    @Slow
    void theNextPodSetsTheCallAsideAndTheOneAfterItDoesNot() {
        Engine next = nextPod();
        assertThatThrownBy(() -> add(next, ids.getFirst(), 10)).hasCauseInstanceOf(HandlerFailedException.class);
        assertThat(add(next, ids.getLast(), 10)).isEqualTo(12);
        await().until(() -> !store().prefetch(0).resolve("stuck").toFile().exists());
        next.close();

        assertThat(add(nextPod(), ids.getFirst(), 10)).isEqualTo(11);
    }

    @Test
    @Slow
    void aDamagedRowIsIgnored() {
        sql("update kay_file set body = set_byte(body, 20, 0) where name = 'stuck'");

        assertThat(add(nextPod(), ids.getFirst(), 10)).isEqualTo(11);
    }

    @Test
    void aFormerOwnerStoresNone() {
        SnapshotDirectory former = closing(SnapshotDirectory.open(store().claim(0, 0)));
        var _ = nextPod();

        assertThatThrownBy(() -> new StuckNote(former).write(List.of("io.kay.jdbc.Tally.Read@" + ids.getLast())))
                .isInstanceOf(SnapshotException.class);
        assertThat(count("kay_file where position('Tally.Read' in body) > 0")).isZero();
    }
}
