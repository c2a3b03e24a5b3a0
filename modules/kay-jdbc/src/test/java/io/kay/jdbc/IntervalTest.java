package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.commits.CommitSync;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** Commits in PostgreSQL with {@code sync=interval}. */
@Slow
class IntervalTest extends StoreFixture {

    private Engine start(JdbcStore store, Duration interval) {
        return closing(
                tallies().commits(true).commitSync(CommitSync.INTERVAL).commitInterval(interval).store(store).start());
    }

    @Test
    void callersWriteNoRowAndANormalStopKeepsWhatTheyWereTold() {
        Engine system = start(store(), Duration.ofHours(1));
        Id<Tally> id = fill(system, 1).getFirst();
        long rows = count("kay_log");

        assertThat(add(system, id, 10)).isEqualTo(11);

        assertThat(count("kay_log")).isEqualTo(rows);
        system.close();
        assertThat(read(start(store()), id)).isEqualTo(11);
    }

    @Test
    void anOwnerThatIsCutOffStopsAnsweringEvenReads() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        Engine system = start(store(network.source(), settings()), Duration.ofMillis(20));
        Id<Tally> id = fill(system, 1).getFirst();
        network.cut();

        await().atMost(LONG).until(() -> {
            var _ = system.ask(id, new Tally.Read());
            return system.inspector().commits().orElseThrow().gate().waiting() > 0;
        });
        CompletableFuture<Long> held = system.ask(id, new Tally.Add(10));
        network.leadTo(Postgres.port());

        assertThat(held.join()).isEqualTo(11);
    }
}
