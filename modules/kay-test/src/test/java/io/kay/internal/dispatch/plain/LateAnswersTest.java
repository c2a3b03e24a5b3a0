package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Answer;
import io.kay.AskTimeoutException;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.plain.AnswersLater;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** A public method with {@link AnswersLater} leaves its answer to another handler. */
@Promise(page = "docs/plain-classes.md#answer-later", value = "A plain method can answer later")
class LateAnswersTest {

    @ActorType
    static class Door {

        private World world;
        @Key private String name;
        private int knocks;
        private List<String> guests;
        private List<Answer<List<String>>> waiting;

        @AnswersLater
        public List<String> knock(@RequestId String request) {
            knocks++;
            return guests.isEmpty() ? world.answerLater(waiting::add) : guests;
        }

        @AnswersLater
        public List<String> payAndKnock(String till) {
            world.of(Till.class, till).pay();
            return world.answerLater(waiting::add);
        }

        @AnswersLater
        public long takings(String till) {
            return world.answerLater(answer -> world.send(Till.class, till, other -> other.tell(answer)));
        }

        public long unmarked() { return world.answerLater(_ -> {}); }

        public void open(String guest) {
            guests.add(guest);
            waiting.forEach(answer -> world.answer(answer, guests));
            waiting.clear();
        }

        public void lock() { waiting.forEach(answer -> world.refuse(answer, "Locked")); }

        public int knocks() { return knocks; }
    }

    @ActorType
    static class Till {

        private World world;
        @Key private String name;
        private long paid;

        public void pay() { paid++; }

        public void tell(Answer<Long> answer) { world.answer(answer, paid); }

        public List<String> visit(String door) {
            paid++;
            return world.of(Door.class, door).knock("visit " + paid);
        }
    }

    private final ActorTestKitBuilder builder =
            ActorTestKit.of(Door.class, Till.class).failurePolicy(FailurePolicy.UNDO);

    private static CompletableFuture<List<String>> knock(ActorTestKit kay, String request) {
        var answer = kay.actors(Door.class).ask("front", door -> door.knock(request));
        kay.run();
        return answer;
    }

    @Test
    void theCallerGetsTheAnswerOfALaterHandlerOrElseTheResult() {
        try (ActorTestKit kay = builder.inOrder()) {
            Door front = kay.actors(Door.class).of("front");
            var early = knock(kay, "1");
            assertThat(early).isNotDone();

            front.open("ann");
            front.open("bob");

            assertThat(early).isCompletedWithValue(List.of("ann"));
            assertThat(front.knock("2")).containsExactly("ann", "bob");
        }
    }

    @Test
    void aReferenceReturnsWhatAnInstanceOfAnotherMachineAnswers() {
        builder.machines(3).seeds(1, kay -> {
            for (int i = 1; i <= 6; i++) {
                String till = "till " + i;
                IntStream.range(0, i).forEach(_ -> kay.actors(Till.class).of(till).pay());

                assertThat(kay.machine(i % 3).actors(Door.class).of("door " + i).takings(till)).isEqualTo(i);
            }
        });
    }

    @Test
    void aCallIsRefusedLaterOrTimesOut() {
        try (ActorTestKit kay = builder.inOrder()) {
            var forgotten = knock(kay, "1");
            kay.advance(Duration.ofMinutes(5));
            var refused = knock(kay, "2");
            kay.actors(Door.class).of("front").lock();
            kay.run();

            assertThat(forgotten.exceptionNow()).isInstanceOf(AskTimeoutException.class);
            assertThat(refused.exceptionNow()).isInstanceOf(RefusedException.class).hasMessageContaining("Locked");
        }
    }

    @Test
    void aRepetitionAfterACrashWaitsForTheSameAnswer() {
        try (ActorTestKit kay = builder.commits().inOrder()) {
            var _ = knock(kay, "1");
            kay.crash();
            var repeated = knock(kay, "1");
            Door front = kay.actors(Door.class).of("front");
            front.open("ann");
            front.open("bob");

            assertThat(repeated).isCompletedWithValue(List.of("ann"));
            assertThat(front.knock("1")).containsExactly("ann");
            assertThat(front.knocks()).isOne();
        }
    }

    @Test
    void theRootOfATransactionAnswersLaterOnceAndACalleeOnlyAtOnce() {
        try (ActorTestKit kay = builder.inOrder().allowFailures()) {
            Actors<Door> doors = kay.actors(Door.class);
            Till till = kay.actors(Till.class).of("till");
            var paid = doors.ask("front", door -> door.payAndKnock("till"));
            kay.run();
            assertThatThrownBy(() -> till.visit("front")).hasStackTraceContaining("cannot use its Answer later");
            assertThat(doors.of("front").knocks()).isZero();
            assertThat(doors.of("front").takings("till")).isOne();

            doors.of("front").open("ann");

            assertThat(paid).isCompletedWithValue(List.of("ann"));
            assertThat(till.visit("front")).containsExactly("ann");
        }
    }

    @Test
    void aMethodWithoutTheAnnotationIsToldOfItAndGetsNoHandleOfAnEarlierCall() {
        try (ActorTestKit kay = builder.inOrder().allowFailures()) {
            var _ = knock(kay, "1");

            assertThatThrownBy(kay.actors(Door.class).of("front")::unmarked).hasStackTraceContaining("@AnswersLater");
        }
    }
}
