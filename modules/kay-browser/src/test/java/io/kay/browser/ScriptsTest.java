package io.kay.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

/** Runs the tests in {@code src/test/js} with Node, where it is installed. */
@Slow
public class ScriptsTest {

    /** Whether Node is installed. */
    public static boolean hasNode() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "node")));
    }

    @Test
    void allScriptsPass() throws IOException, InterruptedException {
        assumeTrue(hasNode(), "node is not installed");
        Process node = new ProcessBuilder("node", "--test", "src/test/js/*.test.mjs").redirectErrorStream(true).start();
        String output = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(node.waitFor()).as(output).isZero();
        assertThat(output).containsPattern("pass [1-9]");
    }
}
