package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.transaction.Transactions;

/** More handlers call than a partition lets be under way. */
class ManyRootsTest {

    private static final int TRADERS = 500;
    private static final AtomicInteger RUNS = new AtomicInteger();

    @ActorType
    public static class Stall {
        @Key private int number;
        private int sales;

        public int sell() { return ++sales; }

        public int sales() { return sales; }
    }

    @ActorType(partitions = 1)
    public static class Trader {
        private World world;
        @Key private int number;
        private int bought;

        @SuppressWarnings("kay") // it counts the runs that are undone
        public void buy(int stalls) {
            RUNS.incrementAndGet();
            world.of(Stall.class, number % stalls).sell();
            bought++;
        }

        public int bought() { return bought; }
    }

    @AutoClose private final ActorSystem system = new ActorSystemBuilder().workers(1)
            .failurePolicy(FailurePolicy.UNDO)
            .actorType(Stall.class)
            .actorType(Trader.class)
            .start();
    private final Actors<Trader> traders = system.actors(Trader.class);
    private final Actors<Stall> stalls = system.actors(Stall.class);

    @BeforeEach
    void createTraders() {
        for (int i = 0; i < TRADERS; i++) {
            traders.send(i, Trader::bought);
        }
        RUNS.set(0);
    }

    private int bought() {
        return system.collect(traders.all(), traders.question(Trader::bought), Collectors.summingInt(n -> n)).join();
    }

    @Test
    void noHandlerOfABroadcastRunsOnlyToFindThatItMustWait() {
        traders.send(traders.all(), trader -> trader.buy(TRADERS));

        assertThat(bought()).isEqualTo(TRADERS);
        assertThat(RUNS).hasValue(2 * TRADERS);
    }

    @Test
    void rootsThatWaitForALockDoNotKeepOthersFromTheirMessages() {
        Transactions.of(system).run(() -> {
            stalls.of(0).sell();
            CompletableFuture.supplyAsync(() -> {
                traders.send(traders.all(), trader -> trader.buy(1));
                return traders.of(TRADERS).bought();
            }, Thread.ofVirtual()::start).join();
        });

        assertThat(bought()).isEqualTo(TRADERS);
        assertThat(stalls.of(0).sales()).isEqualTo(TRADERS + 1);
    }
}
