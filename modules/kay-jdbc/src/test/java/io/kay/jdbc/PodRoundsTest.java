package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KayException;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** A pod with eight domains, which share their statements but not their fates. */
@Slow
class PodRoundsTest extends StoreFixture {

    private static final int DOMAINS = 8;
    private static final Semaphore ASLEEP = new Semaphore(0);
    private static final Semaphore WAKE = new Semaphore(0);

    private Engine front;
    /** The domain that a test harms. */
    private Engine odd;
    private List<Id<Tally>> others;
    private long calls;

    @ActorType
    abstract static class Sleeper implements Actor<Sleeper> {

        record Begin() implements Spawning<Sleeper> {}

        record Sleep() implements Question<Sleeper, Boolean> {}

        @Spawn
        void begin(Begin begin) {}

        @Receive
        boolean sleep(Sleep sleep) {
            ASLEEP.release();
            WAKE.acquireUninterruptibly();
            return true;
        }
    }

    private static ActorSystemBuilder builder() {
        return tallies().actorType(Sleeper.class).commits(true);
    }

    @BeforeEach
    void start() {
        WAKE.drainPermits();
        JdbcStore store = store(database, settings().domains(DOMAINS));
        ClusterSettings settings = ClusterSettings
                .of("a", List.of("a"), "127.0.0.1", FreePorts.two(), new Discovery.Jdbc(database), Path.of(""))
                .times(LONG, LONG, Duration.ofSeconds(1));
        ClusteredSystem pod = closing(ClusteredSystem.join(settings, builder().actorTypes(), List.of(), LONG,
                new FixedDomains(DOMAINS, store, start -> new JdbcConsensus(store, settings, start), _ -> builder())));
        pod.start();
        await().until(() -> pod.systems().size() == DOMAINS);
        front = pod.system();
        odd = pod.systems().getFirst();
        others = pod.systems().stream().skip(1).map(domain -> domain.spawn(new Tally.Begin(0))).toList();
    }

    @AfterEach
    void wake() {
        WAKE.release();
    }

    /** Changes all other domains at once, and waits until each has acknowledged it. */
    private void addToOthers() {
        calls++;
        List<CompletableFuture<Long>> answers = others.stream().map(id -> front.ask(id, new Tally.Add(1))).toList();
        assertThat(answers).extracting(CompletableFuture::join).containsOnly(calls);
    }

    private void block(Duration time) {
        Id<Sleeper> sleeper = odd.spawn(new Sleeper.Begin());
        CompletableFuture<Boolean> blocked = front.ask(sleeper, new Sleeper.Sleep());
        ASLEEP.acquireUninterruptibly();
        CompletableFuture<Id<Tally>> waiting =
                CompletableFuture.supplyAsync(() -> odd.spawn(new Tally.Begin(5)), Thread::startVirtualThread);

        for (long begin = System.nanoTime(); calls < 50 || System.nanoTime() - begin < time.toNanos();) {
            addToOthers();
        }

        assertThat(blocked).isNotDone();
        assertThat(waiting).isNotDone();
        WAKE.release();
        assertThat(blocked.join()).isTrue();
        assertThat(read(front, waiting.join())).isEqualTo(5);
    }

    @Test
    void whileAHandlerBlocksTheOtherDomainsGoOnAndShareTheirStatements() {
        block(Duration.ZERO);

        await().until(() -> {
            addToOthers();
            return count("(select from kay_log group by xmin::text having count(*) = " + others.size() + ") shared")
                    > 0;
        });
    }

    /** Meanwhile the commit of the blocked domain runs out of patience, and is tried again. */
    @Test
    void theyGoOnForTenSeconds() {
        block(Duration.ofSeconds(10));
    }

    @Test
    void aDomainThatLosesItsFenceAffectsNoOther() {
        Id<Tally> deposed = odd.spawn(new Tally.Begin(5));
        String ofOthers =
                "select epoch || ' ' || owner from kay_domain where domain <> " + odd.domain() + " order by domain";
        List<String> owners = sql(ofOthers);
        long granted = Long.parseLong(sql("select granted from kay_domain where domain = " + odd.domain()).getFirst());
        CompletableFuture<Void> taken = CompletableFuture
                .runAsync(() -> store(database, settings().domains(DOMAINS)).claim(odd.domain(), granted).close());

        long acknowledged = 5;
        for (boolean lost = false; !lost;) {
            boolean fenced = taken.isDone();
            CompletableFuture<Long> answer = attempt(deposed);
            addToOthers();
            lost = answer.handle((_, failure) -> failure != null).join();
            assertThat(lost || !fenced).as("nothing is acknowledged after the takeover").isTrue();
            acknowledged += lost ? 0 : 1;
        }

        taken.join();
        IntStream.range(0, 20).forEach(_ -> addToOthers());
        assertThat(sql(ofOthers)).isEqualTo(owners);
        assertThatThrownBy(attempt(deposed)::join).hasCauseInstanceOf(KayException.class);
        long least = acknowledged;
        await().ignoreExceptions().untilAsserted(() -> assertThat(read(front, deposed)).isBetween(least, least + 1));
    }

    /** Past the front, which would turn to the next owner. */
    private CompletableFuture<Long> attempt(Id<Tally> tally) {
        try {
            return odd.ask(tally, new Tally.Add(1));
        } catch (KayException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
