package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.PanickedException;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.internal.step.StepsTest.Node;
import io.kay.internal.step.StepsTest.Outside;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.LossyCalls;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/** Steps in the test kit, and between two simulated domains. */
@Promise(page = "docs/steps.md", value = "A step outlasts a broken link")
class SimulatedStepsTest {

    private static final int NODES = 10;

    private final Outside outside = new Outside();
    private final Simulation simulation = Simulation.seeded(1);
    private final LossyCalls calls = new LossyCalls(simulation);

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

    @Test
    void lostRequestsAndResponsesOnlyDelayAStep() throws IOException {
        withTwoDomains(system -> {
            calls.lose(0.3);
            calls.loseResponses(0.4);
            for (int round = 0; round < 20; round++) {
                CompletableFuture<Void> step = system.actors(Node.class).step(Node::count);
                passUntil(step);

                assertThat(step).isCompleted();
                assertThat(outside.handled.getAndSet(0)).isEqualTo(NODES);
            }
        });
    }

    @Test
    void onlyItsLimitEndsAStepWhoseDomainIsSilent() throws IOException {
        withTwoDomains(system -> {
            calls.loseResponses(1);
            CompletableFuture<Void> step = system.actors(Node.class).step(Node::count);

            assertThat(passUntil(step)).isGreaterThanOrEqualTo(Duration.ofMinutes(1));
            assertThat(step.exceptionNow()).isInstanceOf(AskTimeoutException.class).hasMessageContaining("PT1M");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDomainThatIsLostOrHasRestartedFailsAStepLongBeforeItsLimit(boolean restarts) throws IOException {
        try (CrashingDomains domains = twoDomains()) {
            CrashingDomains.Domain other = domains.all().getLast();
            other.stallCommits();
            CompletableFuture<Void> step = domains.all().getFirst().engine().actors(Node.class).step(Node::count);
            rest();

            calls.disconnect(1);
            calls.failOwed(1);
            other.crash();
            if (restarts) {
                other.resume(1);
                calls.connect(other.engine());
            }

            assertThat(passUntil(step)).isLessThan(Duration.ofSeconds(10));
            assertThat(step.exceptionNow()).isInstanceOf(DomainLostException.class);
        }
    }

    @Test
    void aStepBehindMessagesToALostDomainFailsLongBeforeItsLimit() throws IOException {
        try (CrashingDomains domains = twoDomains()) {
            Engine system = domains.all().getFirst().engine();
            Actors<Node> nodes = system.actors(Node.class);
            calls.disconnect(1);
            domains.all().getLast().crash();
            nodes.send(nodes.all(), Node::count);

            CompletableFuture<Void> step = nodes.step(Node::count);

            assertThat(passUntil(step)).isLessThan(Duration.ofSeconds(10));
            assertThat(step.exceptionNow()).isInstanceOf(DomainLostException.class);
        }
    }

    /** Returns the simulated time that has passed. */
    private Duration passUntil(CompletableFuture<?> end) {
        long begin = simulation.time();
        for (rest(); !end.isDone(); rest()) {
            calls.deliverLate();
            assertThat(simulation.moveToTimer(begin + Duration.ofMinutes(2).toNanos())).isTrue();
        }
        return Duration.ofNanos(simulation.time() - begin);
    }

    private void withTwoDomains(Consumer<Engine> test) throws IOException {
        try (CrashingDomains domains = twoDomains()) {
            test.accept(domains.all().getFirst().engine());
        }
    }

    private CrashingDomains twoDomains() throws IOException {
        CrashingDomains domains = new CrashingDomains(simulation, 2,
                builder -> new OneBean(outside).addTo(builder, Node.class).failurePolicy(FailurePolicy.PANIC));
        calls.nameMachines();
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
