package io.kay.events.intake;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.IntConsumer;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Effort;
import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;

class IntakeCrashTests {

    @Test
    void eachRowTakesEffectOnceAndInOrderThroughCrashes() {
        new IntakeCrashes().accept(Effort.count(2, 3));
    }

    @Test
    @Slow
    void tokensThatARestartForgetsAreFound() throws ReflectiveOperationException {
        assertFound(new Change("Intake#interrupted", "retryAfter", "IntakeCrashes#forgetTokens"));
    }

    @Test
    @Slow
    void aRememberedHighestIdIsFound() throws ReflectiveOperationException {
        assertFound(new Change("TableSource", "delete", "IntakeCrashes#rememberHighest"),
                new Change("TableSource", "ready", "IntakeCrashes#aboveHighest"));
    }

    private static void assertFound(Change... fault) throws ReflectiveOperationException {
        IntConsumer faulty = (IntConsumer) new FaultyClasses(Intake.class.getPackageName() + ".", List.of(fault))
                .loadClass(IntakeCrashes.class.getName())
                .getConstructor()
                .newInstance();
        assertThatThrownBy(() -> faulty.accept(50)).hasMessageContaining("each message once");
    }
}
