package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.plain.Calls;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.transaction.Transactions;

/** Steps on real threads. */
@Slow
@Timeout(120)
@Promise(page = "docs/steps.md",
        value = "A step ends after all that it has caused, reaches none of its newborns, and fails if a handler has"
                + " failed")
class StepsTest {

    private static final int NODES = 100;

    /** What the handlers share with the test. */
    public static final class Outside {

        final AtomicLong handled = new AtomicLong();
        final AtomicBoolean chatting = new AtomicBoolean(true);
        final CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        final CompletableFuture<Boolean> goesOn = new CompletableFuture<>();
        volatile Runnable code = () -> {};
    }

    @ActorTrait
    public interface Living {

        record Age() implements Message<Living> {}
    }

    @ActorType(partitions = 8)
    public static class Node implements Living {

        private final Outside outside;
        private World world;
        private Id<Node> id;
        @Key private int number;

        public Node(Outside outside) {
            this.outside = outside;
        }

        @Receive
        void age(Age age) {
            count();
        }

        public void count() {
            outside.handled.incrementAndGet();
        }

        public int number() {
            return number;
        }

        public void pass(int hops) {
            count();
            if (hops > 0) {
                world.send(Node.class, (number + 1) % NODES, next -> next.pass(hops - 1));
            }
        }

        public void askNeighbour() {
            world.ask(Node.class, (number + 1) % NODES, Node::number)
                    .thenSend(id, _ -> Calls.message(Node.class, node -> node.pass(3)));
        }

        public void chat() {
            if (outside.chatting.get()) {
                world.send(Node.class, (number + 1) % NODES, Node::chat);
            }
        }

        public void fail(int who) {
            if (number == who) {
                throw new IllegalStateException("Planned");
            }
            count();
        }

        public void block() {
            outside.blocked.complete(true);
            outside.goesOn.join();
        }

        public void postpone() {
            world.sendAfter(Duration.ofHours(1), id, world.message(Node.class, Node::count));
            CompletableFuture<Boolean> goesOn = outside.goesOn;
            var _ = world.offload(goesOn::join);
        }

        public void runCode() {
            outside.code.run();
        }
    }

    @ActorType(partitions = 8)
    public static class Amoeba implements Living {

        private final Outside outside;
        private World world;

        public Amoeba(Outside outside) {
            this.outside = outside;
        }

        @Spawn
        public void begin() {}

        @Receive
        void age(Age age) {
            outside.handled.incrementAndGet();
        }

        public void divide() {
            var _ = world.create(Amoeba.class, Amoeba::begin);
        }
    }

    @ActorType(partitions = 1)
    public static class Buyer {

        private World world;
        @Key private int number;

        public void open() {}

        public void buy() {
            world.of(Buyer.class, -1 - number).deliver(number % NODES);
        }

        public void deliver(int to) {
            world.send(Node.class, to, node -> node.pass(1));
        }
    }

    private final Outside outside = new Outside();
    private Engine system;
    private Actors<Node> nodes;

    private void start(UnaryOperator<ActorSystemBuilder> settings) {
        system = settings
                .apply(new OneBean(outside).addTo(new ActorSystemBuilder(), Node.class, Amoeba.class, Buyer.class)
                        .workers(4)
                        .failurePolicy(FailurePolicy.UNDO))
                .start();
        nodes = system.actors(Node.class);
        system.together(() -> IntStream.range(0, NODES).forEach(number -> nodes.send(number, node -> node.fail(-1))));
        nodes.step(node -> node.fail(-1)).join();
        assertThat(outside.handled.getAndSet(0)).as("the earlier sends, and then the broadcast").isEqualTo(2 * NODES);
    }

    private void start() {
        start(builder -> builder);
    }

    @AfterEach
    void stop() {
        outside.chatting.set(false);
        outside.goesOn.complete(true);
        if (system != null) {
            system.close();
        }
    }

    @Test
    void aStepWaitsForChainsOfMessagesAndReplies() {
        start();
        for (int round = 0; round < 20; round++) {
            nodes.step(node -> node.pass(50)).join();
            assertThat(outside.handled.getAndSet(0)).isEqualTo(51 * NODES);
            nodes.step(Node::askNeighbour).join();
            assertThat(outside.handled.getAndSet(0)).isEqualTo(4 * NODES);
        }
    }

    @Test
    void aNewbornDoesNotGetTheBroadcastThatBoreIt() {
        start();
        Actors<Amoeba> amoebas = system.actors(Amoeba.class);
        var _ = amoebas.create(Amoeba::begin);
        for (int generation = 1; generation <= 15; generation++) {
            amoebas.step(Amoeba::divide).join();
            assertThat(amoebas.count()).isEqualTo(1L << generation);
        }
    }

    /** So many calls suspend the broadcast, as their partition takes no further transactions for a while. */
    @Test
    void aStepWaitsForCallsAndForWhatTheCalleesSend() {
        start();
        Actors<Buyer> buyers = system.actors(Buyer.class);
        IntStream.range(0, 5000).forEach(number -> buyers.send(number, Buyer::open));

        buyers.step(Buyer::buy).join();

        assertThat(outside.handled).hasValue(2 * 5000);
        assertThat(buyers.count()).isEqualTo(2 * 5000);
    }

    @Test
    void aTraitStepsAllItsTypesAlsoAsAMono() {
        start();
        var _ = system.actors(Amoeba.class).create(Amoeba::begin);

        new ReactiveActorSystem(system).step(system.all(Living.class), new Living.Age()).repeat(1).blockLast();

        assertThat(outside.handled).hasValue(2 * (NODES + 1));
    }

    @Test
    void stepsEndBesideEachOtherAndBesideEndlessTraffic() {
        start();
        nodes.send(nodes.all(), Node::chat);

        List<CompletableFuture<Void>> steps =
                IntStream.range(0, 10).mapToObj(_ -> nodes.step(node -> node.pass(20))).toList();
        steps.forEach(CompletableFuture::join);

        assertThat(outside.handled).hasValue(10 * 21 * NODES);
    }

    @Test
    void aStepWaitsNeitherForTimersNorForOffloadedWork() {
        start();
        nodes.step(Node::postpone).join();

        nodes.step(node -> node.fail(-1)).join();

        assertThat(outside.handled).hasValue(NODES);
    }

    @Test
    void aStepThatWaitsForAnotherTypeNamesItAtItsLimit() {
        start();
        Actors<Buyer> buyers = system.actors(Buyer.class);
        nodes.send(0, Node::block);
        outside.blocked.join();

        assertThatThrownBy(system.step(buyers.all(), buyers.message(Buyer::open), Duration.ofMillis(300))::join).cause()
                .isInstanceOf(AskTimeoutException.class)
                .hasMessageContainingAll("sent before it", "Node");
    }

    @Test
    void aStepOfAnotherTypeEndsBesideEndlessTraffic() {
        start();
        Actors<Amoeba> amoebas = system.actors(Amoeba.class);
        var _ = amoebas.create(Amoeba::begin);
        nodes.send(nodes.all(), Node::chat);

        IntStream.range(0, 5).forEach(_ -> amoebas.step(Amoeba::divide).join());

        assertThat(amoebas.count()).isEqualTo(32);
    }

    /** The first step meets the panic while it waits, and the second finds it. */
    @Test
    void aStepDoesNotWaitForAPausedTypeThatItDoesNotUse() {
        start(builder -> builder.failurePolicy(FailurePolicy.PANIC).panicScope(PanicScope.TYPE));
        Actors<Buyer> buyers = system.actors(Buyer.class);
        nodes.send(0, Node::block);
        nodes.send(0, node -> node.fail(0));
        nodes.send(0, Node::count);
        CompletableFuture<Void> step = buyers.step(Buyer::open);

        outside.goesOn.complete(true);

        step.join();
        buyers.step(Buyer::open).join();
        assertThat(system.isPanicked()).isTrue();
        assertThat(outside.handled).hasValue(0);
    }

    @Test
    void anEndlessChainIsNamed() {
        start();

        assertThatThrownBy(system.step(nodes.all(), nodes.message(Node::chat), Duration.ofMillis(500))::join).cause()
                .isInstanceOf(AskTimeoutException.class)
                .hasMessageContainingAll("keep sending", "endless chain", "PT0.5S");
        nodes.step(Node::count).join();
        assertThat(outside.handled).hasValue(NODES);
    }

    @Test
    void aStepOutlastsTheAskTimeoutAndEndsAtItsOwnLimit() {
        start(builder -> builder.askTimeout(Duration.ofMillis(50)));
        CompletableFuture<Void> patient = nodes.step(Node::block);
        outside.blocked.join();

        assertThatThrownBy(system.step(nodes.all(), nodes.message(Node::count), Duration.ofMillis(300))::join).cause()
                .isInstanceOf(AskTimeoutException.class)
                .hasMessageContaining("waits for a handler");

        assertThat(patient).isNotDone();
        outside.goesOn.complete(true);
        patient.join();
        assertThat(outside.handled).as("a step that has not begun reaches nobody").hasValue(0);
    }

    @Test
    void aFailedHandlerFailsItsStepButNotTheNextOne() {
        start();

        assertThatThrownBy(nodes.step(node -> node.fail(7))::join).cause()
                .isInstanceOf(HandlerFailedException.class)
                .hasRootCauseMessage("Planned");

        assertThat(outside.handled).hasValue(NODES - 1);
        nodes.step(Node::count).join();
    }

    @Test
    void aPanicFailsItsStepAndEachLaterOneThatMeetsIt() {
        for (PanicScope scope : PanicScope.values()) {
            start(builder -> builder.failurePolicy(FailurePolicy.PANIC).panicScope(scope));

            assertThatThrownBy(nodes.step(node -> node.fail(7))::join).cause().isInstanceOf(PanickedException.class);
            assertThatThrownBy(nodes.step(Node::count)::join).cause().isInstanceOf(PanickedException.class);

            system.resume(_ -> true, ResumeAction.SKIP_MESSAGE).join();
            nodes.step(Node::count).join();
            system.close();
            outside.handled.set(0);
        }
    }

    @Test
    void aStopFailsAStep() {
        start();
        CompletableFuture<Void> step = nodes.step(Node::chat);

        system.stop(Duration.ZERO);

        assertThatThrownBy(step::join).cause().isInstanceOf(ActorSystemStoppedException.class);
        assertThatThrownBy(() -> nodes.step(Node::count).join()).isInstanceOf(ActorSystemStoppedException.class);
    }

    @Test
    void handlersTransactionsAndWrongArgumentsAreRefused() {
        start();
        outside.code = () -> nodes.step(Node::count).join();
        Message<Node> count = nodes.message(Node::count);

        assertThatThrownBy(nodes.of(0)::runCode).rootCause().hasMessageContaining("cannot begin a step");
        assertThatThrownBy(() -> Transactions.of(system).run(outside.code)).hasMessageContaining("cannot begin a step");
        assertThatThrownBy(() -> system.step(nodes.here(), count).join()).hasMessageContaining("use the id from all()");
        assertThatThrownBy(() -> system.step(nodes.all(), count, Duration.ZERO).join())
                .hasMessageContaining("use a positive one");
        assertThat(outside.handled).hasValue(0);
    }
}
