package io.kay.internal.step;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What is logged while it is open. */
final class CapturedLog implements AutoCloseable {

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final PrintStream err = System.err;

    CapturedLog() {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    List<String> lines(String containing) {
        return log.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains(containing)).toList();
    }

    @Override
    public void close() {
        System.setErr(err);
    }
}
