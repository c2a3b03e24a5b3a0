package io.kay.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A process that has only the engine, this module and their libraries. */
@Slow
@Promise(page = "docs/simulations.md#stop-and-go-on",
        value = "A run whose process dies in a tick goes on from its checkpoint, also without Spring")
class WithoutSpringTest {

    private static final Pattern NEEDED = Pattern.compile(".*[/\\\\](kay-(engine|simulations)[/\\\\].*"
            + "|(jctools|slf4j-api|reactor-core|reactive-streams|fastcsv)[^/\\\\]*\\.jar)");
    private static final int TICKS = 9;
    private static final int KILLED = 137;

    @TempDir private Path folder;

    @Test
    void aProcessThatDiesInATickGoesOnFromItsCheckpoint() throws Exception {
        run(7, KILLED);
        assertThat(folder.resolve("flu.csv")).hasContent(Flu.undisturbed(42, 6, folder));

        assertThat(run(0, 0)).contains("began at 4");
        assertThat(folder.resolve("flu.csv")).hasContent(Flu.undisturbed(42, TICKS, folder));
    }

    private String run(int fatalTick, int status) throws IOException, InterruptedException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(NEEDED.asMatchPredicate())
                .collect(Collectors.joining(File.pathSeparator));
        Path log = folder.resolve("log");
        Process process = Jvm.quick()
                .classPath(classPath)
                .main(Main.class, folder.toString(), Integer.toString(fatalTick))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(Flu.LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(log)).isEqualTo(status);
        return Files.readString(log);
    }

    /** Takes a directory, and the tick in which it dies. */
    static final class Main {

        private Main() {}

        public static void main(String[] arguments) {
            Flu flu = new Flu();
            try (ActorSystem system = flu.builder().start();
                    Run run = flu.run(system)
                            .phase(() -> Runtime.getRuntime().halt(KILLED))
                            .when(tick -> tick == Long.parseLong(arguments[1]))
                            .csv(Path.of(arguments[0], "flu.csv"))
                            .checkpoints(Path.of(arguments[0], "flu"), 4)
                            .start()) {
                System.out.println("began at " + run.tick());
                run.until(TICKS);
            }
        }
    }
}
