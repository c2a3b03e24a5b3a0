package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.fixtures.links.Chatter;
import io.kay.fixtures.links.Chatter.Begin;
import io.kay.fixtures.links.Chatter.Hush;
import io.kay.fixtures.links.Chatter.Join;
import io.kay.fixtures.links.Chatter.Report;
import io.kay.fixtures.links.Chatter.Tell;
import io.kay.fixtures.links.Chatter.Word;
import io.kay.internal.link.Channel;
import io.kay.internal.link.stream.StreamsImage.Receiving;
import io.kay.internal.storage.image.AtCut;

/** What domains have sent to each other survives their restarts: streams, inboxes and state in a snapshot fit each other. */
@Slow
class DomainRestartTest {

    private static final int PAIRS = 4;
    private static final int RESTARTS = 6;
    private static final int ROUNDS = 4;
    private static final long WORDS = 100_000;
    /** With its envelope. */
    private static final long WORD_BYTES = 24;
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path directory;

    private record Pair(Id<Chatter> one, Id<Chatter> other) {}

    private static List<Pair> begin(LinkedDomains domains, int one, int other) {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < PAIRS; i++) {
            Pair pair = new Pair(domains.get(one).spawn(new Join()), domains.get(other).spawn(new Join()));
            domains.get(one).send(pair.one, new Begin(pair.other));
            domains.get(other).send(pair.other, new Begin(pair.one));
            pairs.add(pair);
        }
        return pairs;
    }

    private static Report report(LinkedDomains domains, Id<Chatter> chatter) {
        return domains.get(Id.domain(chatter.bits())).ask(chatter, new Tell()).join();
    }

    private static void awaitProgress(LinkedDomains domains, Pair pair) {
        long before = report(domains, pair.one).heard();
        await().pollInterval(POLL).atMost(PATIENCE).until(() -> report(domains, pair.one).heard() > before + 50);
    }

    private static void awaitEnd(LinkedDomains domains, Id<Chatter> speaker, Id<Chatter> listener) {
        await().pollInterval(POLL).atMost(PATIENCE).untilAsserted(() -> {
            Report told = report(domains, speaker);
            assertThat(told.ended()).as("questions that ended").isEqualTo(told.asked());
            assertThat(report(domains, listener).heard()).as("the last word").isEqualTo(told.said());
        });
    }

    @ParameterizedTest
    @CsvSource({"1,3", "2,3", "3,1", "4,1"})
    void nothingIsLostOrRepeatedWhenDomainsRestartUnderLoad(long seed, int machines) {
        SplittableRandom random = new SplittableRandom(seed);
        int[] incarnations = {1, 1, 1};
        try (LinkedDomains domains = new LinkedDomains(directory, 3, machines)) {
            List<Pair> pairs = new ArrayList<>(begin(domains, 0, 1));
            pairs.addAll(begin(domains, 1, 2));
            pairs.addAll(begin(domains, 2, 0));

            for (int i = 0; i < RESTARTS; i++) {
                int restarted = random.nextInt(3);
                Pair pair = pairs.get(restarted * PAIRS);
                awaitProgress(domains, pair);
                CompletableFuture<Snapshot> beside = domains.get(random.nextInt(3)).snapshot();
                CompletableFuture<Report> asked = domains.get((restarted + 1) % 3).ask(pair.one, new Tell());
                domains.get(restarted).stop(Duration.ofMillis(random.nextInt(20)));
                incarnations[restarted] += random.nextInt(2);
                domains.start(restarted, incarnations[restarted]);
                assertThat(asked.join().said()).as("the answer to who asked before the restart").isPositive();
                beside.join();
            }
            pairs.forEach(pair -> {
                domains.get(0).send(pair.one, new Hush());
                domains.get(0).send(pair.other, new Hush());
            });

            for (Pair pair : pairs) {
                awaitEnd(domains, pair.one, pair.other);
                awaitEnd(domains, pair.other, pair.one);
                for (Id<Chatter> chatter : List.of(pair.one, pair.other)) {
                    Report told = report(domains, chatter);
                    assertThat(told.missed()).as("missed by %s, seed %s", chatter, seed).isZero();
                    assertThat(told.repeated()).as("repeated to %s, seed %s", chatter, seed).isZero();
                }
            }
        }
    }

    @Test
    void afterACrashNothingComesTwiceOrOutOfOrderAndWhatIsMissingIsCounted() throws IOException {
        try (LinkedDomains domains = new LinkedDomains(directory, 2, 2)) {
            List<Pair> pairs = new ArrayList<>();
            for (int i = 0; i < PAIRS; i++) {
                Pair pair = new Pair(domains.get(1).spawn(new Join()), domains.get(0).spawn(new Join()));
                domains.get(0).send(pair.other, new Begin(pair.one));
                pairs.add(pair);
            }
            awaitProgress(domains, pairs.getFirst());
            domains.get(1).snapshot().join();
            awaitProgress(domains, pairs.getFirst());

            domains.get(1).stop(Duration.ZERO);
            domains.forgetNewestSnapshot(1);
            domains.start(1, 2);
            domains.get(0).endpoint().interrupted(1);
            awaitProgress(domains, pairs.getFirst());
            pairs.forEach(pair -> domains.get(0).send(pair.other, new Hush()));
            pairs.forEach(pair -> awaitEnd(domains, pair.other, pair.one));

            List<Report> reports = pairs.stream().map(pair -> report(domains, pair.one)).toList();
            long missed = reports.stream().mapToLong(Report::missed).sum();
            long counted = domains.get(1)
                    .streams()
                    .whileStill(image -> image.receiving().stream().mapToLong(Receiving::missing).sum());
            assertThat(reports).allMatch(told -> told.repeated() == 0);
            assertThat(missed).isPositive();
            assertThat(counted).as("missing words and questions").isGreaterThanOrEqualTo(missed);
        }
    }

    @Test
    void aSnapshotIsRefusedToALowerIncarnation() throws IOException {
        try (LinkedDomains domains = new LinkedDomains(directory, 1, 1)) {
            domains.get(0).snapshot().join();
            domains.get(0).stop(Duration.ZERO);
            domains.forgetNewestSnapshot(0);

            assertThatThrownBy(() -> domains.start(0, 0)).isInstanceOf(SnapshotException.class)
                    .hasMessageContaining("it was taken by incarnation 1. Use a number that the domain has not had");
        }
    }

    @Test
    void aLateAnswerToAQuestionOfAFormerStartAnswersNoNewOne() {
        try (LinkedDomains domains = new LinkedDomains(directory, 2, 2)) {
            Id<Chatter> talker = domains.get(1).spawn(new Join());
            Id<Chatter> silent = domains.get(1).spawn(new Join());
            domains.get(1).send(talker, new Begin(silent));
            assertThat(report(domains, talker).said()).isPositive();
            domains.get(1).stop(Duration.ZERO);

            CompletableFuture<Report> former = domains.get(0).ask(talker, new Tell());
            domains.get(0).stop(Duration.ZERO);
            domains.start(0, 2);
            CompletableFuture<Report> now = domains.get(0).ask(silent, new Tell());
            domains.start(1, 2);

            assertThat(now.join().said()).as("words of the silent one").isZero();
            assertThat(former).isCompletedExceptionally();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredTimerReachesOtherDomains(boolean toAll) {
        try (LinkedDomains domains = new LinkedDomains(directory, 2, 2)) {
            Id<Chatter> far = domains.get(1).spawn(new Join());
            domains.get(0)
                    .sendEvery(Duration.ofMillis(5), toAll ? domains.get(0).all(Chatter.class) : far, new Word(1));
            await().until(() -> report(domains, far).repeated() > 0);

            domains.get(0).stop(Duration.ZERO);
            long before = report(domains, far).repeated();
            domains.start(0, 1);

            await().until(() -> report(domains, far).repeated() > before + 1);
        }
    }

    @Test
    void blocksThatLeaveAreGivenBackWhetherSnapshotsFailOrNot() {
        try (LinkedDomains domains = new LinkedDomains(directory, 2, 2)) {
            Engine sender = domains.get(0);
            Id<Chatter> far = domains.get(1).spawn(new Join());
            boolean[] fails = new boolean[1];
            sender.snapshots().orElseThrow().atCut(new AtCut() {
                @Override
                public void prepare() {}

                @Override
                public void cut(long snapshot) {
                    if (fails[0]) {
                        throw new IllegalStateException("no cut");
                    }
                }

                @Override
                public void complete(long snapshot) {}
            });
            long first = 0;
            for (int round = 0; round < ROUNDS; round++) {
                domains.get(1).stop(Duration.ZERO);
                for (int i = 1; i <= WORDS; i++) {
                    sender.send(far, new Word(round * WORDS + i));
                }
                for (boolean failing : new boolean[] {true, false}) {
                    fails[0] = failing;
                    assertThat(sender.snapshot().handle((_, failure) -> failure != null).join()).isEqualTo(failing);
                }
                domains.start(1, round + 2);
                long last = (round + 1) * WORDS;
                await().atMost(PATIENCE).until(() -> report(domains, far).heard() == last);
                assertThat(report(domains, far).missed()).isZero();
                assertThat(sender.streams().awaitConfirmed(1, Channel.USER, PATIENCE.toNanos()))
                        .as("only then all blocks are given back")
                        .isTrue();
                first = round == 0 ? sender.inspector().system().allocatedBytes() : first;
            }

            assertThat(sender.inspector().system().allocatedBytes() - first).isLessThan(WORDS * WORD_BYTES);
        }
    }
}
