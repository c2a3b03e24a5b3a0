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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.kay.fixtures.FreePorts;
import io.kay.release.Installation;

/**
 * Does what a reader of the manual does, in an empty folder outside the checkout. Maven and Gradle find the jars of this
 * build in a repository of their own, which comes before the user's.
 *
 * <p>Two things differ from the page. Each port is replaced by a free one, and {@link LocalPostgres} carries out the
 * two commands of Docker. To save time, the JVMs also leave out the JIT's second tier and use the serial collector.
 */
final class Reader implements AutoCloseable {

    private static final Pattern PORT = Pattern.compile("\\b(808\\d|740\\d|5432)\\b");

    private final Map<String, String> ports = new HashMap<>();
    private final Path repository;
    private final Path folder;
    private final LocalPostgres postgres;
    private final Shell shell;

    /** The database needs a folder apart, which another user may own. */
    Reader(Path home, Path database) throws IOException {
        repository = home.resolve("repository");
        Installation.into(repository);
        folder = Files.createDirectory(home.resolve("work"));
        postgres = new LocalPostgres(database);
        shell = new Shell(folder, Files.createDirectory(home.resolve("outputs")), environment());
    }

    /** The part of a page from a heading to the next. */
    static String section(String page, String heading) throws IOException {
        String text = Files.readString(Path.of("..", page));
        int begin = text.indexOf("## " + heading);
        return text.substring(begin, text.indexOf("\n## ", begin));
    }

    /** The content of the first code block in a language. */
    static String block(String text, String language) {
        return text.split("```" + language + "\n", -1)[1].split("```", -1)[0];
    }

    /** Saves the files of a text in Markdown, types its commands, and compares what they print. */
    void follow(String page) throws IOException, InterruptedException {
        follow(page, _ -> true);
    }

    void follow(String page, Predicate<Step> chosen) throws IOException, InterruptedException {
        List<Step> steps = Step.allOf(PORT.matcher(page).replaceAll(port -> freePortFor(port.group())))
                .stream()
                .filter(chosen)
                .toList();
        assertThat(steps).isNotEmpty();
        try {
            for (Step step : steps) {
                take(step);
            }
        } catch (AssertionError | RuntimeException e) {
            printLogs();
            throw e;
        }
    }

    /** Types the lines that begin with a dollar sign, and expects the others. */
    void type(String console) throws IOException, InterruptedException {
        follow("```console\n" + console.strip() + "\n```");
    }

    void save(String file, String content) throws IOException, InterruptedException {
        follow("Save `" + file + "`:\n```text\n" + content.strip() + "\n```");
    }

    @Override
    public void close() {
        try (postgres) {
            shell.close();
        }
    }

    private void take(Step step) throws IOException, InterruptedException {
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
                "GRADLE_OPTS", "-Dorg.gradle.daemon=false -Dmaven.repo.local=" + repository,
                "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC",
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
