package io.kay.forwarding;

import static io.kay.forwarding.Tab.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.AskTimeoutException;
import io.kay.Panic;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.forwarding.Tab.Count;
import io.kay.forwarding.Tab.How;
import io.kay.forwarding.Tab.Open;
import io.kay.forwarding.Tab.Order;
import io.kay.forwarding.Tab.Treat;
import io.kay.forwarding.Tab.Wait;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.test.ActorTestKit;

/** Replies, timeouts, collecting, inspection and streams take a key as they take an id. */
class OperationsByKeyTest {

    private static final Open SUM = new Open("sum");
    private static final Open ANN = new Open("ann");

    @Test
    void eachAskHasItsOwnTimeout() {
        try (ActorTestKit kit = ActorTestKit.of(Tab.class).inOrder()) {
            var outside = kit.system().ask(ANN, new Wait(), Duration.ofSeconds(1));
            kit.run();
            kit.send(SUM, new Treat("bob", How.ASK_BRIEFLY));
            kit.send(SUM, new Treat("ann", How.ASK_KEY_BRIEFLY));
            kit.advance(Duration.ofMillis(900));
            assertThat(kit.state(key("sum"))).containsEntry("drinks", 0);

            kit.advance(Duration.ofMillis(200));

            assertThat(kit.state(key("sum"))).containsEntry("drinks", -2);
            assertThat(outside.exceptionNow()).isInstanceOf(AskTimeoutException.class);
        }
    }

    @Test
    void aKeyThatNobodyHasGivesNoAnswerAndNoState() {
        try (ActorTestKit kit = ActorTestKit.of(Tab.class).inOrder()) {
            kit.send(SUM, new Treat("sum", How.COLLECT));
            kit.send(SUM, new Treat("ann", How.COLLECT));
            var present = kit.system().actors(Tab.class).inspect(key("sum"));
            var absent = kit.system().actors(Tab.class).inspect(key("ann"));
            kit.run();

            assertThat(kit.collect(key("sum"), new Count(), Collectors.<Integer>toList())).containsExactly(21);
            assertThat(kit.collect(key("ann"), new Count(), Collectors.<Integer>toList())).isEmpty();
            assertThat(present.resultNow().orElseThrow().state()).containsEntry("name", "sum");
            assertThat(absent.resultNow()).isEmpty();
            assertThatThrownBy(() -> kit.state(key("ann"))).hasMessageContaining("No Tab has the key");
        }
    }

    @Test
    void aReplyRefusesAKeyOfAnotherTypeInTheHandler() {
        try (ActorTestKit kit = ActorTestKit.of(Tab.class).failurePolicy(FailurePolicy.PANIC).inOrder().allowPanics()) {
            Treat wrong = new Treat("ann", How.WRONG_KEY);
            kit.send(SUM, wrong);
            kit.run();

            assertThat(kit.panics()).singleElement().extracting(Panic::message).isEqualTo(wrong);
        }
    }

    @Test
    void theFailureOfAReplyReachesItsKeyAfterARestart(@TempDir Path directory) {
        try (Ledgers cluster = new Ledgers(1, directory)) {
            SnapshotSettings atShutdown = SnapshotSettings.in(directory);
            cluster.grow(cluster.withoutCommits(0, 1).snapshots(atShutdown).actorType(Tab.class).build());
            cluster.get(0).send(SUM, new Treat("ann", How.ASK_BRIEFLY));
            cluster.settle();
            cluster.get(0).close();
            cluster.resume(cluster.withoutCommits(0, 1).snapshots(atShutdown).actorType(Tab.class).build());
            cluster.settle();
            var sum = cluster.get(0).ask(key("sum"), new Count());
            cluster.settle();

            assertThat(sum.resultNow()).isEqualTo(-1);
        }
    }

    @Test
    void reactiveCodeAsksAndWatchesByKey() {
        Duration patience = Duration.ofMinutes(1);
        try (Engine engine = new ActorSystemBuilder().actorType(Tab.class).askTimeout(patience).start()) {
            ReactiveActorSystem system = new ReactiveActorSystem(engine);
            Order tea = new Order("tea");

            assertThat(system.askEach(key("ann"), tea).collectList().block()).isEmpty();
            assertThat(system.ask(ANN, tea).block()).isEqualTo(1);
            assertThat(system.ask(ANN, tea, patience).block()).isEqualTo(2);
            assertThat(system.ask(key("ann"), tea, patience).block()).isEqualTo(3);
            assertThat(system.askEach(key("ann"), tea).collectList().block()).containsExactly(4);
            assertThat(system.collect(key("ann"), tea, Collectors.<Integer>toList()).block()).containsExactly(5);
            assertThat(system.watchAnswers(key("ann"), tea, Duration.ofMillis(1)).take(2).collectList().block())
                    .containsExactly(6, 7);
        }
    }
}
