package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.plain.Calls;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.LossyCalls;
import io.kay.simulation.Simulation;

/** Steps whose handlers fail, on two simulated domains. */
@Slow
@Promise(page = "docs/steps.md", value = "A step fails if a handler has failed")
class FailedStepsTest {

    private static final int AGENTS = 12;
    /** Each third agent does the deed. */
    private static final int DOERS = 4;

    /** What the handlers share with the test. */
    public static final class Bug {

        boolean broken = true;
        int runs;

        void check() {
            if (broken) {
                throw new ArithmeticException("secret");
            }
        }

        int nextRun() {
            return ++runs;
        }
    }

    public enum Deed {
        THROW, REFUSE, SEND, CALL, DIVERGE, SEND_TO_MISSING_KEY, ASK_MISSING_KEY, ASK, ASK_REFUSER, BAD_REPLY,
        SEND_TO_NONE, REFUSED_BIRTH, FAILED_BIRTH, CAUGHT_CALL, ASK_OR_ELSE, TO_THE_DEAD
    }

    @ActorType(partitions = 2)
    public static class Agent {

        @SuppressWarnings("kay") // some runs are to differ
        private final Bug bug;
        private World world;
        private Id<Agent> id;
        @Key private int number;
        private int done;
        private byte[] load = new byte[0];

        public Agent(Bug bug) {
            this.bug = bug;
        }

        public void count() {
            done++;
        }

        public void act(Deed deed) {
            count();
            if (number % 3 != 0) {
                return;
            }
            int next = number + 1;
            switch (deed) {
                case THROW -> bug.check();
                case REFUSE -> throw new RefusedException("No");
                case SEND -> world.send(Agent.class, next, Agent::risk);
                case CALL -> world.of(Agent.class, next).risk();
                case DIVERGE -> world.of(Agent.class, next).add(bug.nextRun());
                case SEND_TO_MISSING_KEY -> world.send(Egg.class, 77, Egg::hatch);
                case SEND_TO_NONE -> world.send(Egg.class, Id.<Egg>none(), Egg::hatch);
                case ASK_MISSING_KEY -> world.ask(Egg.class, 77, Egg::age).thenSend(id, _ -> counting());
                case ASK -> world.ask(Agent.class, next, Agent::risk).thenSend(id, _ -> counting());
                case ASK_REFUSER -> world.ask(Agent.class, next, Agent::refuse).thenSend(id, _ -> counting());
                case BAD_REPLY -> world.ask(Agent.class, next, Agent::done).thenSend(id, _ -> {
                    throw new ArithmeticException();
                });
                case REFUSED_BIRTH -> world.create(Spark.class, spark -> spark.light(-1));
                case FAILED_BIRTH -> world.create(Spark.class, spark -> spark.light(1));
                case CAUGHT_CALL -> {
                    try {
                        world.of(Agent.class, next).risk();
                    } catch (HandlerFailedException _) {
                        count();
                    }
                }
                case ASK_OR_ELSE -> world.ask(Agent.class, next, Agent::risk).orElseSend(id, counting());
                case TO_THE_DEAD -> {
                    Id<Spark> spark = world.create(Spark.class, born -> born.light(0));
                    world.send(Spark.class, spark, Spark::fade);
                    world.send(Spark.class, spark, Spark::glow);
                    world.ask(Spark.class, spark, Spark::heat).thenSend(id, _ -> counting());
                    count();
                }
            }
        }

        private static Message<Agent> counting() {
            return Calls.message(Agent.class, Agent::count);
        }

        public void haunt(int who, int times) {
            if (number == who) {
                Id<Spark> spark = world.create(Spark.class, born -> born.light(0));
                world.send(Spark.class, spark, Spark::fade);
                for (int i = 0; i < times; i++) {
                    world.send(Spark.class, spark, Spark::glow);
                }
            }
        }

        public void failIf(int who) {
            if (number == who) {
                bug.check();
            }
        }

        public void load(int who, int bytes) {
            if (number == who) {
                load = new byte[bytes];
            }
        }

        public int risk() {
            bug.check();
            return ++done;
        }

        public int refuse() {
            throw new RefusedException("No");
        }

        public void add(int amount) {
            done += amount;
        }

        public int done() {
            return done;
        }
    }

    @ActorType(partitions = 1)
    public static class Egg {

        @Key private int number;
        private int age;

        @Spawn
        public void lay(int age) {
            this.age = age;
        }

        public void hatch() {
            age++;
        }

        public int age() {
            return age;
        }
    }

    @ActorType(partitions = 1)
    public static class Spark {

        private final Bug bug;
        private int heat;

        public Spark(Bug bug) {
            this.bug = bug;
        }

        @Spawn
        public void light(int risk) {
            if (risk < 0) {
                throw new RefusedException("No");
            } else if (risk > 0) {
                bug.check();
            }
        }

        public void glow() {
            heat++;
        }

        public int heat() {
            return heat;
        }

        public Fate fade() {
            return Fate.DIE;
        }
    }

    private final Bug bug = new Bug();
    private final Simulation simulation = Simulation.seeded(1);
    private CrashingDomains domains;
    private Engine system;
    private Actors<Agent> agents;

    private void start(UnaryOperator<ActorSystemBuilder> settings) throws IOException {
        domains = new CrashingDomains(simulation, 2,
                builder -> settings.apply(new OneBean(bug).addTo(builder, Agent.class, Egg.class, Spark.class)));
        LossyCalls calls = new LossyCalls(simulation);
        domains.all().forEach(domain -> calls.connect(domain.engine()));
        system = domains.all().getFirst().engine();
        agents = system.actors(Agent.class);
        IntStream.range(0, AGENTS).forEach(number -> agents.send(number, agent -> agent.add(0)));
        pass(Duration.ZERO);
    }

    private void start() throws IOException {
        start(builder -> builder);
    }

    @AfterEach
    void stop() throws IOException {
        domains.close();
    }

    @ParameterizedTest
    @CsvSource({
            "THROW,               Agent, Act,   ArithmeticException,     8",
            "REFUSE,              Agent, Act,   RefusedException,        8",
            "SEND,                Agent, Risk,  ArithmeticException,     12",
            "CALL,                Agent, Act,   HandlerFailedException,  8",
            "DIVERGE,             Agent, Act,   IllegalStateException,   8",
            "SEND_TO_MISSING_KEY, Egg,   Hatch, NoSuchInstanceException, 12",
            "ASK_MISSING_KEY,     Agent, Age,   NoSuchInstanceException, 12",
            "ASK,                 Agent, Risk,  ArithmeticException,     12",
            "ASK_REFUSER,         Agent, Refuse, RefusedException,       12",
            "BAD_REPLY,           Agent, Done,  ArithmeticException,     12",
            "REFUSED_BIRTH,       Spark, Light, RefusedException,        12"})
    void aStepEndsAndThenTellsOfItsFailures(Deed deed, String type, String handler, String cause, int done)
            throws IOException {
        start();

        Throwable failure = failureOf(agents.step(agent -> agent.act(deed)));

        assertThat(failure).hasMessageContainingAll("with " + DOERS + " failures", type, handler, cause)
                .hasMessageNotContaining("secret")
                .isInstanceOfSatisfying(HandlerFailedException.class, failed -> {
                    assertThat(failed.mayTakeEffect()).isTrue();
                    assertThat(failed.panic().type()).isEqualTo(type);
                    assertThat(failed.panic().subject()).endsWith(handler);
                });
        assertThat(done()).isEqualTo(done);
        agents.step(Agent::count).join();
    }

    @ParameterizedTest
    @EnumSource(names = {"CAUGHT_CALL", "ASK_OR_ELSE", "TO_THE_DEAD"})
    void whatTheCodeHandlesAndADeadRecipientFailNoStep(Deed deed) throws IOException {
        start();

        agents.step(agent -> agent.act(deed)).join();

        assertThat(done()).isEqualTo(AGENTS + DOERS);
    }

    @ParameterizedTest
    @CsvSource({"PANIC, SEND_TO_MISSING_KEY, no Egg has its key", "PANIC, SEND_TO_NONE, is the id of no instance",
            "UNDO, SEND_TO_NONE, is the id of no instance"})
    void aMessageToAnAddressThatNobodyHasFailsAStep(FailurePolicy policy, Deed deed, String why) throws IOException {
        start(builder -> builder.failurePolicy(policy));

        assertThat(failureOf(agents.step(agent -> agent.act(deed)))).isInstanceOf(HandlerFailedException.class)
                .hasMessageContainingAll("with " + DOERS + " failures", "Hatch was not delivered", why);
        assertThat(done()).isEqualTo(AGENTS);
    }

    @Test
    void theLogTellsOfTheFirstStepThatSendsToTheDeadAndOfEachTenfoldOne() throws IOException {
        start();
        int who = agentIn(0);
        try (CapturedLog log = new CapturedLog()) {
            IntStream.of(2, 3, 19, 150, 200).forEach(times -> agents.step(agent -> agent.haunt(who, times)).join());

            assertThat(log.lines("In the step of Haunt")).satisfiesExactly(
                    first -> assertThat(first).contains("INFO", "2 messages", "Glow to a dead Spark"),
                    second -> assertThat(second).contains("WARN", "150 messages"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SEND_TO_MISSING_KEY", "SEND_TO_NONE"})
    void aListenerOfDeadLettersHidesNoFailureOfAStep(Deed deed) throws IOException {
        start(builder -> builder.deadLetters(_ -> {}));

        assertThat(failureOf(agents.step(agent -> agent.act(deed))))
                .hasMessageContaining("with " + DOERS + " failures");

        assertThat(done()).isEqualTo(AGENTS);
    }

    @Test
    void aFailureNamesItsInstanceAndCauseInEachDomain() throws IOException {
        start();
        for (int domain = 0; domain < 2; domain++) {
            int who = agentIn(domain);

            HandlerFailedException failure =
                    (HandlerFailedException) failureOf(agents.step(agent -> agent.failIf(who)));

            assertThat(failure).hasMessage("The step of FailIf has ended with 1 failure: Agent did not handle FailIf"
                    + " because of java.lang.ArithmeticException. The message is parked, and kay does not retry it");
            assertThat(failure.panic().id()).isEqualTo(agents.find(who).join().orElseThrow());
            assertThat(failure.getCause().toString()).contains("ArithmeticException");
            assertThat(failure.getCause().getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("failIf"));
        }
    }

    @Test
    void onlyTheApplicationRetriesAMessageOfAStep() throws IOException {
        start();
        var _ = failureOf(agents.step(agent -> agent.act(Deed.THROW)));
        bug.broken = false;

        pass(Duration.ofMinutes(2));

        assertThat(done()).isEqualTo(AGENTS - DOERS);
        assertThat(system.parked().retry(_ -> true).join()).isEqualTo(DOERS);
        pass(Duration.ZERO);
        assertThat(done()).isEqualTo(AGENTS);
    }

    @Test
    void aBirthThatThrowsFailsEachStepUntilItIsResumed() throws IOException {
        start();
        Actors<Spark> sparks = system.actors(Spark.class);

        assertThat(failureOf(agents.step(agent -> agent.act(Deed.FAILED_BIRTH))))
                .isExactlyInstanceOf(PanickedException.class)
                .hasMessageContainingAll("with " + DOERS + " failures", "Spark", "Light");
        assertThat(done()).isEqualTo(AGENTS);
        bug.broken = false;
        pass(Duration.ofMinutes(2));

        assertThat(failureOf(sparks.step(Spark::glow))).isExactlyInstanceOf(PanickedException.class)
                .hasMessageContaining("with " + DOERS + " failures");
        domains.all().forEach(domain -> domain.engine().resume(_ -> true, ResumeAction.RETRY_MESSAGE).join());
        sparks.step(Spark::glow).join();
        assertThat(system.collect(sparks.all(), sparks.question(Spark::heat), Collectors.toList()).join())
                .containsExactly(2, 2, 2, 2);
    }

    @Test
    void aPausedInstanceFailsTheStepThatSendsToItOrCallsIt() throws IOException {
        start(builder -> builder.keepOrder("Agent", true));
        assertThat(failureOf(agents.step(agent -> agent.failIf(1)))).isExactlyInstanceOf(PanickedException.class)
                .hasMessageContaining("with 1 failure");
        bug.broken = false;

        for (Deed deed : new Deed[] {Deed.SEND, Deed.CALL}) {
            assertThat(failureOf(agents.step(agent -> agent.act(deed))))
                    .as("the broadcast, and the %s of agent 0", deed)
                    .isExactlyInstanceOf(PanickedException.class)
                    .hasMessageContaining("with 2 failures");
        }
    }

    @Test
    void aFullMemoryFailsAStep() throws IOException {
        start(builder -> builder.memoryLimit(20 << 20));

        assertThat(failureOf(agents.step(agent -> agent.load(5, 30 << 20)))).isInstanceOf(HandlerFailedException.class)
                .hasMessageContainingAll("with 1 failure", "Load", "No room");
    }

    @Test
    void aRefusedBirthFailsAStepUnderThePolicyPanicToo() throws IOException {
        start(builder -> builder.failurePolicy(FailurePolicy.PANIC));

        assertThat(failureOf(agents.step(agent -> agent.act(Deed.REFUSED_BIRTH))))
                .isInstanceOf(HandlerFailedException.class)
                .hasMessageContainingAll("with " + DOERS + " failures", "dropped");
    }

    @Test
    void aFailureOfOtherTrafficFailsNoStep() throws IOException {
        start();
        CompletableFuture<Void> step = agents.step(Agent::count);
        agents.send(agents.all(), Agent::risk);

        step.join();

        assertThat(done()).isEqualTo(AGENTS);
    }

    @Test
    void noOtherAwaitedBroadcastHidesAFailure() throws IOException {
        start();
        Question<Agent, Integer> risk = agents.question(Agent::risk);

        assertThat(failureOf(system.collect(agents.all(), risk, Collectors.counting())))
                .isInstanceOf(HandlerFailedException.class);
        assertThat(failureOf(system.askNext(agents.all(), risk, AnswerPage.START, AGENTS)))
                .isInstanceOf(HandlerFailedException.class);
        assertThatThrownBy(() -> agents.run(agents.all(), Agent::count).join())
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(done()).isZero();
    }

    private int agentIn(int domain) {
        return IntStream.range(0, AGENTS)
                .filter(number -> Id.domain(agents.find(number).join().orElseThrow().bits()) == domain)
                .findFirst()
                .orElseThrow();
    }

    private int done() {
        return IntStream.range(0, AGENTS).map(number -> agents.of(number).done()).sum();
    }

    private Throwable failureOf(CompletableFuture<?> future) {
        pass(Duration.ofMillis(500));
        return future.exceptionNow();
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            while (simulation.step()) {
                Thread.onSpinWait();
            }
        } while (simulation.moveToTimer(end));
    }
}
