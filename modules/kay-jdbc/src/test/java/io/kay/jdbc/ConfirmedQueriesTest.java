package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.index.OrderedIndex;
import io.kay.query.Ordering;
import io.kay.query.Query;

/** A query of committed state needs no cut. One statement confirms the claims of all its domains in a process. */
@Slow
@Promise(page = "docs/postgresql.md#read-from-memory",
        value = "Without the lease, a query does not wait for a handler of another type, and a deposed process"
                + " answers none")
class ConfirmedQueriesTest extends StoreFixture {

    private static final int DOMAINS = 8;
    private static final int STORIES = 40;
    private static final Semaphore BLOCKED = new Semaphore(0);
    private static final Semaphore GO_ON = new Semaphore(0);

    private final AtomicInteger checks = new AtomicInteger();

    @ActorType
    public static class Story {

        @Key private int number;
        @OrderedIndex private int day;
        private String text = "";

        public void write() {
            day = number;
            text = "x".repeat(2000);
        }
    }

    @ActorType
    public static class Press {

        @Key private int number;

        public int print() {
            BLOCKED.release();
            GO_ON.acquireUninterruptibly();
            return number;
        }
    }

    record Shown(int day, String text) {}

    private static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Story.class)
                .actorType(Press.class)
                .workers(2)
                .askTimeout(LONG)
                .commits(true);
    }

    private static Query<Story> newest(Engine system) {
        IntStream.range(0, STORIES).forEach(number -> system.actors(Story.class).of(number).write());
        return Query.from(system.actors(Story.class)).orderBy(new Ordering<Story>("day", true)).limit(3);
    }

    /** It tries again, as the store also checks its claims once a second. */
    private void assertOneStatement(Runnable query) {
        await().untilAsserted(() -> {
            checks.set(0);
            IntStream.range(0, 3).forEach(_ -> query.run());
            assertThat(checks).hasValue(3);
        });
    }

    @Test
    void aPodAnswersByOneStatementWhileAHandlerOfAnotherTypeBlocks() {
        JdbcStore store = storeWithoutLease(CountingSource.of(database, checks), settings().domains(DOMAINS));
        ClusterSettings settings = ClusterSettings
                .of("a", List.of("a"), "127.0.0.1", FreePorts.two(), new Discovery.Jdbc(database), Path.of(""))
                .times(LONG, LONG, Duration.ofSeconds(1));
        ClusteredSystem pod = closing(ClusteredSystem.join(settings, builder().actorTypes(), List.of(), LONG,
                new FixedDomains(DOMAINS, store, start -> new JdbcConsensus(store, settings, start), _ -> builder())));
        pod.start();
        await().until(() -> pod.systems().size() == DOMAINS);
        Query<Story> newest = newest(pod.system());
        assertThat(newest.count().join()).isEqualTo(STORIES);
        CompletableFuture<Integer> printed = pod.system().actors(Press.class).ask(1, Press::print);
        BLOCKED.acquireUninterruptibly();

        try {
            assertOneStatement(() -> assertThat(newest.list(Shown.class).join()).extracting(Shown::day)
                    .containsExactly(39, 38, 37));
            assertOneStatement(() -> assertThat(newest.skip(3).list(Shown.class).join()).extracting(Shown::day)
                    .containsExactly(36, 35, 34));
            assertOneStatement(() -> assertThat(newest.count().join()).isEqualTo(STORIES));
            assertThat(printed).isNotDone();
        } finally {
            GO_ON.release();
        }
    }

    @Test
    void aDeposedProcessAnswersNoList() {
        Query<Story> newest = newest(closing(builder().store(storeWithoutLease()).start()));
        assertThat(newest.list(Shown.class).join()).hasSize(3);

        store().claim(0, 0).close();

        assertThatThrownBy(() -> newest.list(Shown.class).join())
                .hasMessageContaining("Another system has taken over domain 0");
    }
}
