package com.example.epidemic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The application as one process, or as the three of the profile {@code cluster}. All have one folder of results. */
final class Machines implements AutoCloseable {

    enum Signal {
        TERM, KILL
    }

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private final Path results;
    private final List<String> settings;
    private final Process[] processes;
    private final List<DatagramSocket> ports = new ArrayList<>();

    Machines(int count, Path results, List<String> settings) throws IOException {
        this.results = Files.createDirectories(results);
        this.settings = settings;
        processes = new Process[count];
        while (count > 1 && ports.size() < count) {
            claimTwoPorts();
        }
    }

    /**
     * They lie below those that the system hands out, so they stay free while a machine is down. The UDP port of the
     * same number tells other tests that they are taken.
     */
    private void claimTwoPorts() {
        int port = 2 * ThreadLocalRandom.current().nextInt(5_050, 15_000);
        try (var _ = new ServerSocket(port); var _ = new ServerSocket(port + 1)) {
            ports.add(new DatagramSocket(port));
        } catch (IOException _) {
            // They are taken, and the caller tries others.
        }
    }

    void startAll() throws IOException {
        for (int machine = 0; machine < processes.length; machine++) {
            start(machine);
        }
    }

    void start(int machine) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
                        EpidemicApplication.class.getName(), "--spring.main.web-application-type=none",
                        "--kay.workers=2",
                        "--epidemic.results=" + results));
        command.addAll(settings);
        if (processes.length > 1) {
            command.addAll(List.of("--spring.profiles.active=cluster", "--machine=" + machine,
                    // A busy computer is not to look like a lost machine. One that returns is noticed at once.
                    "--kay.cluster.detection=60s",
                    "--kay.cluster.port=" + ports.get(machine).getLocalPort(),
                    "--kay.cluster.discovery.seeds=" + ports.stream()
                            .map(port -> "127.0.0.1:" + (port.getLocalPort() + 1))
                            .collect(Collectors.joining(","))));
        }
        processes[machine] = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(logFile(machine).toFile()))
                .start();
    }

    /** Returns when the process has ended. */
    void send(int machine, Signal signal) {
        Process process = processes[machine];
        switch (signal) {
            case TERM -> process.destroy();
            case KILL -> process.destroyForcibly();
        }
        await().atMost(PATIENCE).until(() -> !process.isAlive());
    }

    /** Looks often, as a moment such as a checkpoint is soon over. */
    void waitUntil(Callable<Boolean> condition) {
        waitUntil(condition, Duration.ofMillis(2));
    }

    /** Gives up at once if a process ends by an error of its own. */
    private void waitUntil(Callable<Boolean> condition, Duration pause) {
        await().atMost(PATIENCE).pollInSameThread().pollInterval(pause).until(() -> {
            assertThat(processes).as("the processes").noneMatch(one -> !one.isAlive() && one.exitValue() == 1);
            return condition.call();
        });
    }

    void waitForTheEndOf(IntPredicate machines) {
        List<Process> chosen =
                IntStream.range(0, processes.length).filter(machines).mapToObj(i -> processes[i]).toList();
        waitUntil(() -> chosen.stream().noneMatch(Process::isAlive), Duration.ofMillis(100));
        assertThat(chosen).extracting(Process::exitValue).as("the exit codes").allMatch(code -> code == 0);
    }

    String log(int machine) {
        try {
            return new String(Files.readAllBytes(logFile(machine)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String logs() {
        return IntStream.range(0, processes.length)
                .mapToObj(machine -> "\n--- machine " + machine + "\n" + log(machine))
                .collect(Collectors.joining());
    }

    private Path logFile(int machine) {
        return results.resolve("machine-" + machine + ".log");
    }

    @Override
    public void close() {
        for (Process process : processes) {
            if (process != null) {
                process.destroyForcibly().onExit().join();
            }
        }
        ports.forEach(DatagramSocket::close);
    }
}
