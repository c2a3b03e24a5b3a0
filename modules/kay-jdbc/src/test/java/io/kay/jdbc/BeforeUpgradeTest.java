package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.annotation.ActorType;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.remote.StateCopies;
import io.kay.internal.storage.start.StateLocation;
import io.kay.remote.ClaimedDomain;

/** The tables keep the state from before a start that drops values, for its time. */
@Slow
class BeforeUpgradeTest extends StoreFixture {

    private static final String COPIES = "kay_file where name like 'before-upgrade/%'";
    private static final String PIECES = "kay_piece where domain < 0";

    /** {@link Tally} after a rename in an IDE. */
    @ActorType(name = "Tally")
    abstract static class Renamed implements Actor<Renamed> {

        protected abstract long total();

        protected abstract void total(long value);
    }

    private ActorSystemBuilder renamed() {
        return new ActorSystemBuilder().actorType(Renamed.class)
                .workers(1)
                .chunkBytes(16 << 10)
                .commits(true)
                .store(store());
    }

    private ActorSystemBuilder discarding() {
        return renamed().discardFields(Set.of("Tally.sum"));
    }

    /** Leaves a snapshot, and a commit after it. */
    private void crash() {
        JdbcStore store = store();
        Engine system = start(store);
        Id<Tally> id = fill(system, 3000).getFirst();
        system.snapshot().join();
        add(system, id, 100);
        store.close();
    }

    @Test
    void aRenamedFieldChangesNothingAndLeavesTheOwnerAlone() {
        Engine system = start(store());
        Id<Tally> id = fill(system, 10).getFirst();
        system.snapshot().join();

        assertRefused(renamed()::start, "Tally drops sum (10 values) and adds total");
        assertThat(add(system, id, 1)).isEqualTo(2);
    }

    @Test
    void theManualsWayBackBringsAllThatWasCommitted() throws IOException {
        crash();
        try (Engine upgraded = discarding().start()) {
            upgraded.snapshot().join();
        }
        discarding().start().close();
        assertThat(count(COPIES)).isOne();

        Path export = temp.resolve("export");
        store().exportTo(export);
        for (Path entry : Disk.REAL.list(export).stream().filter(StateLocation::isState).toList()) {
            Disk.REAL.deleteTree(entry);
        }
        for (Path entry : Disk.REAL.list(Disk.REAL.list(export.resolve("before-upgrade")).getFirst())) {
            Files.move(entry, export.resolve(entry.getFileName()));
        }
        JdbcStore back = store(database, settings().schema(Postgres.newName()));
        back.importFrom(export);

        assertThat(total(start(back))).isEqualTo(3000 * 3001 / 2 + 100);
    }

    @Test
    void anIdleSystemDeletesTheCopyWithAllItsPieces() {
        crash();
        discarding().start().close();
        assertThat(count(PIECES)).isPositive();

        closing(renamed().keepBeforeUpgrade(Duration.ofSeconds(1)).start());

        await().atMost(LONG).until(() -> count(COPIES) == 0 && count(PIECES) == 0);
    }

    @Test
    void theNextOwnerDeletesThePiecesOfACopyThatWasNotFinished() {
        crash();
        closing(discarding().build());
        sql("delete from " + COPIES);

        assertThat(total(start(store()))).isEqualTo(3000 * 3001 / 2 + 100);
        assertThat(count(PIECES)).isZero();
    }

    @Test
    void aDamagedCopyPreventsNeitherAStartNorAnExport() {
        crash();
        discarding().start().close();
        sql("update kay_file set body = 'torn' where name like 'before-upgrade/%'");

        renamed().start().close();
        store().exportTo(temp.resolve("export"));

        assertThat(StateLocation.hasState(temp.resolve("export"))).isTrue();
        assertThat(temp.resolve("export/before-upgrade")).isEmptyDirectory();
    }

    @Test
    void aCopyTellsItsSnapshotFromAnotherWithTheSameNumber() {
        crash();
        closing(discarding().build());
        ClaimedDomain claim = closing(store().claim(0, 0));
        StateCopies copies = Objects.requireNonNull(claim.copies());
        String name = copies.open().getFirst();
        String snapshot = SnapshotDirectory.snapshots(claim.directory()).getLast().getFileName().toString();

        assertThat(copies.has(name, snapshot)).isTrue();
        assertThat(copies.has(name, "1999" + snapshot.substring(4))).isFalse();
        sql("update kay_file set body = 'torn' where name like 'before-upgrade/%'");
        assertThat(copies.has(name, snapshot)).isFalse();
    }

    @Test
    void aFormerOwnerNeitherMakesNorDeletesACopy() throws IOException {
        crash();
        discarding().start().close();
        ClaimedDomain former = closing(store().claim(0, 0));
        StateCopies copies = Objects.requireNonNull(former.copies());
        String name = copies.open().getFirst();
        List<Path> files = files(former.directory());
        closing(store().claim(0, 0));
        List<Long> before = List.of(count(COPIES), count(PIECES));

        assertThatThrownBy(() -> copies.remove(name, Pace.FULL_SPEED)).isInstanceOf(SnapshotException.class);
        assertThatThrownBy(() -> copies.keep("another", files)).isInstanceOf(SnapshotException.class);
        assertThat(List.of(count(COPIES), count(PIECES))).isEqualTo(before);
    }
}
