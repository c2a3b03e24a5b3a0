package io.kay.internal.dispatch;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

import io.kay.annotation.ActorType;
import io.kay.dispatch.MissingDefinitionException;

class ActorTypeDefinitionsTest {

    /** Nobody generates code for it: the processor passes local classes by. */
    private static Class<?> withoutCode() {
        @ActorType
        abstract class Car {}
        return Car.class;
    }

    @Test
    void aClassThatIsNoActorTypeIsNotTakenForOneThatWasCompiledWithoutTheProcessor() {
        assertThatIllegalArgumentException().isThrownBy(() -> ActorTypeDefinitions.of(String.class))
                .withMessage("java.lang.String is not an actor type; give a class that is annotated"
                        + " @ActorType");
    }

    @Test
    void anActorTypeWithoutGeneratedCodeIsToldWhatIsMissing() {
        Class<?> car = withoutCode();

        assertThatExceptionOfType(MissingDefinitionException.class).isThrownBy(() -> ActorTypeDefinitions.of(car))
                .withMessage("No code was generated for the actor type " + car.getName()
                        + "; add io.kay:kay-processor to the annotation processor path of the compiler");
    }

    @Test
    void aTraitThatDoesNotLiveInPagesIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> ActorTypeDefinitions.ofTrait(Runnable.class))
                .withMessage("java.lang.Runnable is not a trait of pages; give an interface that is annotated"
                        + " @ActorTrait and @InBrowser");
    }
}
