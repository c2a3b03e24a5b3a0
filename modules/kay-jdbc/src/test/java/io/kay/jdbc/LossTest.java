package io.kay.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.cluster.ClusterException;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.remote.ClaimedDomain;

/** A commit of one domain may be an effect of any earlier commit of another. No server gets it without that cause. */
@Slow
class LossTest extends StoreFixture {

    private static final String CAUSE = "the cause";
    private static final String EFFECT = "the effect";
    private static final String LOST = "has lost acknowledged commits";
    private static final String ACCEPT = "delete from kay_entry where token = 2";
    private static final String RESTARTS = "start again from what it has";

    private int standby;

    private final class Pod {

        final DatabaseProxy network = closing(new DatabaseProxy());
        final JdbcStore store = store(network.source(), settings().domains(2));
        final ClaimedDomain domain;

        Pod(int number) throws IOException {
            domain = store.claim(number, 1);
            domain.confirm();
        }

        /** Or until the commit has an outcome, so that a wrong one fails the test at once. */
        void awaitRollCall(CompletableFuture<?> commit) {
            await().until(() -> commit.isDone()
                    || store.failure().filter(e -> e.getMessage().contains("have yet to confirm")).isPresent());
            assertThat(commit).isNotDone();
        }
    }

    @AfterEach
    void removeStandby() {
        if (standby != 0) {
            Postgres.removeStandby();
        }
    }

    private void promoteCopy() {
        standby = Postgres.startLaggingStandby();
        Postgres.promoteStandby();
    }

    private static CompletableFuture<Void> commit(ClaimedDomain claim, String text) {
        claim.append(UTF_8.encode(text));
        return CompletableFuture.runAsync(claim::flush, Thread::startVirtualThread);
    }

    private boolean has(int port, String text) throws SQLException {
        try (Connection connection = Postgres.source(port).getConnection();
                ResultSet rows = connection.createStatement()
                        .executeQuery("select from (select body from %1$s.kay_log union select body from %1$s.kay_file)"
                                .formatted(schema) + " b where position('" + text + "' in body) > 0")) {
            return rows.next();
        }
    }

    private void backUp() {
        Schema.TABLES.forEach(table -> sql("create table copy_of_" + table + " as table " + table));
    }

    /** No connection breaks, just as when a pooler changes the server. */
    private void restore() {
        sql(Schema.TABLES.stream()
                .map("delete from %1$s; insert into %1$s overriding system value table copy_of_%1$s"::formatted)
                .collect(Collectors.joining(";")));
    }

    @Test
    void anEffectOnTheSamePodIsRefusedHoweverItsCauseHasVanished() throws SQLException {
        JdbcStore pod = store(database, settings().domains(2));
        ClaimedDomain sender = pod.claim(0, 1);
        ClaimedDomain receiver = pod.claim(1, 1);
        commit(sender, CAUSE).join();

        sql("delete from kay_log where position('" + CAUSE + "' in body) > 0");

        assertThatThrownBy(commit(receiver, EFFECT)::join).hasMessageContaining(LOST + " of domain 0");
        assertThat(has(Postgres.port(), EFFECT)).isFalse();

        pod.close();
        JdbcStore restarted = store(database, settings().domains(2));
        assertThatThrownBy(() -> restarted.claim(0, 2)).hasMessageContainingAll(LOST, ACCEPT);
        sql(ACCEPT);
        commit(restarted.claim(0, 2), "next").join();
    }

    @Test
    void aPodThatHasLostNothingWritesNoEffectOfWhatAnotherHasLost() throws IOException, SQLException {
        Pod sender = new Pod(0);
        Pod receiver = new Pod(1);
        promoteCopy();
        commit(sender.domain, CAUSE).join();

        receiver.network.leadTo(standby);
        var effect = commit(receiver.domain, EFFECT);
        receiver.awaitRollCall(effect);
        sender.network.leadTo(standby);
        assertThat(sender.domain.lost().join()).hasMessageContaining(LOST);
        acceptLoss(Postgres.source(standby));
        store(Postgres.source(standby), settings().domains(2)).claim(0, 2);

        assertThatThrownBy(effect::join).hasMessageContaining(RESTARTS);
        assertThat(has(standby, EFFECT)).isFalse();
    }

    @Test
    void podsGoOnIfTheNewServerHasAllAndLeaveTheFormerOne() throws IOException, SQLException {
        Pod sender = new Pod(0);
        Pod receiver = new Pod(1);
        commit(sender.domain, CAUSE).join();
        promoteCopy();

        receiver.network.admitTo(standby); // its commits still reach the former primary
        Session other = closing(receiver.store.session("membership"));
        other.call("No server", receiver.store.history()::reached);
        var effect = commit(receiver.domain, EFFECT);
        receiver.awaitRollCall(effect);
        sender.network.leadTo(standby);

        effect.join();
        commit(sender.domain, "next").join();
        assertThat(has(standby, EFFECT)).isTrue();

        sender.network.leadTo(Postgres.port());
        var astray = commit(sender.domain, "astray");
        await().until(() -> astray.isDone()
                || sender.store.failure().filter(e -> e.getMessage().contains("former primary")).isPresent());
        assertThat(has(Postgres.port(), "astray")).isFalse();
        sender.network.leadTo(standby);
        astray.join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit", "note"})
    void afterARestoreNothingIsWrittenThatADeadPodMayHaveCaused(String write) throws IOException, SQLException {
        Pod sender = new Pod(0);
        Pod receiver = new Pod(1);
        backUp();
        commit(sender.domain, CAUSE).join();
        sender.store.close();
        restore();

        if (write.equals("note")) {
            receiver.domain.saveStuckNote(EFFECT.getBytes(UTF_8));
        } else {
            receiver.domain.append(UTF_8.encode(EFFECT));
        }
        var written = CompletableFuture.runAsync(receiver.domain::confirm, Thread::startVirtualThread);
        receiver.awaitRollCall(written);
        ClaimedDomain successor = receiver.store.claim(0, 2);

        assertThatThrownBy(written::join).hasMessageContaining(RESTARTS);
        assertThat(has(Postgres.port(), EFFECT)).isFalse();
        commit(successor, "next").join();
        commit(receiver.store.claim(1, 2), "next").join();
    }

    @Test
    void theWaitForAnOwnerThatNeverAnswersHasAnEnd() throws IOException {
        new Pod(0).store.close();
        Pod receiver = new Pod(1);
        backUp();
        restore();

        assertThatThrownBy(commit(receiver.domain, EFFECT)::join).hasMessageContaining(RESTARTS);
    }

    @Test
    void anAnswerAboutAnotherPairOfServersDoesNotCount() throws IOException {
        Pod sender = new Pod(0);
        Pod receiver = new Pod(1);
        receiver.network.cut();
        sender.store.close();
        backUp();
        restore();
        Pod successor = new Pod(0);
        sql("update kay_store set version = version"); // as a second restore does
        await().until(() -> count("kay_file where domain = 0 and name = 'server'") == 1);

        receiver.network.leadTo(Postgres.port());

        receiver.awaitRollCall(commit(receiver.domain, EFFECT));
        assertThat(successor.store.history().missesCommits()).isFalse();
    }

    @Test
    void aSnapshotDoesNotGoToAServerThatTheCommitsHaveNotReached() throws IOException, SQLException {
        ClaimedDomain sender = store(database, settings().domains(2)).claim(1, 1);
        DatabaseProxy network = closing(new DatabaseProxy());
        JdbcStore pod = store(network.source(), settings().domains(2).timeout(AT_ONCE));
        Engine receiver =
                closing(tallies().commits(true).store(pod).launcher(it -> it.claimed(pod.claim(0, 1))).start());
        fill(receiver, 1);
        promoteCopy();
        commit(sender, CAUSE).join();
        String snapshots = "select number from " + schema + ".kay_snapshot";
        long before = Long.parseLong(sql(snapshots).getFirst());

        network.admitTo(standby);
        sql("select pg_terminate_backend(pid, 60000) from pg_stat_activity where application_name = 'kay:snapshots'");

        assertThatThrownBy(receiver.snapshot()::join).hasMessageContaining("is another one");
        try (Connection connection = Postgres.source(standby).getConnection();
                ResultSet rows = connection.createStatement().executeQuery(snapshots + " where number > " + before)) {
            assertThat(rows.next()).isFalse();
        }
    }

    @Test
    void aLostEntryOfTheClusterEndsTheClaimsAndSetsTheMark() throws IOException {
        Pod pod = new Pod(0);
        Session membership = closing(pod.store.session("membership"));
        Session.Work<Boolean> poll = sql -> {
            JdbcConsensus.follow(pod.store.history(), sql, 1, 7);
            return true;
        };
        backUp();
        sql("insert into kay_entry values (1, 7, '')");
        membership.call("No poll", poll);
        restore();

        assertThatThrownBy(commit(pod.domain, EFFECT)::join).hasMessageContaining("decisions of the cluster");
        assertThatThrownBy(() -> membership.call("No poll", poll)).isInstanceOf(ClusterException.class);
        assertThat(count("kay_entry where token = 2")).isOne();
    }

    @Test
    void twoConnectionsThatBothFoundNoMarkSetOne() {
        Session slower = closing(store().session("membership"));
        sql("begin; lock kay_entry in share mode"); // others can read, but their inserts wait
        var marked = CompletableFuture.runAsync(() -> slower.call("No mark", sql -> {
            LossMark.set(sql);
            return true;
        }), Thread::startVirtualThread);
        await().until(() -> count("pg_locks where not granted and relation = 'kay_entry'::regclass") > 0);

        sql("insert into kay_entry values (1, 2, ''); commit");

        marked.join();
        assertThat(count("kay_entry where token = 2")).isOne();
    }
}
