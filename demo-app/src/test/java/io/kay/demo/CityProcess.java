package io.kay.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.awaitility.Awaitility;

import io.kay.fixtures.Jvm;

/** A city in a process of its own that has started. */
final class CityProcess implements AutoCloseable {

    private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+)");
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Path output;
    private final Process process;
    private final Client client;

    /**
     * Starts one.
     *
     * @param output gets what it writes; its directory is also the working directory, and that of temporary files
     */
    CityProcess(Path output, List<String> settings) throws IOException {
        this.output = output;
        ProcessBuilder java = Jvm.quick("-Xmx512m", "-Djava.io.tmpdir=" + output.getParent())
                .main(DemoApplication.class, "--server.port=0");
        java.command().addAll(settings);
        process = java.directory(output.getParent().toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        await(() -> port() > 0);
        client = new Client(port());
    }

    private int port() {
        try {
            Matcher started = STARTED.matcher(Files.readString(output));
            assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
            return started.find() ? Integer.parseInt(started.group(1)) : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Client client() {
        return client;
    }

    /** Waits until something about it is so. */
    void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(PATIENCE).until(condition);
    }

    /** How many objects of a class are in its heap, after a garbage collection. */
    long instances(String type) {
        try {
            Process jcmd = Jvm.tool("jcmd", Long.toString(process.pid()), "GC.class_histogram").start();
            try (BufferedReader lines = jcmd.inputReader()) {
                return lines.lines()
                        .map(line -> line.strip().split("\\s+"))
                        .filter(columns -> columns.length > 3 && columns[3].equals(type))
                        .mapToLong(columns -> Long.parseLong(columns[1]))
                        .sum();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends it as nobody wants to be ended. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Ends it by the README's command for a directory, which must succeed and print nothing. */
    void killAsInTheReadme(String directory) throws IOException, InterruptedException {
        String command = Files.readAllLines(Path.of("README.md"))
                .stream()
                .filter(line -> line.startsWith("kill ") && line.contains(directory))
                .findFirst()
                .orElseThrow();
        Process shell = new ProcessBuilder("sh", "-c", command).directory(output.getParent().toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(shell.inputReader().readAllLines()).isEmpty();
        assertThat(shell.waitFor()).isZero();
        await(() -> !process.isAlive());
    }

    /** Tells it to stop, and waits until it has. */
    void terminate() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }

    @Override
    public void close() {
        client.close();
        process.destroyForcibly().onExit().join(); // else it may still write to a directory that is being deleted
    }
}
