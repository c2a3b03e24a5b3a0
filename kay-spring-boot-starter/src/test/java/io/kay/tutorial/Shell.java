package io.kay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** One Bash for many commands, so that they share a folder, functions and background jobs. */
final class Shell implements AutoCloseable {

    private final Process bash;
    private final Writer keyboard;
    private final Path outputs;
    private int commands;

    /** Begins in a folder, and keeps what the commands print in another. */
    Shell(Path folder, Path outputs, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash").directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(outputs.resolve("bash").toFile());
        builder.environment().putAll(environment);
        this.outputs = outputs;
        this.bash = builder.start();
        this.keyboard = bash.outputWriter(StandardCharsets.UTF_8);
    }

    /** Runs a command that must succeed, and returns its standard output with a final line break. */
    String run(String command) throws IOException {
        Path files = Files.createDirectory(outputs.resolve("command-" + ++commands));
        keyboard.write("""
                { %s
                } < /dev/null > '%2$s/out' 2> '%2$s/err'; echo $? > '%2$s/status'; : > '%2$s/ended'
                """.formatted(command, files));
        keyboard.flush();
        await(command).atMost(Duration.ofMinutes(5))
                .until(() -> Files.exists(files.resolve("ended")) || !bash.isAlive());
        assertThat(bash.isAlive()).as("Bash has read %s%n%s", command, Files.readString(outputs.resolve("bash")))
                .isTrue();

        String output = Files.readString(files.resolve("out"));
        assertThat(Files.readString(files.resolve("status")).strip())
                .as("status of %s%n%s%s", command, output, Files.readString(files.resolve("err")))
                .isEqualTo("0");
        return output.isEmpty() || output.endsWith("\n") ? output : output + "\n";
    }

    /** A file as the next command would find it. */
    Path resolve(String file) throws IOException {
        return Path.of(run("pwd").strip()).resolve(file);
    }

    /** Also ends what the commands have left running. */
    @Override
    public void close() {
        List<ProcessHandle> jobs = bash.descendants().toList();
        jobs.forEach(ProcessHandle::destroyForcibly);
        jobs.forEach(job -> job.onExit().join());
        bash.destroyForcibly().onExit().join();
    }
}
