package io.kay.events.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

import io.kay.Id;
import io.kay.events.changes.ErasureTable.Subject;
import io.kay.events.changes.ErasureTable.Tombstone;
import io.kay.events.history.Change;

/** Opens version 2 of the history's tables, whose corrections and tombstones name instances by digests. */
class StoredHistoryTests {

    private static final Instant ERASED = Instant.parse("2027-01-01T00:00:02Z");

    @AutoClose private final SingleConnectionDataSource source = new SingleConnectionDataSource("jdbc:h2:mem:", true);

    @Test
    void whatFirHasStoredOpensWhole() throws IOException {
        new JdbcTemplate(source).execute(new ClassPathResource("stored/history-fir.sql").getContentAsString(UTF_8)
                .replace("jsonb", "varchar(65536)"));
        HistoryTable table = new HistoryTable(source, new JdbcTransactionManager(source), "kay");
        table.schema().prepare();

        assertThat(table.read("Purse", "fir", Long.MAX_VALUE, 9)).singleElement().satisfies(call -> {
            assertThat(call.version()).isEqualTo("1.4.0");
            assertThat(call.arguments()).isEqualTo(Map.of("cents", 7L));
            assertThat(call.change().fields()).isEqualTo(Map.of("balance", new Change.Difference(0L, 7L, null)));
            assertThat(call.change().operators()).containsExactly(new Change.Operator("olga", "goodwill"));
        });
        Changed late =
                new Changed("Purse", "gone", Id.none().toString(), ERASED, Change.Kind.DIED, "", "", "", "{}", "", "");
        assertThat(table.erasures().lockAndFind(List.of(late)))
                .isEqualTo(Map.of(Subject.named("Purse", "gone"), new Tombstone(ERASED, true)));
    }
}
