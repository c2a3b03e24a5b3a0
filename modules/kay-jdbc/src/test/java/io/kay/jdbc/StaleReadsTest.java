package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.postgresql.ds.PGSimpleDataSource;

import io.kay.Actors;
import io.kay.NoSuchInstanceException;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.stale.StaleReads;

/** While a test has locked the table of claims, no statement of kay ends. So what is answered then has needed none. */
@Slow
@Promise(page = "docs/stale-reads.md", value = "A stale read needs no statement, and is no older than stated")
class StaleReadsTest extends StoreFixture {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MOMENT = Duration.ofMillis(200);
    private static final List<Shelf.Code> CODES =
            IntStream.range(0, 20).mapToObj(depot -> new Shelf.Code("tea", depot)).toList();

    private void whileLocked(Runnable action) {
        sql("begin; lock table kay_domain");
        try {
            action.run();
        } finally {
            sql("commit");
        }
    }

    private ClusteredSystem pod() {
        return closing(Shelves.pod(storeWithoutLease(database, settings().domains(Shelves.DOMAINS))));
    }

    private static void assertWaiting(List<CompletableFuture<Long>> answers) {
        await().during(MOMENT).until(() -> answers.stream().noneMatch(Future::isDone));
    }

    private void onlyStaleReadsOfCommittedStateNeedNoStatement(Engine system) {
        Actors<Shelf> shelves = system.actors(Shelf.class);
        assertThat(CODES).as("the first use spawns").allMatch(code -> shelves.of(code).glance() == 0);
        CODES.forEach(code -> shelves.of(code).add(1));
        assertThat(Query.from(shelves).count().join()).isEqualTo(20);
        List<CompletableFuture<Long>> fresh = new ArrayList<>();
        List<CompletableFuture<Long>> changes = new ArrayList<>();

        whileLocked(() -> {
            assertThat(CODES).allMatch(code -> shelves.of(code).glance() == 1)
                    .allMatch(code -> StaleReads.allow(HOUR, shelves.existing(code)::sum) == 1);
            assertThat(Query.from(shelves).mayBeStale(HOUR).within(LONG).count().join()).isEqualTo(20);
            assertThat(CODES)
                    .allMatch(code -> StaleReads.allow(ChronoUnit.FOREVER.getDuration(), shelves.of(code)::sum) == 1);
            assertThat(StaleReads.allow(HOUR, Query.from(shelves)::count).join()).isEqualTo(20);
            assertThatThrownBy(shelves.existing(new Shelf.Code("none", 1))::glance)
                    .isInstanceOf(NoSuchInstanceException.class);

            fresh.add(shelves.ask(Shelves.TEA, Shelf::sum));
            fresh.add(StaleReads.allow(Duration.ZERO, () -> shelves.ask(Shelves.TEA, Shelf::glance)));
            fresh.add(StaleReads.allow(Duration.ofNanos(1), () -> shelves.ask(Shelves.TEA, Shelf::glance)));
            assertWaiting(fresh);
        });
        assertThat(fresh).allMatch(answer -> answer.join() == 1);

        whileLocked(() -> {
            CODES.forEach(code -> changes.add(StaleReads.allow(HOUR, () -> shelves.ask(code, shelf -> shelf.add(1)))));
            assertWaiting(changes);
            var glances = CODES.stream().map(code -> shelves.ask(code, Shelf::glance)).toList();
            await().during(MOMENT).until(() -> glances.stream().allMatch(answer -> answer.getNow(1L) == 1));
        });
        assertThat(changes).allMatch(answer -> answer.join() == 2);
    }

    @Test
    void inOneProcess() {
        onlyStaleReadsOfCommittedStateNeedNoStatement(closing(Shelves.builder().store(storeWithoutLease()).start()));
    }

    @Test
    void onTwoPods() {
        ClusteredSystem first = pod();
        ClusteredSystem second = pod();
        await().until(() -> second.systems().size() == 2 && first.table().isSettled());

        onlyStaleReadsOfCommittedStateNeedNoStatement(first.system());
    }

    @Test
    void changesThatMayBeStaleTakeEffectOnceWhileDomainsMove() {
        Actors<Shelf> shelves = pod().system().actors(Shelf.class);
        CompletableFuture<?> moves = CompletableFuture.runAsync(() -> pod().close(), Thread::startVirtualThread);

        for (long round = 1; !moves.isDone(); round++) {
            var sums = CODES.stream()
                    .map(code -> StaleReads.allow(HOUR, () -> shelves.ask(code, shelf -> shelf.add(1))))
                    .toList();
            assertThat(sums.stream().map(CompletableFuture::join)).containsOnly(round);
        }
        moves.join();
    }

    /** The pod also loses the database, so only its clock can tell it that it may have been replaced. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFrozenAndReplacedPodGivesNoOlderAnswer() throws Exception {
        DatabaseProxy proxy = closing(new DatabaseProxy());
        String url = ((PGSimpleDataSource) proxy.source()).getUrl() + "&user=" + database.getUser() + "&password="
                + database.getPassword();
        Process frozen = Jvm.quick()
                .main(Shelves.class, url, schema, temp.toString())
                .redirectError(temp.resolve("log").toFile())
                .start();
        closing(() -> frozen.destroyForcibly().waitFor());
        Iterator<String> answers = frozen.inputReader().lines().filter(line -> line.startsWith("answer")).iterator();
        frozen.outputWriter().append('\n').flush();
        assertThat(answers.next()).isEqualTo("answer 1");

        signal(frozen, "STOP");
        proxy.cut();
        ClusteredSystem next = closing(
                Shelves.pod(store(database, settings().domains(Shelves.DOMAINS)), Shelf.class, Duration.ofSeconds(3)));
        assertThat(next.system().actors(Shelf.class).of(Shelves.TEA).add(1)).isEqualTo(2);
        Thread.sleep(Shelves.STALENESS); // until then, the old answer is allowed
        frozen.outputWriter().append('\n').flush();
        signal(frozen, "CONT");

        assertThat(answers.next()).isEqualTo("answer none");
    }

    private static void signal(Process process, String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + process.pid()).start().waitFor())
                .isZero();
    }
}
