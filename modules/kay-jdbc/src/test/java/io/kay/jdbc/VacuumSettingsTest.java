package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import javax.sql.DataSource;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

@Slow
class VacuumSettingsTest extends RoleFixture {

    /** The tables with the settings, and those of their large values. */
    private List<String> tuned() {
        return sql("""
                select t.relname from pg_class t join pg_class toast on toast.oid = t.reltoastrelid
                where t.relnamespace = '%s'::regnamespace and 'vacuum_truncate=off' = any(t.reloptions)
                and 'vacuum_truncate=off' = any(toast.reloptions) order by 1""".formatted(schema));
    }

    /** Starts a system, and returns whether kay finds nothing to warn of. */
    private boolean start(DataSource source, JdbcStoreSettings settings) {
        try (JdbcStore store = store(source, settings); var system = start(store)) {
            fill(system, 3);
            return closing(store.session("test")).call("No check", sql -> VacuumSettings.ensure(sql, settings));
        }
    }

    @Test
    void theFirstClaimAddsThemAndADryRunDoesNot() throws IOException {
        sql(Schema.script(Schema.SCRIPT));
        JdbcStore store = store();
        store.prefetch(0);
        assertThat(tuned()).isEmpty();

        start(store);

        assertThat(tuned()).containsExactly("kay_log", "kay_piece");
    }

    @Test
    void tablesThatTheApplicationManagesStartUnchangedUntilItRunsTheScript() throws IOException {
        sql(Schema.script(Schema.SCRIPT));
        assertThat(start(database, settings().initializeSchema(false))).isFalse();
        assertThat(tuned()).isEmpty();

        sql(Schema.script(VacuumSettings.SCRIPT));

        assertThat(start(database, settings().initializeSchema(false))).isTrue();
    }

    @Test
    void aRoleThatMayNotAlterTheTablesStartsWithoutThem() throws IOException {
        sql(Schema.script(Schema.SCRIPT));
        administer("grant select, insert, update, delete on all tables in schema @ to @");

        assertThat(start(ofRole, settings())).isFalse();
        assertThat(tuned()).isEmpty();
    }

    @Test
    void anAdministratorsOwnValueStays() throws IOException {
        sql(Schema.script(Schema.SCRIPT) + "alter table kay_log set (vacuum_truncate = on)");

        assertThat(start(database, settings())).isTrue();
        assertThat(tuned()).isEmpty();
    }
}
