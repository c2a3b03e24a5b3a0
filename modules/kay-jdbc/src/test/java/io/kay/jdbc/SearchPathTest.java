package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** Without a schema in its settings, kay finds its state along the search path, and never begins empty beside it. */
@Slow
class SearchPathTest extends RoleFixture {

    private static final String NEW = "create schema @_new authorization @; ";

    private JdbcStore onPath() {
        return store(ofRole, settings().schema(null));
    }

    private void storeSix() {
        try (JdbcStore store = onPath(); Engine system = start(store)) {
            fill(system, 3);
        }
    }

    private List<String> schemasWithTables() {
        return sql("select schemaname from pg_tables where tablename = 'kay_store' and tableowner = '" + schema + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"@_new, \"$user\"", "pg_temp, pg_catalog, absent, @_new, @"})
    void theTablesAreFoundBehindANewSchema(String path) {
        storeSix();

        administer(NEW + "alter role @ set search_path = " + path);

        assertThat(total(start(onPath()))).isEqualTo(6);
        assertThat(schemasWithTables()).containsExactly(schema);
    }

    @Test
    void tablesThatAreUnusedOrAnotherApplicationsDoNotHideTheState() {
        storeSix();
        administer(NEW + "create schema @_bank authorization @; alter role @ set search_path = @_new, @_bank, @");
        store(ofRole, settings().schema(schema + "_new"));
        store(ofRole, JdbcStoreSettings.of("bank").schema(schema + "_bank").cache(temp)).claim(0, 0);

        assertThat(total(start(onPath()))).isEqualTo(6);
    }

    @Test
    void anotherApplicationBeginsInItsOwnSchema() {
        storeSix();
        administer(NEW + "alter role @ set search_path = @_new, @");

        assertThat(start(store(ofRole, JdbcStoreSettings.of("bank").cache(temp))).restored()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            alter role @ set search_path = @_new                                    | has the state of the application
            alter role @ set search_path = @, @_new; revoke usage on schema @ from @ | that this role cannot read
            alter role @ set search_path = @_new, @; revoke all on kay_store from @  | that this role cannot read
            create role @_b role @; grant all on schema @_new to @_b; alter role @ set role = @_b; \
            alter role @ set search_path = @_new                                    | that this role cannot read
            """)
    void aStateThatAnAdministratorHasHiddenRefusesTheStart(String change, String refusal) {
        storeSix();

        administer(NEW + change);

        assertRefused(this::onPath, refusal, "Set kay.store.jdbc.schema=" + schema + " ");
        assertThat(count("pg_tables where schemaname = '" + schema + "_new'")).isZero();
    }

    @Test
    void twoStatesOnThePathRefuseTheStart() {
        storeSix();
        administer(NEW + "alter role @ set search_path = @_new, @");
        store(ofRole, settings().schema(schema + "_new")).claim(0, 0);

        assertRefused(this::onPath, "[" + schema + "_new, " + schema + "]", "Set kay.store.jdbc.schema");
    }

    @Test
    void anApplicationMayNameANewSchemaInItsUrl() {
        storeSix();
        administer(NEW);

        ofRole.setCurrentSchema(schema + "_new");

        assertThat(start(onPath()).restored()).isEmpty();
    }

    @Test
    void aRunningStoreKeepsItsSchemaWhenItConnectsAgain() {
        Engine system = start(onPath());
        Id<Tally> id = fill(system, 1).getFirst();

        administer(NEW + "alter role @ set search_path = @_new");
        administer("select pg_terminate_backend(pid, 60000) from pg_stat_activity where usename = '@'");

        assertThat(add(system, id, 1)).isEqualTo(2);
    }

    @Test
    void aSchemaOnThePathMayHaveAnyName() {
        administer("""
                create schema "@ ?;"", é" authorization @; alter role @ set search_path = "@ ?;"", é", @""");

        storeSix();

        assertThat(total(start(onPath()))).isEqualTo(6);
        assertThat(schemasWithTables()).containsExactly(schema + " ?;\", é");
    }

    @Test
    void noTablesAreMadeInATemporarySchema() {
        administer("alter role @ set search_path = pg_temp");

        assertRefused(this::onPath, "pg_temp has no schema that this role may use");
        assertRefused(() -> store(ofRole, settings().schema("pg_temp")), "belong to PostgreSQL");
    }
}
