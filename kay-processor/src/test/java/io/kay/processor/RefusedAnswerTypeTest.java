package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefusedAnswerTypeTest extends RefusalTest {

    @ParameterizedTest
    @ValueSource(strings = {"@Receive void stop(Stop stop) {}", "@Receive Void stop(Stop stop) { return null; }",
            "@Receive void stop(Stop stop, Answer<Boolean> answer) {}", ""})
    void voidGetsOneErrorWhateverItsHandlerIs(String handler) {
        assertRefused("""
                @ActorType abstract class Car implements Actor<Car> {
                    record Stop() implements Question<Car, Void> {} // here
                    %s
                }
                """.formatted(handler), "The answer to Car.Stop: a question has an answer, and Void is none; implement"
                + " Message<Car> if nobody waits, or else Question<Car, Boolean> and return true");
    }

    @Test
    void noHandlerIsToldToReturnWhatNoAnswerCanBe() {
        assertThat(compile("""
                @ActorType abstract class Car implements Actor<Car> {
                    record Speed() implements Question<Car, java.util.concurrent.Future<Long>> {}
                    @Receive long speed(Speed speed) { return 1; }
                }
                """).errors()).singleElement().asString().contains("is not a type that an answer can have");
    }
}
