package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.AnswerPage;
import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.fixtures.Slow;
import io.kay.fixtures.links.Chatter;
import io.kay.fixtures.links.Chatter.Begin;
import io.kay.fixtures.links.Chatter.Hush;
import io.kay.fixtures.links.Chatter.Join;
import io.kay.fixtures.links.Chatter.Report;
import io.kay.fixtures.links.Chatter.Tell;
import io.kay.fixtures.links.Chatter.Word;
import io.kay.internal.storage.file.Disk;
import io.kay.link.DomainIdentity;
import io.kay.simulation.Simulation;

/** Domains restart and move between simulated machines while they talk. A seed decides each step. */
class SimulatedRestartsTest {

    private static final int DOMAINS = 3;
    private static final int CHANGES = 5;

    @TempDir private Path directory;
    private final Engine[] engines = new Engine[DOMAINS];

    private Engine start(Simulation simulation, int domain) {
        engines[domain] = simulation.drive(new ActorSystemBuilder())
                .name("domain-" + domain)
                .domain(new DomainIdentity(domain, 1, simulation.steps(), Map.of()))
                .actorType(Chatter.class)
                .workers(2)
                .blockBytes(1024)
                .chunkBytes(4 << 10)
                .snapshots(SnapshotSettings.in(directory.resolve("domain-" + domain)).onShutdown(true))
                .start();
        return engines[domain];
    }

    private Report report(Id<Chatter> chatter) {
        return engines[Id.domain(chatter.bits())].ask(chatter, new Tell()).join();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void nothingIsLostOrRepeatedWhenDomainsRestartAndMove(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Simulation simulation = Simulation.seeded(seed);
        simulation.network().faults().disconnect(0.05).cut(0.002);
        for (int domain = 0; domain < DOMAINS; domain++) {
            Engine engine = start(simulation, domain);
            simulation.network().join(engine.endpoint(), engine.streams());
        }
        List<Id<Chatter>> chatters = new ArrayList<>();
        for (Engine engine : engines) {
            chatters.add(engine.spawn(new Join()));
        }
        for (int i = 0; i < DOMAINS; i++) {
            engines[i].send(chatters.get(i), new Begin(chatters.get((i + 1) % DOMAINS)));
        }

        for (int change = 0; change < CHANGES; change++) {
            run(simulation, 100 + random.nextInt(500));
            int domain = random.nextInt(DOMAINS);
            engines[domain].stop(Duration.ZERO);
            run(simulation, random.nextInt(50));
            Engine engine = start(simulation, domain);
            simulation.network().resume(random.nextInt(DOMAINS), engine.endpoint(), engine.streams());
        }
        chatters.forEach(chatter -> engines[0].send(chatter, new Hush()));
        run(simulation, Integer.MAX_VALUE);

        for (int i = 0; i < DOMAINS; i++) {
            Report speaker = report(chatters.get(i));
            Report listener = report(chatters.get((i + 1) % DOMAINS));
            assertThat(speaker.said()).isPositive();
            assertThat(speaker.ended()).as("questions that ended").isEqualTo(speaker.asked());
            assertThat(listener.heard()).as("the last word").isEqualTo(speaker.said());
            assertThat(listener.missed()).isZero();
            assertThat(listener.repeated()).isZero();
        }
        for (Engine engine : engines) {
            engine.close();
        }
    }

    private Class<?> endOfQuestionToAll(int stepsBefore) {
        Simulation simulation = Simulation.seeded(stepsBefore);
        for (int domain = 0; domain < 2; domain++) {
            Engine engine = start(simulation, domain);
            simulation.network().join(engine.endpoint(), engine.streams());
        }
        engines[1].spawn(new Join());
        run(simulation, Integer.MAX_VALUE);

        CompletableFuture<Long> asked =
                engines[0].collect(engines[0].all(Chatter.class), new Tell(), Collectors.counting());
        run(simulation, stepsBefore);
        engines[1].stop(Duration.ZERO);
        Engine resumed = start(simulation, 1);
        simulation.network().resume(0, resumed.endpoint(), resumed.streams());
        run(simulation, Integer.MAX_VALUE);

        assertThat(asked).as("asked %s steps before the move", stepsBefore).isDone();
        Class<?> end = asked.handle((answers, failure) -> failure == null ? answers : failure).join().getClass();
        engines[0].close();
        engines[1].close();
        return end;
    }

    @Test
    @Slow
    void aQuestionToAllEndsWheneverADomainMoves() throws IOException {
        Set<Class<?>> ends = new HashSet<>();
        for (int steps = 0; steps < 40; steps++) {
            ends.add(endOfQuestionToAll(steps));
            Disk.REAL.deleteTree(directory.resolve("domain-0"));
            Disk.REAL.deleteTree(directory.resolve("domain-1"));
        }

        assertThat(ends).containsExactlyInAnyOrder(Long.class, DomainLostException.class);
    }

    private CompletableFuture<AnswerPage<Report>> nextPage(long cursor) {
        return engines[0].askNext(engines[0].all(Chatter.class), new Tell(), cursor, 10);
    }

    /** While it handles what is left, others still send to it. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aDomainThatStopsSlowlyTakesQuestionsToAll(long seed) {
        Simulation simulation = Simulation.seeded(seed);
        for (int domain = 0; domain < 2; domain++) {
            Engine engine = start(simulation, domain);
            simulation.network().join(engine.endpoint(), engine.streams());
        }
        Id<Chatter> busy = engines[1].spawn(new Join());
        Id<Chatter> listener = engines[1].spawn(new Join());
        engines[1].send(busy, new Begin(busy));
        long place = AnswerPage.START;
        AnswerPage<Report> before;
        while ((before = nextPage(place).join()).answers().isEmpty()) {
            place = before.next();
        }

        engines[0].send(listener, new Word(1));
        CompletableFuture<AnswerPage<Report>> page = nextPage(place);
        CompletableFuture<Long> all =
                engines[0].collect(engines[0].all(Chatter.class), new Tell(), Collectors.counting());
        engines[0].send(listener, new Word(2));
        engines[1].stop(Duration.ofMillis(100));
        Engine resumed = start(simulation, 1);
        simulation.network().resume(0, resumed.endpoint(), resumed.streams());
        engines[0].send(listener, new Word(3));
        engines[0].send(busy, new Hush());
        run(simulation, Integer.MAX_VALUE);

        assertThat(page.join().answers()).hasSameSizeAs(before.answers());
        assertThat(all).isCompletedWithValue(2L);
        Report report = report(listener);
        assertThat(report.heard()).isEqualTo(3);
        assertThat(report.missed()).isZero();
        assertThat(report.repeated()).isZero();
        engines[0].close();
        engines[1].close();
    }

    private static void run(Simulation simulation, int steps) {
        for (int i = 0; i < steps && simulation.step(); i++) {
            // the next one
        }
    }
}
