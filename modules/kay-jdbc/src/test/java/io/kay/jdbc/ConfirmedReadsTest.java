package io.kay.jdbc;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A read of committed state needs no cut. It waits only until the database has confirmed the claim. */
@Slow
@Promise(page = "docs/postgresql.md#read-from-memory",
        value = "Without the lease, a call that reads in one process does not wait for a handler of another type,"
                + " and a deposed process answers none")
class ConfirmedReadsTest extends StoreFixture {

    private static final Semaphore BLOCKED = new Semaphore(0);
    private static final Semaphore GO_ON = new Semaphore(0);

    private Engine system;
    private Actors<Depot> depots;

    @ActorType
    public static class Crane {

        @Key private long number;
        private int lifts;

        public int lift() {
            BLOCKED.release();
            GO_ON.acquireUninterruptibly();
            return ++lifts;
        }
    }

    @BeforeEach
    void startWithOneDepot() {
        GO_ON.drainPermits();
        system = closing(new ActorSystemBuilder().actorType(Depot.class)
                .actorType(Shelf.class)
                .actorType(Crane.class)
                .workers(2)
                .askTimeout(LONG)
                .commits(true)
                .store(storeWithoutLease())
                .start());
        depots = system.actors(Depot.class);
        depots.of(1L).hear();
    }

    @AfterEach
    void unblock() {
        GO_ON.release();
    }

    private CompletableFuture<Integer> blockAWorker() {
        CompletableFuture<Integer> lifted = system.actors(Crane.class).ask(1L, Crane::lift);
        BLOCKED.acquireUninterruptibly();
        return lifted;
    }

    @Test
    void aReadIsAnsweredWhileAHandlerOfAnotherTypeBlocksItsWorker() {
        CompletableFuture<Integer> lifted = blockAWorker();
        CompletableFuture<Long> change = system.actors(Shelf.class).ask(new Shelf.Code("tea", 1), one -> one.add(3));

        for (int i = 0; i < 20; i++) {
            assertThat(depots.existing(1L).heard()).isOne();
        }
        assertThat(system.collect(depots.all(), depots.question(Depot::heard), Collectors.toList()).join())
                .containsExactly(1);

        assertThat(List.of(lifted, change)).noneMatch(CompletableFuture::isDone);
        GO_ON.release();
        assertThat(change.join()).isEqualTo(3);
    }

    @Test
    void aReadOfAnUncommittedChangeWaitsForItsCommit() {
        var _ = blockAWorker();
        var _ = depots.run(1L, Depot::hear);
        CompletableFuture<Integer> read = depots.ask(1L, Depot::heard);
        await().untilAsserted(
                () -> assertThatThrownBy(() -> read.get(0, SECONDS)).hasMessageContaining("not yet durable"));

        system.claim().orElseThrow().confirm();

        assertThat(read).isNotDone();
        GO_ON.release();
        assertThat(read.join()).isEqualTo(2);
    }

    @Test
    void aDeposedProcessAnswersNoReadWhileAHandlerBlocks() {
        var _ = blockAWorker();
        assertThat(depots.existing(1L).heard()).isOne();

        store().claim(0, 0).close();

        assertThatThrownBy(depots.existing(1L)::heard).hasMessageContaining("Another system has taken over domain 0");
    }
}
