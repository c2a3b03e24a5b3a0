package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.PanicScope;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.simulation.ClockProbe;

class StoredRequestsTest {

    private static final KeyAddress<Purse> ANN = Purse.of("ann");

    @TempDir private Path directory;

    /** With commits it takes no last snapshot, so the next start applies them. */
    private Engine start(boolean commits) {
        return builder(commits).start();
    }

    private ActorSystemBuilder builder(boolean commits) {
        return new ActorSystemBuilder().actorType(Purse.class)
                .actorType(Clerk.class)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(PanicScope.TYPE)
                .snapshots(SnapshotSettings.in(directory).onShutdown(!commits))
                .commits(commits);
    }

    /** The answer of the purse leaves after what it has sent to the clerk. */
    private static List<Answer<Long>> held(Engine system, Id<Clerk> clerk) {
        system.ask(ANN, new Purse.Balance()).join();
        return system.ask(clerk, new Clerk.Held()).join();
    }

    @Test
    void aRepetitionWaitsForTheSameAnswerAfterAStoredJournal() {
        Id<Clerk> clerk = Id.parse(KilledJournals.unpack("request-waits", directory).getFirst());

        try (Engine system = ClockProbe.at(KilledJournals.WRITTEN).drive(builder(true)).start()) {
            CompletableFuture<Long> again = system.ask(ANN, new Purse.Order(1, clerk, Fate.LIVE));
            assertThat(held(system, clerk)).hasSize(1);
            assertThat(again).isNotDone();
            system.send(clerk, new Clerk.Grant(0, 7));
            assertThat(again.join()).isEqualTo(7);
            assertThat(system.ask(ANN, new Purse.Balance()).join()).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepetitionWaitsForTheSameAnswerAfterARestart(boolean commits) {
        Id<Clerk> clerk;
        List<Answer<Long>> handles;
        try (Engine system = start(commits)) {
            clerk = system.spawn(new Clerk.Hire());
            system.send(clerk, new Clerk.Found("ann"));
            system.ask(clerk, new Clerk.Held()).join();
            var _ = system.ask(ANN, new Purse.Order(1, clerk, Fate.LIVE));
            handles = held(system, clerk);
        }
        try (Engine system = start(commits)) {
            CompletableFuture<Long> again = system.ask(ANN, new Purse.Order(1, clerk, Fate.LIVE));
            assertThat(held(system, clerk)).hasSize(1).isEqualTo(handles);
            assertThat(again).isNotDone();
            system.send(clerk, new Clerk.Grant(0, 7));
            assertThat(again.join()).isEqualTo(7);
        }
        try (Engine system = start(commits)) {
            assertThat(system.ask(ANN, new Purse.Order(1, clerk, Fate.LIVE)).join()).isEqualTo(7);
            assertThat(system.ask(ANN, new Purse.Balance()).join()).isOne();
        }
    }

    @Test
    void aSnapshotKeepsAnAnswerOnItsWayToTheRecord() {
        Id<Clerk> clerk;
        try (Engine system = start(false)) {
            clerk = system.spawn(new Clerk.Hire());
            system.send(new Purse.Open("ann"), new Purse.Order(1, clerk, Fate.LIVE));
            assertThat(held(system, clerk)).hasSize(1);
            system.send(new Purse.Open("empty"), new Purse.Share(1));
            await().until(system::isPanicked);
            system.send(clerk, new Clerk.Grant(0, 7));
            system.ask(clerk, new Clerk.Held()).join();
            system.stop(Duration.ZERO);
        }
        try (Engine system = start(false)) {
            await().until(system::isPanicked);
            system.resume().join();

            assertThat(system.ask(ANN, new Purse.Order(1, clerk, Fate.LIVE)).join()).isEqualTo(7);
        }
    }

    @Test
    void aStoredHandleAnswersNoAskOfALaterStart() {
        Id<Clerk> clerk;
        Id<Purse> purse;
        try (Engine system = start(false)) {
            clerk = system.spawn(new Clerk.Hire());
            purse = system.findOrSpawn(new Purse.Open("ann")).join();
        }
        for (int starts = 1; starts <= 2; starts++) {
            try (Engine system = start(false)) {
                CompletableFuture<Long> answer = system.ask(purse, new Purse.Enquire(clerk));
                system.send(clerk, new Clerk.Consult(purse, clerk));
                system.ask(clerk, new Clerk.Held()).join();
                assertThat(held(system, clerk)).hasSize(2 * starts).doesNotHaveDuplicates();
                IntStream.range(0, 2 * starts).forEach(i -> system.send(clerk, new Clerk.Grant(i, i / 2 + 1L)));

                assertThat(answer.join()).isEqualTo(starts);
            }
        }
    }
}
