package io.kay.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;

/** The rule of order on real threads, while another thread keeps the partitions busy. */
@Promise(page = "docs/concepts.md#three-rules", value = "A call comes after all sends that have returned")
class OrderOnThreadsTest {

    private static final int ROUNDS = 300;
    private static final int BUSY = -1;

    @ActorType(partitions = 1)
    public static class Account {

        private World world;
        @Key private int number;
        private int value;

        public void set(int next) {
            value = next;
        }

        @Essential
        public void setAtOnce(int next) {
            value = next;
        }

        public int swap(int next) {
            int before = value;
            value = next;
            return before;
        }

        public int swapOf(int other, int next) {
            return world.of(Account.class, other).swap(next);
        }

        public int sendAndSwap(int other) {
            world.send(Account.class, other, account -> account.set(1));
            return swapOf(other, 2);
        }
    }

    @AutoClose private final Engine system =
            new ActorSystemBuilder().workers(2).failurePolicy(FailurePolicy.UNDO).actorType(Account.class).start();
    @AutoClose private final ExecutorService otherThread = Executors.newSingleThreadExecutor();
    private final Actors<Account> accounts = system.actors(Account.class);

    private void onABusyPartition(IntConsumer round) {
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> flood = CompletableFuture.runAsync(() -> {
            while (!over.get()) {
                for (int i = 0; i < 500; i++) {
                    accounts.send(BUSY, account -> account.set(1));
                }
                var _ = accounts.of(BUSY).swap(0);
            }
        }, Thread.ofPlatform()::start);
        try {
            for (int number = 1; number <= ROUNDS; number++) {
                round.accept(number);
            }
        } finally {
            over.set(true);
            flood.join();
        }
    }

    @Test
    void aTransactionComesAfterTheSendOfItsThread() {
        onABusyPartition(number -> {
            accounts.send(number, account -> account.set(number));
            assertThat(system.transactions().<Integer>get(() -> accounts.of(number).swap(0))).isEqualTo(number);
        });
    }

    @Test
    void theCallOfAHandlerComesAfterTheSendOfTheThreadThatCalledIt() {
        onABusyPartition(number -> {
            accounts.send(number, account -> account.set(number));
            assertThat(accounts.of(0).swapOf(number, 0)).isEqualTo(number);
        });
    }

    @Test
    void aCallComesAfterTheSendOfAnotherThread() {
        onABusyPartition(number -> {
            CompletableFuture.runAsync(() -> accounts.send(number, account -> account.set(number)), otherThread).join();
            assertThat(accounts.of(number).swap(0)).isEqualTo(number);
        });
    }

    @Test
    void anEssentialSendCreatesItsRecipient() {
        onABusyPartition(number -> {
            accounts.send(number, account -> account.setAtOnce(number));
            assertThat(accounts.of(number).swap(0)).isEqualTo(number);
        });
    }

    @Test
    void aCallFailsThatWouldOvertakeTheSendOfItsOwnTransaction() {
        accounts.of(1).set(7);

        assertThatThrownBy(() -> accounts.of(0).sendAndSwap(1)).hasStackTraceContaining("would miss a message");
        assertThatThrownBy(() -> system.transactions().run(() -> {
            accounts.send(1, account -> account.set(1));
            accounts.of(1).set(2);
        })).hasStackTraceContaining("would miss a message");

        assertThat(accounts.of(1).swap(0)).isEqualTo(7);
    }
}
