package io.kay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;
import io.kay.release.Installation;

/**
 * Follows a page from an empty folder outside the checkout: saves its files, types its commands, and compares what they
 * print. Maven finds the jars of this build in a repository of their own, which comes before the user's.
 *
 * <p>Two things differ from the page. Each port is replaced by a free one, and {@link LocalPostgres} carries out the
 * two commands of Docker. To save time, the JVMs also leave out the JIT's second tier.
 */
@FromTier(Tier.CI)
@EnabledOnOs(OS.LINUX)
class TutorialIT {

    private static final Pattern PORT = Pattern.compile("\\b(808\\d|740\\d|5432)\\b");

    @TempDir static Path repository;
    @TempDir Path folder;
    @TempDir Path outputs;
    @TempDir Path database;

    private final Map<String, String> ports = new HashMap<>();

    @BeforeAll
    static void install() throws IOException {
        Installation.into(repository);
    }

    @Test
    void theTutorialLeadsToThreePods() throws Exception {
        follow(Files.readString(Path.of("../docs/tutorial.md")));
    }

    @Test
    void theServiceOfTheReadmeSurvivesAKill() throws Exception {
        String readme = Files.readString(Path.of("../README.md"));
        int begin = readme.indexOf("## Quick start");

        follow(readme.substring(begin, readme.indexOf("\n## ", begin)));
    }

    private void follow(String page) throws IOException, InterruptedException {
        List<Step> steps = Step.allOf(PORT.matcher(page).replaceAll(port -> freePortFor(port.group())));
        assertThat(steps).hasAtLeastOneElementOfType(Step.Save.class).hasAtLeastOneElementOfType(Step.Run.class);

        try (LocalPostgres postgres = new LocalPostgres(database);
                Shell shell = new Shell(folder, outputs, environment())) {
            for (Step step : steps) {
                take(step, shell, postgres);
            }
        } catch (AssertionError | RuntimeException e) {
            printLogs();
            throw e;
        }
    }

    private static void take(Step step, Shell shell, LocalPostgres postgres) throws IOException, InterruptedException {
        switch (step) {
            case Step.Save save -> {
                Path file = shell.resolve(save.file());
                Files.createDirectories(file.getParent());
                Files.writeString(file, save.content());
            }
            case Step.Add add -> {
                Path file = shell.resolve(add.file());
                Files.writeString(file, add.to(Files.readString(file)));
            }
            case Step.Run run when run.command().startsWith("docker ") -> postgres.insteadOf(run.command());
            case Step.Run run -> assertThat(shell.run(run.command())).as(run.command()).matches(run.output());
            case Step.Visit visit -> assertThat(shell.run("curl -fsSL " + visit.address())).contains("<html");
        }
    }

    private String freePortFor(String printed) {
        return ports.computeIfAbsent(printed, _ -> String.valueOf(FreePorts.two()));
    }

    /** The JDK and the Maven of this build, and a free port for an application that names none. */
    private Map<String, String> environment() {
        String jdk = property("java.home");
        return Map.of("JAVA_HOME", jdk,
                "PATH",
                String.join(File.pathSeparator, jdk + "/bin", property("maven.home") + "/bin", System.getenv("PATH")),
                "MAVEN_ARGS", "--batch-mode --no-transfer-progress -Dmaven.repo.local=" + repository
                        + " -Dmaven.repo.local.tail=" + property("maven.repository"),
                "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1",
                "SERVER_PORT", freePortFor("8080"));
    }

    private static String property(String name) {
        return Objects.requireNonNull(System.getProperty(name), name);
    }

    /** They are deleted with the folder. */
    private void printLogs() throws IOException {
        try (Stream<Path> files = Files.walk(folder, 2)) {
            for (Path log : files.filter(file -> file.toString().endsWith("log")).toList()) {
                System.out.println(log + "\n" + Files.readString(log));
            }
        }
    }
}
