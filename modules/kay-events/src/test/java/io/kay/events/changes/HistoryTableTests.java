package io.kay.events.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.Id;
import io.kay.events.history.Change;
import io.kay.events.history.History;
import io.kay.events.lane.Lane;
import io.kay.fixtures.Slow;

/** A batch goes to the database as arrays of texts, which must become the same rows in the same order. */
@Slow
class HistoryTableTests {

    /** Each but the first means something in the literal of an array. */
    private static final List<String> TEXTS = List.of("", "NULL", "{a,b}", "\"", "\\", " Zoë ");
    private static final String KEY = String.join("", TEXTS);
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    @Test
    void h2StoresABatchAsItIs() {
        storesABatch("jdbc:h2:mem:", "sa", "");
    }

    @Test
    void postgresStoresABatchAsItIs() {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "Needs Docker");
        try (PostgreSQLContainer database = new PostgreSQLContainer("postgres:17")) {
            database.setPortBindings(List.of("127.0.0.1::5432"));
            database.start();
            storesABatch(database.getJdbcUrl(), database.getUsername(), database.getPassword());
        }
    }

    private static void storesABatch(String url, String user, String password) {
        try (var source = new SingleConnectionDataSource(url, user, password, true)) {
            HistoryTable table = new HistoryTable(source, new JdbcTransactionManager(source), "kay");
            table.schema().prepare();

            table.insert(IntStream.range(0, Lane.BATCH).mapToObj(HistoryTableTests::change).toList());

            List<History.Call> calls = table.read("Purse", KEY, Long.MAX_VALUE, 2 * Lane.BATCH).reversed();
            assertThat(calls).hasSize(Lane.BATCH);
            for (int number = 0; number < calls.size(); number++) {
                assertIs(calls.get(number), number);
            }
        }
    }

    /** The times fall, so that an order by them would show. Their last nanoseconds must be cut off, and not rounded. */
    private static Changed change(int number) {
        String text = TEXTS.get(number % TEXTS.size());
        return new Changed("Purse", KEY, Id.none().toString(), time(number).plusNanos(999), Change.Kind.CHANGED, text,
                text, text, "{\"cents\":{\"after\":" + number + "}}", text, text.isEmpty() ? "" : "{\"by\":\"\\\"\"}");
    }

    private static Instant time(int number) {
        return START.minusNanos(number * 1000L);
    }

    private static void assertIs(History.Call call, int number) {
        String text = TEXTS.get(number % TEXTS.size());
        String orNull = text.isEmpty() ? null : text;
        Change expected = new Change(number + 1L, time(number), Id.none(), Change.Kind.CHANGED, text, orNull, orNull,
                Map.of("cents", new Change.Difference(null, (long) number, null)), List.of());
        assertThat(call).isEqualTo(new History.Call(expected, orNull, text.isEmpty() ? null : Map.of("by", "\"")));
    }
}
