package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.commits.CommitSync;
import io.kay.engine.Engine;
import io.kay.fixtures.Seeds;
import io.kay.simulation.Purse.Open;
import io.kay.simulation.Purse.Pay;
import io.kay.simulation.Purse.Read;
import io.kay.simulation.Purse.Statement;

/** Simulated domains with {@code sync=interval} lose what callers were told, but agree with each other. */
class ClusterIntervalTest {

    private static final int PURSES = 12;
    private static final int CRASHES = 12;

    @Test
    void afterCrashesEachDebitHasOneCredit(@TempDir Path directory) throws IOException {
        SplittableRandom random = new SplittableRandom(Seeds.first());
        try (CrashingCluster cluster = new CrashingCluster(Seeds.first(), directory, 2, CommitSync.INTERVAL)) {
            LongStream.rangeClosed(1, PURSES)
                    .forEach(name -> cluster.answer(cluster.engine(0).findOrSpawn(new Open(name))));
            cluster.rest();
            long number = 0;
            for (int crash = 0; crash < CRASHES; crash++) {
                for (int i = 0; i < 4; i++) {
                    var _ = cluster.engine(random.nextInt(2))
                            .ask(new Open(1 + random.nextInt(PURSES)), new Pay(++number, 1 + random.nextInt(PURSES)));
                    long end = cluster.simulation.steps() + random.nextInt(20);
                    cluster.runUntil(() -> cluster.simulation.steps() >= end);
                }
                int domain = random.nextInt(2);
                cluster.domains().get(domain).crash(0);
                cluster.domains().get(domain).resume(domain);
            }
            cluster.rest();

            Engine system = cluster.engine(0);
            List<Long> debits = new ArrayList<>();
            List<Long> credits = new ArrayList<>();
            for (Statement purse : cluster
                    .answer(system.collect(system.all(Purse.class), new Read(), Collectors.<Statement>toList()))) {
                debits.addAll(purse.debits());
                credits.addAll(purse.credits());
            }
            assertThat(debits).isNotEmpty().doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(credits);
        }
    }
}
