package io.kay.benchmarks.harness;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A JVM that stays for all turns of a side, so it warms up only once. It takes a command from each line of its input, and
 * ends with that input.
 */
public class ResidentJvm implements AutoCloseable {

    /** The compilers' time can be subtracted only if their threads stay. */
    public static final List<String> FLAGS = List.of("-Xms1g", "-Xmx1g", "-XX:-UseDynamicNumberOfCompilerThreads");

    private static final String ANSWER = "answer:";
    private static final String SEPARATOR = "\t";

    /** What that JVM does with a command. */
    @FunctionalInterface
    public interface Commands {

        /** The first word is the command. */
        long obey(String[] words) throws Exception;
    }

    private final Process process;
    private final Writer commands;
    private final BufferedReader answers;

    /**
     * Starts it.
     *
     * @param mainClass calls {@link #serve}
     */
    public ResidentJvm(Class<?> mainClass, String classPath, List<String> flags) throws IOException {
        List<String> command = Forks.command("-cp", classPath, mainClass.getName());
        // These come first, so that the extra flags of a test override them.
        command.addAll(1, Stream.concat(FLAGS.stream(), flags.stream()).toList());
        process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        commands = process.outputWriter(StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    public final long pid() {
        return process.pid();
    }

    /** With the compilers. Linux counts it in hundredths of a second. */
    public final long cpuNanos() {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    public final long compilerNanos() {
        return CpuTime.ofCompilers(process.pid());
    }

    /** Waits until the command is done. */
    public final long ask(Enum<?> command, Object... arguments) throws IOException {
        commands.write(command + Arrays.stream(arguments).map(word -> SEPARATOR + word).collect(Collectors.joining())
                + "\n");
        commands.flush();
        for (String line = answers.readLine(); line != null; line = answers.readLine()) {
            if (line.startsWith(ANSWER)) {
                return Long.parseLong(line.substring(ANSWER.length()));
            }
            System.err.println(line); // of the JVM, or of a profiler
        }
        throw new IllegalStateException(
                "Process " + pid() + " has ended during " + command + "; its error is printed above");
    }

    @Override
    public final void close() throws IOException {
        try (answers) {
            commands.close();
            answers.lines().forEach(System.err::println);
        } finally {
            process.onExit().join();
        }
    }

    public final void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** Obeys until the input ends or a command fails, and ends this JVM. */
    public static void serve(Commands commands) {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                System.out.println(ANSWER + commands.obey(line.split(SEPARATOR, -1)));
            }
        } catch (Throwable e) {
            e.printStackTrace(System.err);
            System.exit(1); // whatever threads are left
        }
        System.exit(0);
    }
}
