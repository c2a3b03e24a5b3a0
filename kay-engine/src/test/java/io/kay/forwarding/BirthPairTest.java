package io.kay.forwarding;

import static io.kay.forwarding.Tab.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.DeadLetter;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.forwarding.Tab.Add;
import io.kay.forwarding.Tab.Count;
import io.kay.forwarding.Tab.How;
import io.kay.forwarding.Tab.Open;
import io.kay.forwarding.Tab.Order;
import io.kay.forwarding.Tab.Peek;
import io.kay.forwarding.Tab.Tear;
import io.kay.forwarding.Tab.Treat;
import io.kay.test.ActorTestKit;

/** A birth and the message or question that is sent with it. */
class BirthPairTest {

    private static final Open ANN = new Open("ann");
    private static final Order TEA = new Order("tea");

    @TempDir private Path directory;

    private final List<DeadLetter> dead = new ArrayList<>();

    @Test
    void theFirstQuestionSpawnsAndLaterOnesFind() {
        try (ActorTestKit kit = ActorTestKit.of(Tab.class).inOrder()) {
            assertThat(kit.ask(ANN, TEA)).isEqualTo(1);
            kit.send(ANN, new Add(5));
            assertThat(kit.ask(ANN, TEA)).isEqualTo(7);
            assertThat(kit.ask(new Open("bob"), new Peek())).isZero();
            assertThat(kit.count(Tab.class)).isEqualTo(2);
        }
    }

    @Test
    void aRefusedBirthFailsTheAskAndARefusedQuestionLeavesTheInstance() {
        try (ActorTestKit kit = ActorTestKit.of(Tab.class).inOrder()) {
            assertThatThrownBy(() -> kit.ask(new Open("minor"), TEA)).isInstanceOf(RefusedException.class)
                    .hasMessage("too young");
            assertThatThrownBy(() -> kit.ask(ANN, new Order(""))).hasMessage("no such drink");
            assertThat(kit.count(Tab.class)).isEqualTo(1);
            assertThat(kit.deadLetters()).isEmpty();
        }
    }

    @Test
    @SuppressWarnings("NullAway")
    void aQuestionThatCannotBeEncodedSpawnsNobody() {
        try (ActorTestKit kit = ActorTestKit.of(Tab.class).inOrder()) {
            assertThatThrownBy(() -> kit.ask(ANN, new Order(null))).hasMessageContaining("drink");
            assertThat(kit.find(key("ann"))).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(PanicScope.class)
    void aBirthThatPanicsFailsTheAskAndItsRetryIsFollowedByTheQuestion(PanicScope scope) {
        try (ActorTestKit kit = ActorTestKit.of(Tab.class)
                .failurePolicy(FailurePolicy.PANIC)
                .settings(it -> it.panicScope(scope))
                .inOrder()) {
            kit.allowPanics().faults().panicAt(1);
            assertThatThrownBy(() -> kit.ask(ANN, TEA)).isInstanceOf(PanickedException.class);

            var _ = kit.system().resume(_ -> true, ResumeAction.RETRY_MESSAGE);
            kit.run();

            assertThat(kit.ask(ANN, new Count())).isEqualTo(1);
        }
    }

    /** Turns of one message and small blocks would part a pair at every chance. */
    private Engine build(ActorSystemBuilder builder) {
        return builder.actorType(Tab.class).turnMessages(1).blockBytes(1024).deadLetters(letter -> {
            if (!(letter.message() instanceof Tear)) {
                dead.add(letter);
            }
        }).build();
    }

    @Test
    void noDeathComesBetweenWhereverThePairIsSentOrForwarded() {
        for (int seed = 0; seed < 6; seed++) {
            try (Ledgers cluster = new Ledgers(seed, directory.resolve("run-" + seed))) {
                for (int domain = 0; domain < 3; domain++) {
                    cluster.grow(build(seed < 3 ? cluster.builder(domain, 1) : cluster.withoutCommits(domain, 1)));
                    cluster.send(domain, engine -> engine.send(new Open("sum"), new Add(0)));
                    cluster.settle();
                }
                List<CompletableFuture<Integer>> answered = new ArrayList<>();
                List<CompletableFuture<Integer>> refused = new ArrayList<>();
                for (int i = 0; i < 40; i++) {
                    String name = "guest " + i / 5;
                    cluster.send(i % 3, engine -> {
                        answered.add(engine.ask(new Open(name), TEA));
                        refused.add(engine.ask(new Open("minor " + name), TEA));
                        engine.send(new Open(name), new Add(1));
                        engine.send(key("sum"), new Treat(name, How.SEND));
                        engine.send(key("sum"), new Treat(name, How.ASK));
                        engine.send(key("sum"), new Treat("minor " + name, How.ASK));
                    });
                    for (int step = 0; step < 100 && cluster.simulation.step(); step++) {
                        if (step % 10 == 0) {
                            cluster.send(0, engine -> engine.send(key(name), new Tear()));
                        }
                    }
                }
                cluster.settle();

                assertThat(dead).isEmpty();
                assertThat(answered).allSatisfy(answer -> assertThat(answer.resultNow()).isPositive());
                assertThat(refused).allSatisfy(answer -> assertThat(answer.exceptionNow()).hasMessage("too young"));
                assertThat(counts(cluster)).contains(40 - 40 * 100);
            }
        }
    }

    @Test
    void unreadPairsOfASnapshotStayPairs() {
        try (Ledgers cluster = new Ledgers(1, directory)) {
            cluster.grow(build(cluster.withoutCommits(0, 1)));
            askMany(cluster.get(0));
            cluster.get(0).snapshot().join();
            cluster.crash(0);
            cluster.resume(build(cluster.withoutCommits(0, 2)));

            assertThat(cluster.get(0).actors(Tab.class).count()).isLessThan(200);
            List<CompletableFuture<List<Integer>>> seen = new ArrayList<>();
            Engine engine = cluster.get(0);
            while (engine.actors(Tab.class).count() < 200 && cluster.simulation.step()) {
                if (seen.isEmpty() || seen.getLast().isDone()) {
                    seen.add(engine.collect(engine.all(Tab.class), new Peek(), Collectors.<Integer>toList()));
                }
            }
            assertThat(counts(cluster)).hasSize(200).containsOnly(1);
            assertThat(seen).flatMap(CompletableFuture::resultNow).containsOnly(1);
        }
    }

    @Test
    void aReplayRepeatsPairsWithTheirIdsAndRefusals() {
        try (Ledgers cluster = new Ledgers(1, directory)) {
            cluster.grow(build(cluster.builder(0, 1)));
            askMany(cluster.get(0));
            for (int i = 0; i < 20; i++) {
                var _ = cluster.get(0).ask(new Open("minor " + i), TEA);
                cluster.settle();
            }
            var before = cluster.get(0).find(key("guest 7"));
            cluster.settle();
            cluster.crash(0);
            cluster.resume(build(cluster.builder(0, 2)));
            var after = cluster.get(0).find(key("guest 7"));

            assertThat(counts(cluster)).hasSize(200).containsOnly(1);
            assertThat(after.resultNow()).isPresent().isEqualTo(before.resultNow());
            assertThat(dead).isEmpty();
        }
    }

    private static void askMany(Engine engine) {
        for (int i = 0; i < 200; i++) {
            var _ = engine.ask(new Open("guest " + i), new Order("t".repeat(1 + i)));
        }
    }

    private static List<Integer> counts(Ledgers cluster) {
        var all = cluster.get(0).collect(cluster.get(0).all(Tab.class), new Count(), Collectors.<Integer>toList());
        cluster.settle();
        return all.resultNow();
    }
}
