package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** A start knows by the class files whether the code that judges a stored value has changed. */
@Slow
class ChangedCodeTest {

    @TempDir private Path directory;

    private Class<?> version(String name, String pattern, String above) throws Exception {
        Path classes = directory.resolve(name);
        assertThat(Compiler.JAVAC.compile(classes, List.of(), """
                @ActorType public class Shelf implements IntSupplier {
                    %s
                    public record Code(String text) {
                        public Code { Optional.of(text).filter(each -> Rules.allow(each)).orElseThrow(); }
                    }
                    public static class Rules {
                        static final java.util.regex.Pattern CODE = java.util.regex.Pattern.compile("%s");
                        public static int calls;
                        static boolean allow(String text) { calls++; return CODE.matcher(text).matches(); }
                    }
                    @Key private long key;
                    private List<Code> codes;
                    @Override public int getAsInt() { codes.add(new Code("a1")); return codes.size(); }
                }
                """.formatted(above, pattern))).isEmpty();
        return Compiler.load("Shelf", classes);
    }

    private ActorSystemBuilder builder(Class<?> type) {
        return new ActorSystemBuilder().actorType(type)
                .workers(1)
                .partitions(1)
                .askTimeout(Duration.ofMinutes(2))
                .snapshots(SnapshotSettings.in(directory.resolve("state")));
    }

    @Test
    void aRuleThatAConstructorCallsCountsButAnotherHandlerDoesNot() throws Exception {
        Class<?> first = version("first", "[a-z0-9]+", "");
        try (Engine system = builder(first).start()) {
            assertThat(((IntSupplier) system.actors(first).of(1L)).getAsInt()).isEqualTo(1);
        }

        Class<?> moved = version("moved", "[a-z0-9]+", "public int size() {\nreturn codes.size();\n}");
        var _ = builder(moved).dryRun();
        assertThat(moved.getClassLoader().loadClass("app.Shelf$Rules").getField("calls").getInt(null)).isZero();

        assertThatThrownBy(builder(version("stricter", "[a-z]+", ""))::dryRun).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("Shelf.codes", "NoSuchElementException");
    }
}
