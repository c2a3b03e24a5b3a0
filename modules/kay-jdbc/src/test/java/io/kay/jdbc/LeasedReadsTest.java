package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.NoSuchInstanceException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.door.Lease;
import io.kay.query.Query;
import io.kay.remote.ClaimedDomain;
import io.kay.transaction.Transactions;

/** A read of committed state needs no statement, and a successor waits until its predecessor can give no such answer. */
@Slow
@Promise(page = "docs/postgresql.md#read-from-memory",
        value = "A read needs no statement, and a former owner answers none once its successor has answered")
class LeasedReadsTest extends StoreFixture {

    private static final List<Integer> KEYS = IntStream.range(0, 12).boxed().toList();

    private final AtomicInteger statements = new AtomicInteger();

    @ActorType
    public static class Meter {

        @Key private int number;
        private int reading;

        public int advance() {
            return ++reading;
        }

        public int reading() {
            return reading;
        }
    }

    private static ActorSystemBuilder builder() {
        return Shelves.builder(Meter.class).failurePolicy(FailurePolicy.UNDO);
    }

    private JdbcStore countingStore(int domains) {
        return store(CountingSource.of(database, statements), settings().domains(domains));
    }

    private Engine startOn(JdbcStore store) {
        return closing(builder().store(store).start());
    }

    private ClusteredSystem pod() {
        return closing(Shelves.pod(countingStore(Shelves.DOMAINS), LeasedReadsTest::builder, Duration.ofSeconds(8)));
    }

    /** It tries again, as renewals and the check of each second make statements too. */
    private void assertNoStatement(String what, BooleanSupplier read) {
        await(what).untilAsserted(() -> {
            statements.set(0);
            assertThat(IntStream.range(0, 3)).allMatch(_ -> read.getAsBoolean());
            assertThat(statements).hasValue(0);
        });
    }

    private void noReadNeedsAStatement(Engine system) {
        Actors<Meter> meters = system.actors(Meter.class);
        Transactions transactions = Transactions.of(system);
        KEYS.forEach(key -> meters.of(key).advance());

        assertNoStatement("calls", () -> KEYS.stream().allMatch(key -> meters.existing(key).reading() == 1));
        assertNoStatement("calls with a birth", () -> KEYS.stream().allMatch(key -> meters.of(key).reading() == 1));
        assertNoStatement("lookups",
                () -> KEYS.stream().allMatch(key -> system.find(meters.key(key)).join().isPresent()));
        assertNoStatement("calls of nobody", () -> {
            assertThatThrownBy(meters.existing(-1)::reading).isInstanceOf(NoSuchInstanceException.class);
            return true;
        });
        assertNoStatement("queries", () -> Query.from(meters).count().join() == KEYS.size());
        assertNoStatement("transactions", () -> transactions
                .read(() -> KEYS.stream().mapToInt(key -> meters.existing(key).reading()).sum()
                        + Query.from(meters).count().join())
                == 2L * KEYS.size());
    }

    @Test
    void inOneProcessNoReadNeedsAStatement() {
        noReadNeedsAStatement(startOn(countingStore(0)));
    }

    @Test
    void onTwoPodsNoReadNeedsAStatement() {
        ClusteredSystem first = pod();
        ClusteredSystem second = pod();
        await().until(() -> second.systems().size() == 2 && first.table().isSettled());

        noReadNeedsAStatement(first.system());
    }

    @Test
    void onPodsNoReadShowsAChangeBeforeItsCommit() {
        Engine system = pod().system();
        Actors<Meter> meters = system.actors(Meter.class);
        meters.of(1).advance();
        assertNoStatement("calls", () -> meters.of(1).reading() == 1);

        sql("begin; lock table kay_log");
        var _ = meters.ask(1, Meter::advance);
        CompletableFuture<Integer> read = meters.ask(1, Meter::reading);
        CompletableFuture<Integer> ofTransaction = CompletableFuture.supplyAsync(
                () -> Transactions.of(system).read(() -> meters.existing(1).reading()), Thread::startVirtualThread);
        await().during(Duration.ofMillis(200)).until(() -> !read.isDone() && ofTransaction.getNow(1) == 1);
        sql("commit");

        assertThat(read.join()).isEqualTo(2);
    }

    @Test
    void aPodReadsByItsLease() {
        Actors<Meter> meters = pod().system().actors(Meter.class);
        meters.of(1).advance();

        assertNoStatement("a pod", () -> meters.of(1).reading() == 1);
    }

    @Test
    void aFormerOwnerAnswersNothingOnceItsSuccessorHasAnswered() {
        Engine former = startOn(store());
        assertThat(former.actors(Meter.class).of(1).advance()).isOne();
        Lease lease = Objects.requireNonNull(former.claim().orElseThrow().lease());

        Engine successor = startOn(store());

        assertThat(lease.check()).isEqualTo(Lease.State.OVER);
        assertThat(successor.actors(Meter.class).of(1).advance()).isEqualTo(2);
        assertThatThrownBy(former.actors(Meter.class).existing(1)::reading)
                .hasMessageContaining("Another system has taken over domain 0");
    }

    @Test
    void aPodRunsADomainOnlyAfterItsWaitForTheFormerOwner() {
        JdbcStore crashed = countingStore(Shelves.DOMAINS);
        IntStream.range(0, Shelves.DOMAINS).forEach(domain -> crashed.claim(domain, 0).close());

        ClusteredSystem pod = pod();

        await().pollInterval(Duration.ofMillis(1)).until(() -> !pod.systems().isEmpty());
        assertThat(pod.systems()).as("each may release its lease, so it has waited")
                .allMatch(domain -> Objects.requireNonNull(domain.claim().orElseThrow().lease()).end());
    }

    /** A claim without a lease of its own delays its successor only if it has to wait itself. */
    private boolean nextClaimWaits() {
        try (ClaimedDomain claim = storeWithoutLease().claim(0, 0)) {
            return Objects.requireNonNull(claim.lease()).delaysSuccessor();
        }
    }

    @Test
    void onlyAnOwnerWithALeaseThatHasNotStoppedDelaysItsSuccessor() {
        assertThat(nextClaimWaits()).as("the first claim").isFalse();
        assertThat(nextClaimWaits()).as("after an owner without a lease").isFalse();

        startOn(store()).close();
        assertThat(nextClaimWaits()).as("after a stop").isFalse();

        store().claim(0, 0).close();
        assertThat(nextClaimWaits()).as("after a crash").isTrue();
        assertThat(nextClaimWaits()).as("after a claim that has not waited to the end").isTrue();

        startOn(storeWithoutLease()).close();
        assertThat(nextClaimWaits()).as("after one that has").isFalse();
    }

    @Test
    void aReleaseCountsOnlyOnItsServerAndInItsFormat() {
        startOn(store()).close();
        assertThat(sql("select convert_from(substring(body from 5), 'utf8') from kay_file where name = 'lease'"))
                .singleElement()
                .asString()
                .matches("\u0001released \\d+/\\d+");

        sql("update kay_store set version = version"); // as after a restore
        assertThat(nextClaimWaits()).isTrue();

        startOn(store()).close();
        sql("update kay_file set body = 'damaged' where name = 'lease'");
        assertThat(nextClaimWaits()).isTrue();
    }
}
