package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** What an administrator may do to kay's role and tables. Where a refusal names statements, they are enough. */
@Slow
class RightsTest extends RoleFixture {

    private static final String FUNCTION =
            "create function @.noop() returns trigger language plpgsql as 'begin return null; end'; ";

    /** For what would reach other tests. Returns the superuser's connection to it. */
    private Connection ownDatabase() throws SQLException {
        administer("create database @ owner @");
        ofRole.setDatabaseName(schema);
        database.setDatabaseName(schema);
        return closing(database.getConnection());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            alter table kay_log set unlogged                                                   | kay_log is unlogged
            alter table kay_file enable row level security, force row level security           | has row-level security
            create rule quiet as on insert to kay_log do instead nothing                       | has the rule quiet
            create trigger quiet before insert on kay_log for each row execute function noop() | may drop or change
            create trigger audit after insert on kay_log for each row execute function noop()  | without a search_path
            alter table kay_log replica identity nothing; create publication @ for table kay_log | is in a publication
            """)
    void tablesThatWouldLoseOrRejectRowsAreRefused(String change, String refusal) {
        store(ofRole, settings()).close();
        administer(FUNCTION + change);

        assertRefused(() -> store(ofRole, settings()), refusal);

        sql(wayOut(ofRole));
        assertWorks(ofRole);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alter table kay_log drop constraint kay_log_pkey                          | kay_log has no primary key
            alter table kay_file rename to old; create view kay_file as table old     | kay_file is not a table
            """)
    void tablesOfAnotherShapeAreRefused(String change, String refusal) {
        store().close();
        administer(change);

        assertRefused(this::store, refusal);
    }

    @Test
    void kayWorksWithTheDocumentedRightsAloneAndNoneOnItsSequence() {
        store().close();
        administer("""
                alter schema @ owner to test; grant usage on schema @ to @;
                grant select, insert, update, delete on all tables in schema @ to @""");

        assertWorks(ofRole);
    }

    @Test
    void aPolicyThatComesLaterHidesNoRows() {
        JdbcStore store = store(ofRole, settings());

        administer("alter table kay_snapshot enable row level security, force row level security");

        assertThatThrownBy(store::domains).hasMessageContaining("row-level security");
    }

    @Test
    void tablesThatAnEventTriggerSpoilsAreNotCreated() throws SQLException {
        Connection admin = ownDatabase();
        run(admin, """
                create function public.guard() returns event_trigger language plpgsql as $$ begin
                  execute format('alter table %s enable row level security, force row level security',
                    (select min(object_identity) from pg_event_trigger_ddl_commands() where object_type = 'table'));
                end $$;
                create event trigger guard on ddl_command_end when tag in ('CREATE TABLE')
                  execute function public.guard()""");

        assertThatThrownBy(() -> store(ofRole, settings())).hasMessageContaining("row-level security");

        assertThat(run(admin, "select tablename from pg_tables where tablename like 'kay%'")).isEmpty();
    }

    @Test
    void aLoginThatCouldNotEndAFrozenPodIsRefused() throws SQLException {
        Connection admin = ownDatabase();
        run(admin, """
                revoke select on pg_stat_activity, pg_locks from public;
                revoke execute on function pg_terminate_backend, pg_stat_get_activity, pg_lock_status from public""");

        assertThatThrownBy(() -> store(ofRole, settings())).hasMessageContaining("lacks rights that kay needs");
        assertThat(run(admin, "select tablename from pg_tables where tablename like 'kay%'")).isEmpty();

        run(admin, wayOut(ofRole));
        assertTakesOverFromAFrozenPod(ofRole, ofRole);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"create role @_owner role @; alter schema @ owner to @_owner; alter role @ set role = @_owner",
                    "alter role @ set track_activities = off; alter role @ set exit_on_error = on"})
    void aFrozenPodIsEndedWhateverItsRoleSets(String change) {
        administer(change);

        assertTakesOverFromAFrozenPod(ofRole, ofRole);
    }

    @Test
    void aFrozenPodWithAnotherLoginIsEndedByAMemberOfPgSignalBackend() {
        administer("""
                create role @_a login password 'test' in role @; alter role @_a set role = @;
                create role @_b login password 'test' in role @, pg_signal_backend; alter role @_b set role = @""");

        assertTakesOverFromAFrozenPod(source(schema + "_a"), source(schema + "_b"));
    }

    @Test
    void aStartThatGetsTooFewConnectionsLeavesTheOwnerAlone() {
        administer("alter role @ connection limit 5");
        Engine owner = start(store(ofRole, settings()));
        Id<Tally> id = fill(owner, 1).getFirst();
        owner.snapshot().join();
        await().until(() -> count("pg_stat_activity where usename = '" + schema + "'") == 3);

        assertRefused(() -> store(ofRole, settings().timeout(AT_ONCE)), "too many connections for role");

        assertThat(add(owner, id, 1)).isEqualTo(2);
    }
}
