package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** The alert for a slow database rests on the time of the flushes. */
@Slow
class FlushTimeTest extends StoreFixture {

    @Test
    void itIncludesTheWaitForTheDatabase() {
        Engine system = closing(new ActorSystemBuilder().actorType(Depot.class)
                .actorType(Shelf.class)
                .askTimeout(LONG)
                .commits(true)
                .store(store())
                .start());
        Actors<Depot> depots = system.actors(Depot.class);
        depots.of(1L).hear(); // the first commit is a snapshot
        depots.of(1L).hear();
        Duration before = flushTime(system);

        sql("begin; lock table kay_log in share mode");
        CompletableFuture<?> change = depots.run(1L, Depot::hear);
        await().until(this::isAppendBlocked);
        long firstSeen = System.nanoTime();
        await().until(this::isAppendBlocked);
        Duration blocked = Duration.ofNanos(System.nanoTime() - firstSeen);
        sql("commit");
        change.join();

        assertThat(flushTime(system).minus(before)).isGreaterThanOrEqualTo(blocked);
    }

    private boolean isAppendBlocked() {
        return count("pg_locks where relation = 'kay_log'::regclass and not granted") > 0;
    }

    private static Duration flushTime(Engine system) {
        return system.snapshots().orElseThrow().commits().orElseThrow().flushTime();
    }
}
