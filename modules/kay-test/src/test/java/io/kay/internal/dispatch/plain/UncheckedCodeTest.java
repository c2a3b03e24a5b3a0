package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** An actor type whose code the compiler could not check runs only where its state does not matter. */
@Slow
@Promise(page = "docs/troubleshooting.md#at-compile-time",
        value = "Code from such a compiler does not start on stored state")
class UncheckedCodeTest {

    private static Class<?> counter = Object.class;

    @TempDir private Path state;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException, ClassNotFoundException {
        Path out = directory.resolve("out");
        assertThat(Compiler.ECLIPSE.compile(out, List.of(), """
                @ActorType public class Counter {
                    @Key private int number;
                    private int count;
                    public int next() { return ++count; }
                }
                """)).isEmpty();
        counter = Compiler.load("Counter", out);
    }

    private ActorSystemBuilder inDirectory() {
        return new ActorSystemBuilder().actorType(counter).snapshots(SnapshotSettings.in(state));
    }

    private static void assertRuns(ActorSystemBuilder builder) throws ReflectiveOperationException {
        try (ActorSystem system = builder.start()) {
            assertThat(counter.getMethod("next").invoke(system.actors(counter).of(1))).isEqualTo(1);
        }
    }

    @Test
    void itIsRefusedBeforeAnythingIsStored() {
        assertThatThrownBy(inDirectory()::start).hasMessageContainingAll("app.Counter", "Eclipse", "javac");
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void itRunsInMemory() throws ReflectiveOperationException {
        assertRuns(new ActorSystemBuilder().actorType(counter));
    }

    @Test
    void itRunsOnTheDirectoryOfADeveloper() throws ReflectiveOperationException {
        ActorSystemBuilder builder = inDirectory();
        builder.launcher().disposableState();

        assertRuns(builder);
    }
}
