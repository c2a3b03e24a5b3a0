package io.kay.internal.query;

import static io.kay.internal.query.Ticket__Fields.CODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Message;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.index.Explanation;
import io.kay.index.IndexView;
import io.kay.query.Query;

/** An index is built, kept up and given back between turns, and queries scan while it is not there. */
@Timeout(120)
@Slow
class IndexUpkeepTest {

    /** More than a query waits for. */
    private static final int TICKETS = 100_000;
    private static final Explanation FOUND = new Explanation(true, 1, 1);

    private final ActorSystemBuilder builder = new ActorSystemBuilder().workers(1).actorType(Ticket.class);
    @SuppressWarnings("NullAway.Init") // each test starts one
    private Engine engine;

    @AfterEach
    void stop() {
        engine.close();
    }

    private void print(int tickets) {
        for (int code = 0; code < tickets; code++) {
            engine.spawn(new Ticket.Print(code));
        }
        assertThat(explain(7).matches()).isOne();
    }

    private Explanation explain(long code) {
        Explanation found = Query.from(engine.actors(Ticket.class)).where(CODE.is(code)).explain().join();
        // Two of so many hashes may be equal.
        return found.usedIndex() && found.rowsRead() == found.matches() + 1
                ? new Explanation(true, found.matches(), found.matches())
                : found;
    }

    private void broadcast(Message<Ticket> message) {
        engine.send(engine.actors(Ticket.class).all(), message);
    }

    private IndexView index() {
        return engine.inspector().indexes("Ticket").getFirst();
    }

    private void awaitBuilt(int tickets) {
        await().until(() -> index().ready() && index().bytes() >= 16L * tickets);
    }

    @Test
    void aStartBuildsItUnaskedAndDeathsReturnItsMemory(@TempDir Path directory) {
        engine = builder.snapshots(SnapshotSettings.in(directory)).start();
        print(TICKETS);
        engine.close();

        engine = builder.build();
        assertThat(index()).isEqualTo(new IndexView("code", 0, false));
        engine.start();
        awaitBuilt(TICKETS);

        assertThat(explain(7)).isEqualTo(FOUND);
        assertThat(index().bytes()).isLessThanOrEqualTo(20L * TICKETS);
        assertThat(engine.inspector().type("Ticket").orElseThrow().counters().storeBytes())
                .isGreaterThanOrEqualTo(index().bytes() + (24L + 4) * TICKETS);
        broadcast(new Ticket.Tear(1000));
        await().until(() -> index().ready() && index().bytes() <= 23 * 1000);
        assertThat(explain(7)).isEqualTo(FOUND);
        broadcast(new Ticket.Tear(0));
        await().until(() -> index().bytes() == 0);
    }

    @Test
    void onlyABroadcastThatChangesTheFieldMakesWorkForIt() {
        engine = builder.start();
        print(TICKETS);
        awaitBuilt(TICKETS);

        Stream.of(new Ticket.Punch(), new Ticket.Shift(0)).forEach(message -> {
            broadcast(message);
            assertThat(explain(7)).isEqualTo(FOUND);
        });

        broadcast(new Ticket.Shift(TICKETS));
        assertThat(explain(7).matches()).isZero();
        await().until(() -> explain(TICKETS + 7).equals(FOUND));
    }

    @Test
    void withoutMemoryQueriesScanUntilThereIsSome(@TempDir Path directory) {
        int many = 350_000; // 10 MB of rows and slots, which leave no 6 MB to the index
        engine = builder.snapshots(SnapshotSettings.in(directory)).chunkBytes(1 << 20).start();
        print(many);
        engine.close();

        // The rows come from a snapshot. Births would race with the index for the memory, and could be the ones refused.
        engine = builder.memoryLimit(21 << 20).inboxLimit(256 << 10).start();
        await().until(() -> !index().ready() && index().bytes() == 0);

        for (int i = 0; i < 5; i++) {
            assertThat(explain(7)).isEqualTo(new Explanation(false, many, 1));
        }
        assertThat(engine.inspector().panics()).isEmpty();

        broadcast(new Ticket.Tear(50_000));
        await().pollInterval(Duration.ofMillis(1)).until(() -> explain(7).equals(FOUND));
    }
}
