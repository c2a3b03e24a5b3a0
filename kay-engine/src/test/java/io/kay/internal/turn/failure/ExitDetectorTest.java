package io.kay.internal.turn.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.Arrays;

import org.junit.jupiter.api.Test;

class ExitDetectorTest {

    @Test
    void knowsClassesByTheNamesThatTheyHave() {
        assertThat(ExitDetector.CALLERS.keySet()).allSatisfy(name -> assertThatCode(
                () -> Class.forName(name)).doesNotThrowAnyException());
    }

    @Test
    void knowsMethodsOfTheMessageLoopByTheNamesThatTheyHave() throws ClassNotFoundException {
        assertThat(Arrays.stream(Class.forName("io.kay.internal.turn.run.MessageLoop").getDeclaredMethods())
                .map(method -> method.getName()))
                .contains("receive", "spawn", "ask");
    }
}
