package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Id;
import io.kay.PanickedException;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.step.StepsTest.Node;
import io.kay.internal.step.StepsTest.Outside;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.LossyCalls;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/** Steps in the test kit, and between two simulated domains. */
class SimulatedStepsTest {

    private static final int NODES = 10;

    private final Outside outside = new Outside();
    private final Simulation simulation = Simulation.seeded(1);

    @Test
    void theTestKitRunsAStepWhileATestWaitsForIt() {
        try (ActorTestKit kay = ActorTestKit.of(Node.class).dependency(Outside.class, outside).inOrder()) {
            Actors<Node> nodes = kay.actors(Node.class);
            nodes.send(0, Node::count);

            nodes.step(node -> node.pass(5)).join();

            assertThat(outside.handled).hasValue(1 + 6);
        }
    }

    @Test
    void aPanicInAnotherDomainFailsTheStep() throws IOException {
        withTwoDomains(system -> {
            Actors<Node> nodes = system.actors(Node.class);
            int away = IntStream.range(0, NODES)
                    .filter(number -> Id.domain(nodes.find(number).join().orElseThrow().bits()) == 1)
                    .findFirst()
                    .orElseThrow();

            assertThatThrownBy(nodes.step(node -> node.fail(away))::join).cause()
                    .isInstanceOf(PanickedException.class)
                    .hasMessageContaining("Node");
        });
    }

    @Test
    void aStepEndsOnlyWhenTheOtherDomainHasCommittedIt() throws IOException {
        try (CrashingDomains domains = twoDomains()) {
            domains.all().getLast().stallCommits();

            CompletableFuture<Void> step = domains.all().getFirst().engine().actors(Node.class).step(Node::count);
            rest();

            assertThat(outside.handled).hasValue(NODES);
            assertThat(step).isNotDone();
            domains.all().getLast().commitOnce();
            rest();
            assertThat(step).isCompleted();
        }
    }

    private void withTwoDomains(Consumer<Engine> test) throws IOException {
        try (CrashingDomains domains = twoDomains()) {
            test.accept(domains.all().getFirst().engine());
        }
    }

    private CrashingDomains twoDomains() throws IOException {
        CrashingDomains domains = new CrashingDomains(simulation, 2,
                builder -> new OneBean(outside).addTo(builder, Node.class).failurePolicy(FailurePolicy.PANIC));
        LossyCalls calls = new LossyCalls(simulation);
        domains.all().forEach(domain -> calls.connect(domain.engine()));
        Actors<Node> nodes = domains.all().getFirst().engine().actors(Node.class);
        IntStream.range(0, NODES).forEach(number -> nodes.send(number, Node::count));
        rest();
        outside.handled.set(0);
        return domains;
    }

    private void rest() {
        while (simulation.step()) {
            Thread.onSpinWait();
        }
    }
}
