package io.kay.engine;

import static io.kay.engine.Tills.MARKER;
import static io.kay.engine.Tills.NAME;
import static io.kay.engine.Tills.PAY;
import static io.kay.engine.Tills.failure;
import static io.kay.engine.Tills.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.RefusedException;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** What exceptions and the log tell. In a process of its own, as other tests turn loggers off. */
@Slow
class ReportsTest {

    private static final int REFUSED_ROWS = 25;
    private static List<String> lines = List.of();

    @BeforeAll
    static void provokeErrors(@TempDir Path directory) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        String log = "-Dorg.slf4j.simpleLogger.log.io.kay";
        Process process = Jvm.quick(log + "=trace", log + ".Panic=trace", log + ".RefusedException=trace")
                .main(ReportsTest.class, directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(Duration.ofMinutes(5))).isTrue();
            lines = Files.readAllLines(output, StandardCharsets.ISO_8859_1);
            assertThat(process.exitValue()).as("%s", lines.subList(Math.max(0, lines.size() - 30), lines.size()))
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void noKeyFieldOrMessageIsShown() throws IOException {
        assertThat(lines.stream().filter(line -> line.contains(MARKER))).isEmpty();
        assertThat(String.join("\n", lines))
                .contains(FailedCalls.rows()
                        .stream()
                        .map(FailedCalls.Row::exception)
                        .filter(name -> !name.equals("any"))
                        .toList())
                .contains("DeadLetter[type=Till, by key", "Panic 1: Till", "Still waiting for the Till with a key");
    }

    @Test
    void refusalsThatNobodyWaitsForAreLoggedOrCounted() {
        assertThat(lines.stream().filter(line -> line.contains("WARN io.kay.RefusedException"))).hasSize(12)
                .anyMatch(line -> line
                        .endsWith("A birth of Till was refused, so messages to it are dead letters: Not here"))
                .anyMatch(line -> line.contains("Till refused 15 more births or questions"))
                .anyMatch(line -> line.endsWith("Till refused PayExcept, which was sent instead of asked: Not today"));
    }

    static void main(String[] arguments) throws IOException {
        for (FailedCalls.Row row : FailedCalls.rows()) {
            FailedCalls.provoke(row, Files.createTempDirectory(Path.of(arguments[0]), "row"))
                    .forEach(failure -> show(failure.thrown()));
        }
        misuse();
        refuseRows();
    }

    private static void misuse() {
        try (Tills t = new Tills(PanicScope.TYPE)) {
            for (ActorSystem from : List.of(t.home, t.far)) {
                show(catchThrowable(() -> from.find(new KeyAddress<>(Till.class, List.of(MARKER))).join()));
                show(catchThrowable(() -> from.find(new KeyAddress<>(Till.Cashier.class, MARKER)).join()));
                show(catchThrowable(() -> from.send(new Till.Open(MARKER.repeat(1000)), PAY)));
                show(catchThrowable(() -> from.parse(Till.class, MARKER)));
                show(catchThrowable(() -> from.ask(t.key, new Till.Label(NAME)).join()));
                show(failure(from.ask(Id.<Till>none(), PAY)));
                show(t.behindHandler(false, () -> catchThrowable(() -> from.find(t.key).get(0, TimeUnit.SECONDS))));
                get(from.find(t.key));
            }
            t.panic();
            System.out.println(t.home.panics());
        }
    }

    private static void refuseRows() {
        try (ActorTestKit kit = ActorTestKit.of(Till.class)
                .failurePolicy(FailurePolicy.PANIC) // undo would park what is refused
                .settings(system -> system.partitions(1))
                .seed(1)) {
            IntStream.range(0, REFUSED_ROWS).forEach(row -> kit.system().send(new Till.OpenBadly(MARKER + row), PAY));
            kit.run();
            kit.advance(Duration.ofSeconds(1));
            kit.system().send(new Till.Open(NAME), new Till.PayExcept(NAME));
            kit.run();

            assertThat(kit.deadLetters()).map(DeadLetter::key).hasSize(REFUSED_ROWS).contains(MARKER + 0);
        }
    }

    private static void show(Throwable thrown) {
        thrown.printStackTrace(System.out);
    }
}
