package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

/** Remembered refusals outlast a build that changes their records. Here, as these tests have the processor. */
@Slow
class RefusalUpgradesTest {

    private static final String GATE = """
            package gate;

            import java.nio.file.Path;
            import java.time.Duration;
            import java.util.*;
            import java.util.stream.IntStream;
            import io.kay.*;
            import io.kay.annotation.*;
            import io.kay.engine.ActorSystemBuilder;
            import io.kay.failure.Refusal;
            import io.kay.upgrade.Backfill;

            @ActorType(partitions = 1)
            public abstract class Gate implements Actor<Gate> {
                record Build(@Key String name) implements KeyedSpawning<Gate> {}
                record Pass(@RequestId long request) implements Question<Gate, Long> {}
                %s

                @Key abstract String name();
                @Spawn void build(Build build) {}
                @Receive long pass(Pass pass) { %s }

                public static List<String> run(Path directory, boolean commits) {
                    try (ActorSystem system = new ActorSystemBuilder().actorType(Gate.class).workers(1)
                            .snapshots(SnapshotSettings.in(directory).onShutdown(!commits))
                            .commits(commits).start()) {
                        return IntStream.range(0, 8).mapToObj(request -> system
                                .ask(new Build("main"), new Pass(request), Duration.ofMinutes(1))
                                .handle((_, e) -> e instanceof RefusedException refused
                                        ? (refused.reason() == null ? "text " : "") + e.getMessage() : "" + e)
                                .join()).toList();
                    }
                }
            }
            """;

    private static final String FIRST = GATE.formatted("""
            @Refusal record Same(String text) {}
            @Refusal record Changed(int count, String dropped) {}
            @Refusal record Renamed(int count) {}
            @Refusal record Removed(int count) {}
            @Refusal record Retyped(int count) {}
            @Refusal record Stricter(int count) {}
            @Refusal record Grown(int count) {}
            @Refusal record Unmarked(int count) {}""", """
            throw new RefusedException(List.<Record>of(new Same("a"), new Changed(1, "b"), new Renamed(2),
                    new Removed(3), new Retyped(4), new Stricter(5), new Unmarked(6), new Grown(7))
                    .get((int) pass.request()));""");

    private static final String SECOND = GATE.formatted("""
            @Refusal record Same(String text) {}
            @Refusal record Changed(@Backfill("EUR") String unit, @Formerly("count") long cents) {}
            @Refusal @Formerly("Renamed") record Moved(int count) {}
            @Refusal record Retyped(String count) {}
            @Refusal record Stricter(int count) { Stricter { if (count > 0) throw new IllegalStateException(); } }
            @Refusal record Grown(int count, long missing) {}
            record Unmarked(int count) {}""", "return 0;");

    @TempDir private Path temp;

    @Test
    void aRepetitionGetsTheConvertedRecordOrElseTheText() throws Exception {
        Path first = compile(FIRST);
        List<String> refused = List.of("Same[text=a]", "Changed[count=1, dropped=b]", "Renamed[count=2]",
                "Removed[count=3]", "Retyped[count=4]", "Stricter[count=5]", "Unmarked[count=6]", "Grown[count=7]");
        assertThat(run(first, true)).isEqualTo(refused);
        assertThat(run(first, true)).as("from commits").isEqualTo(refused);
        assertThat(run(first, false)).isEqualTo(refused);

        assertThat(run(compile(SECOND), false)).isEqualTo(List.of("Same[text=a]", "Changed[unit=EUR, cents=1]",
                "Moved[count=2]", "text Removed[count=3]", "text Retyped[count=4]", "text Stricter[count=5]",
                "text Unmarked[count=6]", "text Grown[count=7]"));
        assertThat(run(first, false)).as("after going back").isEqualTo(refused);
    }

    private Path compile(String source) throws IOException {
        String classPath = System.getProperty("java.class.path");
        Path classes = Files.createTempDirectory(temp, "classes");
        assertThat(ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-d", classes.toString(), "-classpath", classPath, "-processorpath", classPath,
                        "-processor", "io.kay.processor.KayProcessor",
                        Files.writeString(classes.resolve("Gate.java"), source).toString()))
                .as("result of javac")
                .isZero();
        return classes;
    }

    private Object run(Path classes, boolean commits) throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            return loader.loadClass("gate.Gate")
                    .getMethod("run", Path.class, boolean.class)
                    .invoke(null, temp.resolve("state"), commits);
        }
    }
}
