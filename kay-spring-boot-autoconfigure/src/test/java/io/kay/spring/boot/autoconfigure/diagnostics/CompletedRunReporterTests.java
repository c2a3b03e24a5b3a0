package io.kay.spring.boot.autoconfigure.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.kay.ActorSystemStoppedException;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.StateExportedException;

class CompletedRunReporterTests {

    @ImportAutoConfiguration(KayAutoConfiguration.class)
    static class Application {

        public static void main(String[] arguments) {
            SpringApplication.run(Application.class, arguments);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anExportIsNoFailure(CapturedOutput output) throws Exception {
        var constructor = StateExportedException.class.getDeclaredConstructor(Path.class);
        constructor.setAccessible(true);

        assertThat(new CompletedRunReporter()
                .reportException(new IllegalStateException(constructor.newInstance(Path.of("100%"))))).isTrue();
        assertThat(new CompletedRunReporter().reportException(new IllegalStateException())).isFalse();
        assertThat(output).contains("The state was exported to ", "100%", "Remove kay.store.export-to to start");
    }

    @Test
    void aSystemThatStopsWithoutItsProcessIsAFailure() {
        assertThat(new CompletedRunReporter().reportException(new ActorSystemStoppedException("Stopped"))).isFalse();
    }

    static class Ending {

        public static void main(String[] arguments) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> System.out.println("reported: "
                            + new CompletedRunReporter().reportException(new ActorSystemStoppedException("Stopped")))));
        }
    }

    @Test
    @Slow
    void aSystemThatStopsWithItsProcessIsNoFailure() throws Exception {
        Process process = Jvm.quick()
                .archived()
                .main(Ending.class)
                .redirectErrorStream(true)
                .start();

        assertThat(process.getInputStream()).asString(StandardCharsets.UTF_8).contains("reported: true");
    }

    @Test
    @Slow
    void aDryRunEndsItsProcessWithStatusZero(@TempDir Path directory) throws Exception {
        Process process = Jvm.quick()
                .archived()
                .main(Application.class, "--spring.main.web-application-type=none", "--kay.packages=io.kay.city",
                        "--kay.snapshot.directory=" + directory, "--kay.snapshot.dry-run=true")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output).contains("This was a dry run")
                .doesNotContain("FAILED TO START", "Error starting", "Exception", "\tat ");
        assertThat(process.waitFor()).isZero();
    }
}
