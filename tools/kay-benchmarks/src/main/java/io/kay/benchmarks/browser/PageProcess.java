package io.kay.benchmarks.browser;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

import io.kay.benchmarks.harness.Forks;

/** {@link Pages}, as their server sees them. */
final class PageProcess implements AutoCloseable {

    private final Process process;
    private final BufferedReader lines;

    private PageProcess(Process process) {
        this.process = process;
        this.lines = process.inputReader();
    }

    /**
     * Starts pages.
     *
     * @param command of {@link Pages}
     * @param numbers those of the command
     */
    static PageProcess start(PushServer server, Protocol protocol, String command, int... numbers) throws IOException {
        List<String> line = Forks.command("-Xmx512m", "-cp", System.getProperty("java.class.path"),
                Pages.class.getName(), command, protocol.name(), Integer.toString(server.port()), server.asked());
        Arrays.stream(numbers).mapToObj(Integer::toString).forEach(line::add);
        return new PageProcess(new ProcessBuilder(line).redirectError(ProcessBuilder.Redirect.INHERIT).start());
    }

    /** Whether they say something that was not read. */
    boolean hasLine() throws IOException {
        return lines.ready() || !process.isAlive();
    }

    /** What they say next. */
    String line() throws IOException {
        String line = lines.readLine();
        if (line == null) {
            throw new IOException("The pages have ended; the lines above say why");
        }
        return line;
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}
