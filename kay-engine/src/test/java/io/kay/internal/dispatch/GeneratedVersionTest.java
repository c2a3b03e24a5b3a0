package io.kay.internal.dispatch;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.net.URL;
import java.net.URLClassLoader;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.annotation.ActorType;
import io.kay.engine.ActorSystemBuilder;

/** Each jar in {@code generated} has the actor type {@code library.Tally} as a released commit compiled it. */
class GeneratedVersionTest {

    private static final String WAY_OUT = "Compile library.Tally again in a clean build, with kay-processor";

    @ActorType
    abstract static class Present implements Actor<Present> {}

    /** Its definition is written by hand, at the end of this file. */
    static final class Later {}

    private static URLClassLoader library() {
        URL jar = requireNonNull(GeneratedVersionTest.class.getResource("/generated/97edbc40.jar"));
        return new URLClassLoader(new URL[] {jar}, GeneratedVersionTest.class.getClassLoader());
    }

    @Test
    void theProcessorWritesTheVersionOfItsEngine() {
        GeneratedVersion written =
                ActorTypeDefinitions.of(Present.class).getClass().getAnnotation(GeneratedVersion.class);

        assertThat(requireNonNull(written).value()).isEqualTo(GeneratedVersion.CURRENT);
    }

    /** The build of such a library has not refused what today's processor refuses. */
    @Test
    void codeOfAnOlderProcessorIsRefused() throws Exception {
        try (URLClassLoader library = library()) {
            Class<?> tally = library.loadClass("library.Tally");

            assertThatIllegalStateException().isThrownBy(() -> new ActorSystemBuilder().actorType(tally))
                    .withMessageContaining(WAY_OUT);
            assertThatIllegalStateException().isThrownBy(() -> ActorTypeDefinitions.requireRunnable(tally))
                    .withMessageContaining(WAY_OUT);
        }
    }

    @Test
    void codeOfANewerProcessorIsRefused() {
        assertThatIllegalStateException().isThrownBy(() -> ActorTypeDefinitions.of(Later.class))
                .withMessageContainingAll("was compiled with a newer kay-processor", "compile it again");
    }
}

/** Named as the processor would name the definition of {@link GeneratedVersionTest.Later}. */
@GeneratedVersion(GeneratedVersion.CURRENT + 1)
@SuppressWarnings({"IdentifierName", "MultipleTopLevelClasses"})
final class GeneratedVersionTest_Later__ActorType {}
