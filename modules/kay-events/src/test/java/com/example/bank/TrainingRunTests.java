package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

@Slow
class TrainingRunTests {

    @Test
    @Promise(page = "docs/reference/spring.md#start-and-stop", value = "The JDK's training run needs no database")
    void oneProcessNeedsNoDatabase(@TempDir Path folder) throws IOException {
        train(false, folder);
    }

    @Test
    void aPodNeedsNoDatabase(@TempDir Path folder) throws IOException {
        train(true, folder);
    }

    private static void train(boolean onPods, Path folder) throws IOException {
        ProcessBuilder java = Jvm.quick("-Dspring.context.exit=onRefresh", "-Djava.io.tmpdir=" + folder)
                .archived()
                .main(Bank.class);
        Pods.clusterArguments("pod", "jdbc:postgresql://127.0.0.1:" + FreePorts.two() + "/none", 4)
                .stream()
                .filter(argument -> onPods || !argument.startsWith("--kay.cluster"))
                .forEach(java.command()::add);
        Process process = java.redirectErrorStream(true).start();
        String log = process.inputReader().readAllAsString();

        assertThat(process.onExit().join().exitValue()).as(log).isZero();
        assertThat(log).contains("Starting Bank").doesNotContain("Started Bank", "Exception");
    }
}
