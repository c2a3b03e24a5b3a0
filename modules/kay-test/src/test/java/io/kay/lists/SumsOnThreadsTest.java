package io.kay.lists;

import static io.kay.lists.Fund__Fields.CENTS;
import static io.kay.lists.Fund__Fields.TITLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.query.Query;

/** Real threads can interleave within a turn, which a simulation cannot. */
@Slow
class SumsOnThreadsTest {

    private static final int FUNDS = 5000;
    private static final int ROUNDS = 1000;

    @Test
    void sumsAndLookupsAreExactBesideTransfers() {
        try (Engine system = new ActorSystemBuilder().workers(3).actorType(Fund.class).build()) {
            system.start();
            Actors<Fund> funds = system.actors(Fund.class);
            IntStream.range(0, FUNDS).forEach(number -> funds.send(number, fund -> fund.book(100)));
            funds.of(0).crown("king");
            Query<Fund> all = Query.from(funds);
            assertThat(all.count().join()).isEqualTo(FUNDS);

            Executor threads = task -> Thread.ofPlatform().start(task);
            List<CompletableFuture<Void>> clients = new ArrayList<>();
            for (int seed = 0; seed < 3; seed++) {
                Random random = new Random(seed);
                clients.add(CompletableFuture.runAsync(() -> transfer(system, funds, random), threads));
            }
            clients.add(CompletableFuture.runAsync(
                    () -> IntStream.range(0, ROUNDS).forEach(holder -> funds.of(holder).passCrown(holder + 1)),
                    threads));
            CompletableFuture<Void> done = CompletableFuture.allOf(clients.toArray(CompletableFuture<?>[]::new));

            do {
                assertThat(all.summary(CENTS).join().sum()).hasToString(String.valueOf(100 * FUNDS));
                assertThat(all.where(TITLE.is("king")).count().join()).isOne();
            } while (!done.isDone());
            done.join();
        }
    }

    private static void transfer(Engine system, Actors<Fund> funds, Random random) {
        for (int i = 0; i < ROUNDS; i++) {
            int from = random.nextInt(FUNDS);
            int to = (from + 1 + random.nextInt(FUNDS - 1)) % FUNDS;
            funds.of(from).give(to, 7);
            system.transactions().run(() -> {
                funds.of(from).book(3);
                funds.of(to).book(-3);
            });
        }
    }
}
