package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.JournalException;
import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.engine.Engine;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.simulation.CrashingCluster.Domain;
import io.kay.simulation.Purse.Credit;
import io.kay.simulation.Purse.Open;
import io.kay.simulation.Purse.Pay;
import io.kay.simulation.Purse.Read;
import io.kay.simulation.Purse.Relay;
import io.kay.simulation.Purse.Statement;

/** Payments between domains with commits, amid crashes, power cuts, failing disks, moves, joins and broken links. */
@Slow
class ClusterCrashRunsTest {

    @Test
    void eachMessageTakesEffectOnceAndNoAnswerIsContradicted(@TempDir Path directory) {
        Seeds.of(ClusterCrashRunsTest.class, 3, 12).forEach(seed -> {
            try (CrashingCluster cluster = new CrashingCluster(seed, directory, 2)) {
                new Run(cluster, new SplittableRandom(seed)).run();
            }
        });
    }

    private static final class Run {

        private static final int EVENTS = 200;
        private static final int FIRST_PURSES = 4;

        private final CrashingCluster cluster;
        private final SplittableRandom random;
        /** By number. Credits from outside have negative ones. */
        private final Map<Long, CompletableFuture<Boolean>> outcomes = new TreeMap<>();
        private final List<CompletableFuture<Statement>> reads = new ArrayList<>();

        Run(CrashingCluster cluster, SplittableRandom random) {
            this.cluster = cluster;
            this.random = random;
        }

        void run() throws IOException {
            for (long name = 0; name < FIRST_PURSES; name++) {
                var _ = cluster.answer(cluster.engine(0).findOrSpawn(new Open(name)));
            }
            cluster.simulation.network().faults().disconnect(0.03).cut(0.003);
            cluster.diskFailure = random.nextInt(4) == 0 ? 0.005 : 0;
            for (long event = 1; event <= EVENTS; event++) {
                act(cluster.domains().get(random.nextInt(cluster.domains().size())), event);
                long end = cluster.simulation.steps() + random.nextInt(40);
                cluster.runUntil(() -> cluster.simulation.steps() >= end);
                cluster.simulation.moveToTimer(cluster.simulation.time() + 10_000_000);
            }
            cluster.diskFailure = 0;
            for (Domain domain : cluster.domains()) {
                if (!domain.isUp()) {
                    domain.resume(0);
                }
            }
            cluster.rest();
            audit();
        }

        private void act(Domain domain, long event) throws IOException {
            int choice = random.nextInt(100);
            if (!domain.isUp()) {
                domain.resume(random.nextInt(cluster.domains().size()));
            } else if (choice < 6) {
                domain.crash(random.nextInt(3) / 2.0);
            } else if (choice < 8) {
                domain.stop();
            } else if (choice < 11) {
                var _ = domain.engine().snapshot();
            } else if (choice < 13 && cluster.domains().size() < 4) {
                cluster.join();
            } else {
                try {
                    request(domain.engine(), event);
                } catch (JournalException e) {
                    assertThat(cluster.diskFailure).as("%s", e).isPositive();
                }
            }
        }

        private void request(Engine system, long number) {
            long name = random.nextLong(FIRST_PURSES + number / 16);
            long to = random.nextLong(FIRST_PURSES + number / 16);
            KeyAddress<Purse> any = new KeyAddress<>(Purse.class, name);
            KeyAddress<Purse> old = new KeyAddress<>(Purse.class, name % FIRST_PURSES);
            switch (random.nextInt(12)) {
                case 0 -> acknowledge(-number, () -> system.send(new Open(name), new Credit(-number)));
                case 1 -> acknowledge(-number, () -> system.send(old, new Relay(-number, to % FIRST_PURSES)));
                case 2 -> acknowledge(-number, () -> system.together(() -> {
                    var _ = system.ask(old, new Credit(-number));
                }));
                case 3, 4 -> reads.add(system.ask(any, new Read()));
                case 5 -> outcomes.put(number, system.ask(new Open(name), new Pay(number, to)));
                default -> outcomes.put(number, system.ask(any, new Pay(number, to)));
            }
        }

        private void acknowledge(long number, Runnable sending) {
            sending.run();
            outcomes.put(number, CompletableFuture.completedFuture(true));
        }

        private void audit() {
            assertThat(cluster.simulation.network().isDrained()).isTrue();
            assertThat(cluster.domains()).flatMap(domain -> domain.engine().streams().incoming())
                    .allMatch(stream -> stream.missing() == 0, "misses nothing");
            Engine system = cluster.engine(0);
            List<Statement> all =
                    cluster.answer(system.collect(system.all(Purse.class), new Read(), Collectors.toList()));
            List<Long> debits = all.stream().flatMap(purse -> purse.debits().stream()).toList();
            List<Long> credits = all.stream().flatMap(purse -> purse.credits().stream()).toList();

            assertThat(all).extracting(Statement::name).doesNotHaveDuplicates();
            assertThat(credits).doesNotHaveDuplicates()
                    .filteredOn(number -> number > 0)
                    .containsExactlyInAnyOrderElementsOf(debits);
            outcomes.forEach((number, outcome) -> {
                if (outcome.state() == Future.State.SUCCESS) {
                    assertThat(credits.contains(number)).as("payment %d", number).isEqualTo(outcome.join());
                } else if (outcome.isDone() && outcome.exceptionNow() instanceof NoSuchInstanceException) {
                    assertThat(credits).doesNotContain(number);
                }
            });
            reads.stream().filter(read -> read.state() == Future.State.SUCCESS).forEach(read -> {
                Statement seen = read.join();
                Statement last = all.stream().filter(purse -> purse.name() == seen.name()).findAny().orElseThrow();
                assertThat(Collections.indexOfSubList(last.credits(), seen.credits())).as("%s", seen).isZero();
                assertThat(Collections.indexOfSubList(last.debits(), seen.debits())).as("%s", seen).isZero();
            });
        }
    }
}
