package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.KeyAddress;
import io.kay.engine.Engine;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.Outgoing;
import io.kay.simulation.Purse.Credit;
import io.kay.simulation.Purse.Open;
import io.kay.simulation.Purse.Pay;
import io.kay.simulation.Purse.Read;
import io.kay.simulation.Purse.Statement;

/** Two simulated domains with commits. The purse lives in domain 1. */
class ClusterCommitsTest {

    private CrashingCluster cluster;
    private Id<Purse> purse;
    private long name;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        cluster = new CrashingCluster(1, directory, 2);
        do {
            purse = cluster.answer(cluster.engine(0).findOrSpawn(new Open(++name)));
        } while (Id.domain(purse.bits()) != 1);
        cluster.engine(0).send(purse, new Credit(1));
        cluster.rest();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private long written(int domain) {
        return cluster.engine(domain).snapshots().orElseThrow().commits().orElseThrow().written();
    }

    private Statement statement() {
        cluster.rest();
        return cluster.answer(cluster.engine(0).ask(purse, new Read()));
    }

    private void restart(int domain) throws IOException {
        cluster.domains().get(domain).crash(0);
        cluster.domains().get(domain).resume(domain);
    }

    @Test
    void readsAcrossMachinesAndIdleDomainsWriteNothing() {
        List<Long> before = List.of(written(0), written(1));
        Engine system = cluster.engine(0);
        KeyAddress<Purse> key = new KeyAddress<>(Purse.class, name);
        List<CompletableFuture<?>> reads = new ArrayList<>();

        for (int i = 0; i < 100; i++) {
            reads.add(system.ask(purse, new Read()));
            reads.add(system.ask(key, new Read()));
            reads.add(system.find(key));
            long end = cluster.simulation.steps() + 7;
            cluster.runUntil(() -> cluster.simulation.steps() >= end);
        }
        cluster.rest();
        reads.add(system.collect(system.all(Purse.class), new Read(), Collectors.counting()));
        cluster.rest();

        assertThat(reads).allSatisfy(read -> assertThat(read).isCompleted());
        assertThat(List.of(written(0), written(1))).isEqualTo(before);
    }

    @Test
    void aQuestionIsNotSentAgainToADomainThatMayHaveForgottenItsRefusal() throws IOException {
        for (int i = 0; i <= Purse.MONEY; i++) {
            assertThat(cluster.answer(cluster.engine(1).ask(purse, new Pay(10 + i, 0)))).isTrue();
        }
        cluster.rest();
        Outgoing stream = cluster.engine(0).streams().outgoing(new StreamId(0, 1, Channel.USER));
        long number = 100;
        do { // until a refusal overtakes its confirmation
            assertThat(++number).isLessThan(20_000);
            assertThat(cluster.answer(cluster.engine(0).ask(purse, new Pay(number, 0)))).isFalse();
        } while (stream.unconfirmedBytes() == 0);

        cluster.domains().get(1).crash(0);
        cluster.domains().get(1).resume(0);
        cluster.engine(0).streams().lock().hold();
        assertThat(cluster.answer(cluster.engine(1).ask(purse, new Credit(2)))).isTrue();
        cluster.engine(0).streams().lock().release();
        cluster.engine(0).send(purse, new Credit(3));

        assertThat(statement().debits()).containsExactly(10L, 11L, 12L);
    }

    /** After a crash it is forwarded again, also from or to the domain that has asked it. */
    @Test
    void aForwardedQuestionIsAnsweredOnlyOnceItsArrivalIsCommitted() throws IOException {
        cluster.join();
        cluster.join();
        List<Integer> owners = new ArrayList<>();

        for (long key = 100; key < 160; key++) {
            int owner = Id.domain(cluster.answer(cluster.engine(0).findOrSpawn(new Open(key))).bits());
            owners.add(owner);
            for (int asker = 0; owner >= 2 && asker < 4; asker++) {
                cluster.rest();
                long before = written(owner);
                var _ = cluster.answer(cluster.engine(asker).ask(new KeyAddress<>(Purse.class, key), new Read()));
                assertThat(written(owner)).as("%d asks %d", asker, owner).isGreaterThan(before);
            }
        }

        assertThat(owners).contains(2, 3);
    }

    @Test
    void aQuestionInASnapshotIsNotAskedAgainButTheMessageBehindItArrives() throws IOException {
        cluster.engine(0).streams().lock().hold();
        var _ = cluster.engine(0).ask(purse, new Credit(2));
        cluster.engine(0).send(purse, new Credit(3));
        var _ = cluster.answer(cluster.engine(0).snapshot());

        restart(0);

        assertThat(statement().credits()).containsExactly(1L, 3L);
    }

    @Test
    void questionsUnderWayAreAnsweredOnceAcrossMoves() throws IOException {
        List<CompletableFuture<Boolean>> answers = new ArrayList<>();

        for (long number = 2; number <= 60; number++) {
            answers.add(cluster.engine(0).ask(purse, new Credit(number)));
            long end = cluster.simulation.steps() + 4;
            cluster.runUntil(() -> cluster.simulation.steps() >= end);
            if (number % 10 == 0) {
                cluster.domains().get(1).stop();
                cluster.domains().get(1).resume((int) (number / 10 + 1) % 2);
            }
        }

        assertThat(statement().credits()).isEqualTo(LongStream.rangeClosed(1, 60).boxed().toList());
        assertThat(answers).allSatisfy(answer -> assertThat(answer).isCompleted());
    }

    @Test
    void aBacklogIsWrittenOnceKeepsTheInboxLimitAndSurvivesInOrder() throws IOException {
        cluster.domains().get(1).crash(0);
        long before = written(0);
        List<Long> acknowledged = new ArrayList<>(List.of(1L));

        assertThatThrownBy(() -> LongStream.range(2, 2_000).forEach(number -> {
            cluster.engine(0).send(purse, new Credit(number));
            acknowledged.add(number);
        })).isInstanceOf(InboxFullException.class);
        assertThat(written(0) - before).isLessThan(200L * acknowledged.size());
        restart(0);
        cluster.domains().get(1).resume(1);

        assertThat(statement().credits()).isEqualTo(acknowledged);
    }
}
