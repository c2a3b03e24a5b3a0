package io.kay.dispatch;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.net.URL;
import java.net.URLClassLoader;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.engine.ActorSystemBuilder;

/** Each jar in {@code generated} has the actor type {@code library.Tally} as a released commit compiled it. */
class GeneratedVersionTest {

    private static final String OLDER = "library.Tally was compiled with an older kay-processor, whose code has"
            + " version 1 and cannot run on this engine; compile it again, with the kay-processor of the same version"
            + " as kay-engine";

    @ActorType
    abstract static class Present implements Actor<Present> {}

    /** Its definition is written by hand, at the end of this file. */
    static final class Later {}

    private static URLClassLoader library(String commit) {
        URL jar = requireNonNull(GeneratedVersionTest.class.getResource("/generated/" + commit + ".jar"));
        return new URLClassLoader(new URL[] {jar}, GeneratedVersionTest.class.getClassLoader());
    }

    private static Object message(ClassLoader library, String name, Object... components) throws Exception {
        return library.loadClass("library.Tally$" + name).getConstructors()[0].newInstance(components);
    }

    @Test
    void theProcessorWritesTheVersionOfItsEngine() {
        GeneratedVersion written =
                ActorTypeDefinitions.of(Present.class).getClass().getAnnotation(GeneratedVersion.class);

        assertThat(requireNonNull(written).value()).isEqualTo(GeneratedVersion.CURRENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"135ccb18", "97edbc40"})
    @SuppressWarnings("unchecked") // the messages are not on the class path
    void releasedCodeRuns(String commit) throws Exception {
        try (URLClassLoader library = library(commit);
                ActorSystem system =
                        new ActorSystemBuilder().workers(1).actorType(library.loadClass("library.Tally")).start()) {
            Id<Object> tally = system.spawn((Spawning<Object>) message(library, "Start", 40));
            system.send(tally, (Message<Object>) message(library, "Add", 2));

            assertThat(system.ask(tally, (Question<Object, Integer>) message(library, "Read")).join()).isEqualTo(42);
        }
    }

    /** The jar has the source of {@code library.Shelf}, with absent values and collections that grow into pages. */
    @Test
    void aPlainClassOf97edbc40Runs() throws Exception {
        try (URLClassLoader library = library("97edbc40");
                ActorSystem system =
                        new ActorSystemBuilder().workers(1).actorType(library.loadClass("library.Shelf")).start()) {
            assertThat(library.loadClass("library.Visit").getMethod("run", ActorSystem.class).invoke(null, system))
                    .isEqualTo("null null 0 0 0, then 999 2027-01-01 1000 500 Book[title=b999, price=9.99]");
        }
    }

    @Test
    void codeOfE19960f7IsRefused() throws Exception {
        try (URLClassLoader library = library("e19960f7")) {
            Class<?> tally = library.loadClass("library.Tally");

            assertThatIllegalStateException().isThrownBy(() -> new ActorSystemBuilder().actorType(tally))
                    .withMessage(OLDER);
            assertThatIllegalStateException().isThrownBy(() -> ActorTypeDefinitions.requireRunnable(tally))
                    .withMessage(OLDER);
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
