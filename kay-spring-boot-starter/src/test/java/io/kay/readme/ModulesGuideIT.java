package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

/** The advice on modules, taken from the guide. It needs the packaged jars, whose manifests name their modules. */
@Slow
class ModulesGuideIT {

    private static final String OPENS = "opens com.example to io.kay.engine;";

    @TempDir Path folder;

    @Test
    void aProgramWithTheDeclarationOfTheGuideRunsOnTheModulePath() throws Exception {
        Programs.Ended program = runCounter(declaration());

        assertThat(program.output()).containsSubsequence("counted to 1", "counted to 3")
                .doesNotContain("Exception", "Error");
        assertThat(program.status()).isZero();
    }

    @Test
    void aProgramThatDoesNotOpenItsPackageIsToldTheLineOfTheGuide() throws Exception {
        assertThat(declaration()).contains(OPENS);

        Programs.Ended program = runCounter(declaration().replace(OPENS, ""));

        assertThat(program.output()).contains("add to its module-info.java: " + OPENS);
        assertThat(program.status()).isNotZero();
    }

    private static String declaration() {
        return Documentation.blocks(Documentation.root().resolve("docs/troubleshooting.md"), "text")
                .stream()
                .filter(block -> block.startsWith("module "))
                .findFirst()
                .orElseThrow();
    }

    private Programs.Ended runCounter(String declaration) throws IOException, InterruptedException {
        List<Path> jars = Programs.engine();
        assertThat(jars).as("the engine and its libraries").isNotEmpty().allMatch(Files::isRegularFile);
        Path module = Files.createDirectory(folder.resolve("module"));
        Path descriptor = Files.writeString(folder.resolve("module-info.java"), declaration);

        Documentation.compile(CounterTest.blocks(), module, "--module-path",
                Programs.path(jars), descriptor.toString());
        return Programs.run(folder, "--module-path", Programs.path(jars, module), "--module",
                "com.example/com.example.CounterApplication");
    }
}
