package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Message;
import io.kay.RefusedException;
import io.kay.Timer;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.transaction.Transactions;

/** On a pod, beans use a system that has no instances itself, so their sends take other ways than in one process. */
@Slow
@Promise(page = "kay-engine/src/main/java/io/kay/transaction/package-info.java",
        value = "On pods, what a transaction or a repeated lambda sends arrives once")
class JoinedSendsOnPodsTest extends StoreFixture {

    private static final Duration DAY = Duration.ofDays(1);
    private static final List<Integer> KEYS = List.of(1, 2, 3, 4, 5, 6);

    /** Stands for the injected bean. */
    private static volatile ActorSystem system;

    @ActorType
    public static class Jar {

        private World world;
        @Key private int number;
        private int coins;

        public void open() {}

        public int add() {
            return ++coins;
        }

        public int coins() {
            return coins;
        }

        public void pass(boolean refuses) {
            tip();
            var _ = system.actors(Jar.class).ask(0, Jar::add);
            world.of(Jar.class, -number).take(refuses);
        }

        public void take(boolean refuses) {
            tip();
            if (refuses) {
                throw new RefusedException("No");
            }
        }
    }

    /** Adds two coins soon, and leaves one timer. */
    private static void tip() {
        Actors<Jar> jars = system.actors(Jar.class);
        Message<Jar> add = jars.message(Jar::add);
        system.send(jars.key(0), add);
        var _ = system.sendAfter(Duration.ZERO, jars.key(0), add);
        var _ = system.sendEvery(DAY, jars.key(0), add);
        system.sendAfter(DAY, jars.key(0), add).cancel();
    }

    private static ActorSystemBuilder builder() {
        return Shelves.builder(Jar.class).failurePolicy(FailurePolicy.UNDO).transactionRequestIds();
    }

    @Test
    void whatRootsCalleesAndRepeatedLambdasSendArrivesOnce() {
        system = closing(Shelves.pod(store(database, settings().domains(Shelves.DOMAINS)),
                JoinedSendsOnPodsTest::builder, Duration.ofMinutes(1))).system();
        Actors<Jar> jars = system.actors(Jar.class);
        Transactions transactions = Transactions.of(system);
        jars.of(0).open();
        for (int key : KEYS) {
            assertThatThrownBy(() -> jars.of(key).pass(true)).isInstanceOf(RefusedException.class);
            assertThatThrownBy(() -> transactions.run(() -> {
                tip();
                jars.of(key).take(true);
            })).isInstanceOf(RefusedException.class);
            jars.of(key).pass(false);
            for (int i = 0; i < 2; i++) {
                transactions.request("tip", key).run(JoinedSendsOnPodsTest::tip);
            }
            transactions.run(() -> jars.send(jars.here(), Jar::add));
        }
        await().untilAsserted(() -> {
            assertThat(system.timers()).as("three tips and a receipt").hasSize(4 * KEYS.size());
            assertThat(jars.of(0).coins()).as("three tips, a question and a broadcast").isEqualTo(8 * KEYS.size());
        });
        transactions.run(() -> system.timers().forEach(Timer::cancel));
        await().until(() -> system.timers().isEmpty());
    }
}
