package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.turn.Account;
import io.kay.turn.Account.Limit;
import io.kay.turn.Account.Open;
import io.kay.turn.Bank;

/** Births that are refused while many threads spawn, and after a restart. */
@Slow
class BirthsTest {

    private static final int THREADS = 4;
    private static final int BIRTHS = 2000;

    @TempDir private Path directory;

    private Engine system = new ActorSystemBuilder().build();

    @AfterEach
    void stop() {
        system.close();
    }

    private static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().workers(2)
                .askTimeout(Duration.ofMinutes(1))
                .actorType(Account.class)
                .actorType(Bank.class);
    }

    private static ActorSystemBuilder persistent(Path where) {
        return builder().partitions(1)
                .failurePolicy(FailurePolicy.PANIC)
                .snapshots(SnapshotSettings.in(where));
    }

    private long refused() {
        return system.inspector().type("Account").orElseThrow().counters().refusedBirths();
    }

    @Test
    void eachOfManyThreadsLearnsWhatBecameOfItsBirths() throws Exception {
        system = builder().start();
        List<Future<?>> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            for (int thread = 0; thread < THREADS; thread++) {
                results.add(threads.submit(() -> {
                    List<CompletableFuture<Id<Account>>> births = new ArrayList<>();
                    for (int i = 0; i < BIRTHS; i++) {
                        births.add(system.trySpawn(new Open(i % 2 == 0 ? i : -i)));
                    }
                    for (int i = 0; i < BIRTHS; i++) {
                        if (i % 2 == 0) {
                            assertThat(system.ask(births.get(i).join(), new Limit()).join()).isEqualTo(i);
                        } else {
                            assertThat(births.get(i).handle((_, failure) -> failure).join())
                                    .isInstanceOf(RefusedException.class)
                                    .hasMessageEndingWith(" " + -i);
                        }
                    }
                }));
            }
            for (Future<?> result : results) {
                result.get();
            }
        }

        assertThat(system.actors(Account.class).count()).isEqualTo(THREADS * BIRTHS / 2);
        await().until(() -> refused() == THREADS * BIRTHS / 2); // a turn shows its counts when it ends
        assertThat(system.panics()).isEmpty();
    }

    @Test
    void aBirthInTheJournalIsRefusedAgain() {
        List<String> ids = KilledJournals.unpack("refused-births", directory); // a second one was refused in between
        Id<Account> born = Id.parse(ids.get(0));
        Id<Account> refused = Id.parse(ids.get(1));

        system = persistent(directory).start();

        assertThat(system.ask(born, new Limit()).join()).isEqualTo(5);
        assertThat(system.ask(refused, new Limit())).failsWithin(Duration.ofMinutes(1));
        await().until(() -> refused() == 2);
        assertThat(system.actors(Account.class).count()).isEqualTo(1);
        assertThat(system.panics()).isEmpty();
    }

    @Test
    void aBirthThatWaitsInASnapshotIsRefusedAfterTheRestart() {
        system = persistent(directory).build();
        List<CompletableFuture<Id<Account>>> births = new ArrayList<>();
        for (int limit : new int[] {Account.UNLUCKY, 5, -1}) { // the first pauses the type
            births.add(system.trySpawn(new Open(limit)));
        }
        system.start();
        assertThat(births).allSatisfy(birth -> assertThat(birth).failsWithin(Duration.ofMinutes(1)));
        assertThat(system.snapshot().join().messages()).isEqualTo(3);
        system.close();

        system = persistent(directory).start();
        await().until(system::isPanicked); // the message that panicked is handled again
        system.resume(_ -> true, ResumeAction.SKIP_MESSAGE).join();

        await().until(() -> system.actors(Account.class).count() == 1 && refused() == 1);
        assertThat(system.panics()).isEmpty();
    }
}
