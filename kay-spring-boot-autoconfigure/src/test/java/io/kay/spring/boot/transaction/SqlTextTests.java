package io.kay.spring.boot.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlTextTests {

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1;", "/* delete from a */ (select a from b) union (select 'insert into c')",
            "-- it's a list\nwith a as (select 1) select * from a", "select \"into\", last_update from a for update",
            "select insert(name, 1, 2, ';x') from a"})
    void aQueryPasses(String sql) {
        assertThat(SqlText.requireQuery(sql, "Shop.buy")).isEqualTo(sql);
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert into a values ('secret') returning id", "{call clean()}", "truncate a",
            "with gone as (delete from a returning *) select * from gone", "select * into b from a",
            "with b as (select 1) update \"a b\" as c set d = 1", "select 1; drop table a",
            "/* select */ drop table a", "set transaction read write", "set global max_connections = 1",
            "set password = 'secret'", "set session transaction_read_only = off", "set @@global.x = 1", "reset master",
            "set session characteristics as transaction read write", "set app.tenant = 'a'; drop table a"})
    void anythingElseIsRefusedWithoutItsText(String sql) {
        assertThatThrownBy(() -> SqlText.requireQuery(sql, "Shop.buy")).hasMessageContaining("Shop.buy")
                .hasMessageNotContaining(sql);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            select 'set_config(', "for update" from a -- pg_notify()         | NONE
            SET LOCAL ROLE clerk                                              | TRANSACTION
            select pg_catalog.set_config('a.b', cast(? as text), TRUE)        | TRANSACTION
            select set_config('a.b', ')', true), "set_config"('a.c', ?, ?)    | SESSION
            set password.tenant to 'a'                                        | SESSION
            set search_path = "a b", public                                   | SESSION
            reset app.tenant                                                  | SESSION
            select @tenant := ?                                               | SESSION
            """)
    void aSettingPassesAndSaysHowLongItLasts(String sql, SqlText.Setting setting) {
        assertThat(SqlText.ofStatement(SqlText.requireQuery(sql, "Shop.buy"), "Shop.buy")).isEqualTo(setting);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            begin if t is null then raise 'lock is not set yet'; end if; end  | NONE
            begin set local enable_seqscan = off; return 1; end               | TRANSACTION
            begin execute format('set role %I', t); end                       | SESSION
            """)
    void theBodyOfAFunctionSaysWhatItSets(String body, SqlText.Setting setting) {
        assertThat(SqlText.ofFunction("enter", body, "Shop.buy")).isEqualTo(setting);
    }

    @ParameterizedTest
    @ValueSource(strings = {"select pg_catalog.PG_ADVISORY_LOCK (7)", "select \"pg_notify\"('a', 'b')",
            "select currval('a')", "select get_lock('a', 1)", "select * from a for key share",
            "select * from a with (updlock)"})
    void whatNeedsOneConnectionIsRefused(String sql) {
        assertThatThrownBy(() -> SqlText.ofStatement(sql, "Shop.buy")).hasMessageContainingAll("Shop.buy",
                "returns its connection");
    }
}
