package io.kay.spring.boot.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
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
            "/* select */ drop table a"})
    void anythingElseIsRefusedWithoutItsText(String sql) {
        assertThatThrownBy(() -> SqlText.requireQuery(sql, "Shop.buy")).hasMessageContaining("Shop.buy")
                .hasMessageNotContaining(sql);
    }
}
