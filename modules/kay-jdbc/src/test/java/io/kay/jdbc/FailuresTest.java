package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.JournalException;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.door.Lease;
import io.kay.jdbc.DatabaseProxy.Fault;
import io.kay.remote.ClaimedDomain;

/** What happens when an owner, the network or the database fails. */
@Slow
@Promise(page = "docs/postgresql.md",
        value = "On PostgreSQL, a former owner is fenced, an outage loses nothing, and lost commits are noticed")
@Promise(page = "docs/backups.md", value = "A backup of PostgreSQL opens as it was")
class FailuresTest extends StoreFixture {

    private static final String MARK = "marked commit";
    private static final String MARKED = "kay_log where position('" + MARK + "' in body) > 0";
    private static final String AWAITING_STANDBY =
            "pg_stat_activity where wait_event = 'SyncRep' and application_name = 'kay:commits'";

    private static CompletableFuture<Void> commit(ClaimedDomain claim, String text) {
        claim.append(StandardCharsets.UTF_8.encode(text));
        return CompletableFuture.runAsync(claim::flush, Thread::startVirtualThread);
    }

    @ParameterizedTest
    @ValueSource(strings = {"write", "read", "snapshot"})
    void anOwnerThatWakesAfterATakeoverAnswersAndChangesNothing(String call) throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        Engine frozen = start(store(network.source(), settings()));
        Id<Tally> id = fill(frozen, 1).getFirst();
        frozen.snapshot().join();
        network.cut();
        try (Engine successor = start(store())) {
            assertThat(add(successor, id, 10)).isEqualTo(11);
        }
        var before = contents();

        CompletableFuture<?> late = switch (call) {
            case "write" -> frozen.ask(id, new Tally.Add(100));
            case "read" -> frozen.ask(id, new Tally.Read());
            default -> frozen.snapshot();
        };
        network.leadTo(Postgres.port());

        assertThatThrownBy(late::join).hasMessageContaining("Another system has taken over domain 0");
        frozen.close();
        assertThat(frozen.snapshots().orElseThrow().closed().join()).isFalse();
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void anIdleOwnerNoticesATakeover() {
        Engine idle = start(store());

        start(store());

        await().untilAsserted(() -> assertThat(failure(idle)).hasMessageContaining("has taken over"));
    }

    @Test
    void twoHundredTakeoversBesideARunningAppendMissNoBatch() {
        JdbcStore store = store();
        Session claims = closing(store.session("claims"));
        LogWriter writer = closing(new LogWriter(store.session("commits"), LONG));
        Supplier<Ownership> claim =
                () -> claims.call("No claim", sql -> sql.transaction(_ -> Ownership.take(sql, 0, 0)));
        Ownership owner = claim.get();
        for (int takeover = 0; takeover < 200; takeover++) {
            Backlog backlog = new Backlog(owner, new Lease(Lease.Clocks.SYSTEM, false, false));
            writer.add(backlog);
            AtomicLong acknowledged = new AtomicLong();
            CompletableFuture<Void> appending = new CompletableFuture<>();
            var ended = CompletableFuture.runAsync(() -> {
                while (true) {
                    backlog.append(Body.of(new byte[20_000]));
                    writer.wake();
                    backlog.await(backlog.position(), 0, writer::outage);
                    acknowledged.set(backlog.position());
                    appending.complete(null);
                }
            }, Thread::startVirtualThread);
            CompletableFuture.anyOf(appending, ended).join();

            Ownership next = claim.get();

            assertThatThrownBy(ended::join).hasMessageContaining("has taken over");
            assertThat(acknowledged.get()).isLessThan(next.seq());
            assertThat(count("kay_log where octet_length(body) > 20000 and domain = 0 and seq > " + owner.seq()))
                    .isEqualTo(next.seq() - owner.seq() - 1);
            owner = next;
        }
    }

    /** The order that the test above meets only by chance. */
    @Test
    void anAppendWaitsForAClaimThatIsUnderWayAndIsThenRefused() throws SQLException {
        ClaimedDomain old = store().claim(0, 0);
        Statement claimer = closing(database.getConnection()).createStatement();
        claimer.execute("begin; update " + schema + ".kay_domain set epoch = 2, owner = 2");

        var append = commit(old, MARK);
        await().until(() -> append.isDone() || count("pg_stat_activity where wait_event_type = 'Lock'") > 0);
        claimer.execute("commit");

        assertThatThrownBy(append::join).hasMessageContaining("has taken over");
        assertThat(count(MARKED)).isZero();
    }

    @Test
    void theDomainsOfAPodShareATransactionAndAFencedOneHoldsUpNoOther() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        JdbcStore pod = store(network.source(), settings().domains(8));
        List<ClaimedDomain> claims = IntStream.range(0, 8).mapToObj(domain -> pod.claim(domain, 1)).toList();
        network.cut();
        store(database, settings().domains(8)).claim(0, 2);

        var commits = claims.stream().map(claim -> commit(claim, MARK)).toList();
        awaitFailedRound(pod); // it may have begun before the last of them
        network.leadTo(Postgres.port());

        commits.subList(1, 8).forEach(CompletableFuture::join);
        assertThatThrownBy(commits.getFirst()::join).hasMessageContaining("has taken over domain 0");
        assertThat(sql("select count(*) from " + MARKED + " group by xmin::text")).containsExactly("7");
    }

    private static void awaitFailedRound(JdbcStore store) {
        var before = store.failure().map(Throwable::getCause);
        await().until(() -> !store.failure().map(Throwable::getCause).equals(before));
    }

    @Test
    void aClaimEndsTheConnectionOfAPodThatDiedInsideAnAppend() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        ClaimedDomain dying = store(network.source(), settings()).claim(0, 0);
        network.failAt(MARK, Fault.FALL_SILENT);
        var unfinished = commit(dying, MARK);
        await().until(() -> count("kay_domain where xmax::text <> '0'") == 1);

        commit(store().claim(0, 0), "next").join();

        assertThat(unfinished).isNotDone();
        assertThat(count(MARKED)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void anAppendWithoutAnAnswerIsRepeatedAndTakesEffectOnce(Fault fault) throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        JdbcStore store = store(network.source(), settings());
        ClaimedDomain claim = store.claim(0, 0);
        network.failAt(MARK, fault);
        var append = commit(claim, MARK);
        await().until(() -> store.failure().isPresent() && (fault == Fault.FALL_SILENT || count(MARKED) == 1));
        List<String> firstWrite = sql("select xmin from " + MARKED);
        assertThat(append).isNotDone();

        network.admitTo(Postgres.port());

        append.join();
        assertThat(sql("select xmin from " + MARKED)).as("written again, which waits for the standby")
                .hasSize(1)
                .isNotEqualTo(firstWrite);
    }

    @Test
    void aCommitIsNotAcknowledgedIfItsWaitForTheStandbyIsCancelled() {
        JdbcStore store = store();
        ClaimedDomain claim = store.claim(0, 0);
        CompletableFuture<Void> append;
        try {
            sql("alter system set synchronous_standby_names = 'absent'");
            sql("select pg_reload_conf()");
            do { // until the server has reloaded
                var attempt = commit(claim, MARK);
                await().until(() -> attempt.isDone() || count(AWAITING_STANDBY) > 0);
                append = attempt;
            } while (append.isDone());

            sql("select pg_cancel_backend(pid) from " + AWAITING_STANDBY);

            var cancelled = append;
            await().until(() -> cancelled.isDone() || (store.failure().isPresent() && count(AWAITING_STANDBY) > 0));
            assertThat(append).isNotDone();
        } finally {
            sql("alter system reset synchronous_standby_names");
            sql("select pg_reload_conf()");
        }
        append.join();
    }

    @Test
    void aShortAbsenceOfTheDatabaseOnlyDelaysAnswers() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        JdbcStore store = store(network.source(), settings());
        Engine system = start(store);
        Id<Tally> id = fill(system, 1).getFirst();

        network.cut();
        var answer = system.ask(id, new Tally.Add(1));
        awaitFailedRound(store);
        assertThat(answer).isNotDone();
        network.leadTo(Postgres.port());

        assertThat(answer.join()).isEqualTo(2);
        assertThat(store.failure()).isEmpty();
        assertThat(system.snapshots().orElseThrow().commits().orElseThrow().failures()).isZero();
    }

    @Test
    void duringALongAbsenceCallsAreRefusedAndAfterItTheSystemGoesOn() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        Engine system = start(store(network.source(), settings().timeout(AT_ONCE)));
        Id<Tally> id = fill(system, 1).getFirst();

        network.cut();
        var held = system.ask(id, new Tally.Add(1));
        await().until(() -> system.snapshots().orElseThrow().failures() > 0);
        assertThatThrownBy(() -> system.spawn(new Tally.Begin(1000))).isInstanceOf(JournalException.class)
                .hasMessageContaining("PostgreSQL takes no commits");
        assertThat(held).isNotDone();
        network.leadTo(Postgres.port());

        assertThat(held.join()).isEqualTo(2);
        assertThat(add(system, id, 10)).isEqualTo(12);
        assertThat(failure(system)).isNull();
        assertThat(total(start(store()))).isEqualTo(12);
    }

    @Test
    void aSystemStopsWithoutItsDatabaseAndLosesNothing() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        Engine system = start(store(network.source(), settings().timeout(AT_ONCE)));
        fill(system, 3);

        network.cut();
        system.close();

        assertThat(system.snapshots().orElseThrow().closed().join()).isFalse();
        assertThat(total(start(store()))).isEqualTo(6);
    }

    @Test
    void anUploadThatFailsHalfWayLeavesThePreviousSnapshotAndItsLog() {
        Engine system = start(store());
        Id<Tally> id = fill(system, 10_000).getFirst();
        sql("alter table kay_snapshot add constraint full_disk check (false) not valid");

        assertThatThrownBy(system.snapshot()::join).hasMessageContainingAll("cannot be uploaded", "full_disk");
        add(system, id, 1);

        sql("alter table kay_snapshot drop constraint full_disk");
        assertThat(total(start(store()))).isEqualTo(50_005_001);
    }

    @Test
    void aLivingOwnerStopsIfAStandbyTakesOverThatLacksItsCommits() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        JdbcStore store = store(network.source(), settings());
        Engine system = start(store);
        Id<Tally> id = fill(system, 1).getFirst();
        int standby = Postgres.startLaggingStandby();
        try {
            add(system, id, 10);
            network.leadTo(standby);
            var answer = system.ask(id, new Tally.Add(100));
            await().until(() -> store.failure().filter(e -> e.getMessage().contains("is a standby")).isPresent());

            Postgres.promoteStandby();

            assertThatThrownBy(answer::join).hasMessageContaining("The database has lost acknowledged commits");
            acceptLoss(network.source());
            try (Engine next = start(store(network.source(), settings()))) {
                assertThat(read(next, id)).isOne();
            }
        } finally {
            Postgres.removeStandby();
        }
    }

    @Test
    void aClaimDoesNotDownloadFromAFormerPrimary() throws IOException {
        Id<Tally> id = fill(start(store()), 1).getFirst();
        DatabaseProxy network = closing(new DatabaseProxy());
        JdbcStore next = store(network.source(), settings());
        next.claim(0, 0).confirm(); // opens all three connections
        int promoted = Postgres.startLaggingStandby();
        try {
            Postgres.promoteStandby();
            try (Engine between = start(store(Postgres.source(promoted), settings()))) {
                add(between, id, 10);
            }
            network.admitTo(promoted);
            sql("select pg_terminate_backend(pid, 60000) from pg_stat_activity"
                    + " where application_name in ('kay:claims', 'kay:commits')");

            try (Engine system = start(next)) {
                assertThat(read(system, id)).isEqualTo(11);
            }
        } finally {
            Postgres.removeStandby();
        }
    }

    private void backUp() {
        Schema.TABLES.forEach(table -> sql("create table copy_of_" + table + " as table " + table));
    }

    private void restore() {
        sql(Schema.TABLES.stream()
                .map("delete from %1$s; insert into %1$s overriding system value table copy_of_%1$s"::formatted)
                .collect(Collectors.joining(";")));
    }

    @Test
    void aRestoredBackupOpensAsItWasAndFencesAnOwnerThatOnlyTookASnapshotSince() {
        Engine forgotten = start(store());
        Id<Tally> id = fill(forgotten, 1).getFirst();
        forgotten.snapshot().join();
        backUp();
        forgotten.snapshot().join();

        restore();

        assertThatThrownBy(() -> add(forgotten, id, 1)).hasMessageContaining("has lost acknowledged commits");
        acceptLoss(database);
        assertThat(read(start(store()), id)).isOne();
    }

    @Test
    void twoOwnersAreToldApartIfTheDatabaseGivesAnEpochTwice() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        JdbcStore store = store(network.source(), settings());
        backUp();
        ClaimedDomain first = store.claim(0, 0);
        network.cut();
        restore();
        ClaimedDomain second = store().claim(0, 0);

        var append = commit(first, MARK);
        network.leadTo(Postgres.port());

        assertThatThrownBy(append::join).hasMessageContaining("has lost acknowledged commits");
        commit(second, "next").join();
        assertThat(count(MARKED)).isZero();
    }
}
