package io.kay.benchmarks.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.benchmarks.harness.Forks;
import io.kay.fixtures.Slow;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "It needs a POSIX shell")
@Slow
class ServerTest {

    private static final List<String> SLEEPING = List.of("sh", "-c", "echo $$ > number; exec sleep 1000");

    /** Starts a server, tells its number and waits to be killed. */
    static final class Victim {

        public static void main(String[] arguments) throws Exception {
            Path directory = Path.of(arguments[0]);
            Server server = Server.start(directory, "TERM", SLEEPING);
            System.out.println(server.await(() -> started(directory)).pid());
            Thread.currentThread().join();
        }
    }

    @Test
    void aServerEndsWhenItIsClosed(@TempDir Path directory) throws Exception {
        ProcessHandle process;
        try (Server server = Server.start(directory, "TERM", SLEEPING)) {
            process = server.await(() -> started(directory));
            assertThat(process.isAlive()).isTrue();
        }
        assertThat(process.isAlive()).isFalse();
    }

    @Test
    void aServerEndsWhenTheProcessThatStartedItIsKilled(@TempDir Path directory) throws Exception {
        Process victim = new ProcessBuilder(Forks.java(), "-cp", System.getProperty("java.class.path"),
                Victim.class.getName(), directory.toString()).redirectError(Redirect.INHERIT).start();
        ProcessHandle server = ProcessHandle.of(Long.parseLong(victim.inputReader().readLine())).orElseThrow();

        victim.destroyForcibly();

        assertThat(server.onExit()).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aServerThatDoesNotStartSaysWhy(@TempDir Path directory) throws Exception {
        try (Server server = Server.start(directory, "TERM", List.of("sh", "-c", "echo no licence; exit 1"))) {
            assertThatThrownBy(() -> server.await(() -> started(directory))).hasMessageContaining("no licence");
        }
    }

    private static ProcessHandle started(Path directory) throws Exception {
        return ProcessHandle.of(Long.parseLong(Files.readString(directory.resolve("number")).strip())).orElseThrow();
    }
}
