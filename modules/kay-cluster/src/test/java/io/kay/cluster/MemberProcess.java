package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import io.kay.fixtures.Jvm;

/** A running machine. What it writes is kept and printed. */
final class MemberProcess implements AutoCloseable {

    /** Far more than ever needed, as the machine may be busy with other things. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    /** Short, as tests ask machines hundreds of questions. */
    private static final Duration POLL = Duration.ofMillis(10);
    /** Enough for a stack trace and what led to it. */
    private static final int LAST_LINES = 50;

    private final String name;
    private final Process process;
    private final PrintStream commands;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    /** Ends when all lines of a process that has ended are kept. */
    private final Thread reader;
    private int told;

    MemberProcess(String name, Host host, String classPath, Class<?> main, List<String> arguments) throws IOException {
        this.name = name;
        ProcessBuilder java = Jvm.quick("-Xmx128m").classPath(classPath).main(main, arguments.toArray(String[]::new));
        java.command().addAll(0, host.launcher());
        process = java.redirectErrorStream(true).start();
        commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        reader = Thread.ofPlatform().daemon().start(this::read);
    }

    private void read() {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
                System.out.printf(Locale.ROOT, "%9.3f %s %.500s%n", System.nanoTime() / 1e9, name, line);
            }
        } catch (IOException e) {
            System.out.println(name + " was closed: " + e);
        }
    }

    void command(String line) {
        commands.println(line);
    }

    /** Has the machine do something, as {@link Commands} describes. Returns its answer. */
    String tell(String command) {
        String answer = "DONE " + ++told + " ";
        command(told + " " + command);
        return awaitLine(answer).substring(answer.length());
    }

    List<String> lines() {
        return lines;
    }

    /** The last word on who leads and who belongs to the cluster. */
    String state() {
        return lines.stream().filter(line -> line.startsWith("STATE ")).reduce("", (_, last) -> last);
    }

    String awaitLine(String beginning) {
        return awaitLine(beginning, "");
    }

    String awaitLine(String beginning, String part) {
        await().pollInterval(POLL).atMost(PATIENCE).until(() -> !reader.isAlive() || find(beginning, part).isPresent());
        return find(beginning, part)
                .orElseThrow(() -> new AssertionError(name + " has ended with " + process.onExit().join().exitValue()
                        + " before it wrote " + beginning + part + ". Its last lines:\n" + lastLines()));
    }

    private String lastLines() {
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }

    private Optional<String> find(String beginning, String part) {
        return lines.stream().filter(line -> line.startsWith(beginning) && line.contains(part)).findFirst();
    }

    /** Waits until this machine sees a leader and exactly these machines. Returns the name of the leader. */
    String awaitUp(String... machines) {
        String all = String.join(":UP,", machines) + ":UP";
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(state()).as(name).matches("STATE \\w+ " + all));
        return state().split(" ")[1];
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** Asks it to end in an orderly way. */
    void terminate() throws IOException, InterruptedException {
        signal("TERM");
    }

    void freeze() throws IOException, InterruptedException {
        signal("STOP");
    }

    void thaw() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid())).start().waitFor()).isZero();
    }

    void awaitEnd() {
        process.onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
