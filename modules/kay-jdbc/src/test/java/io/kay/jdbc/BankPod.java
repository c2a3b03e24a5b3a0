package io.kay.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import org.postgresql.ds.PGSimpleDataSource;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Jvm;

/** A process of {@link BankMain}, with an empty disk. Any thread. */
final class BankPod implements AutoCloseable {

    /** The result of a call that the process has not answered. */
    static final String ENDED = BankMain.IN_DOUBT + "the pod has ended";

    final Path log;

    private final Process process;
    private final PrintWriter commands;
    private final AtomicLong tickets = new AtomicLong();
    private final Map<String, CompletableFuture<String>> open = new ConcurrentHashMap<>();
    private volatile boolean ended;

    BankPod(String name, boolean fixed, Path folder, PGSimpleDataSource database, String schema) throws IOException {
        this(name, FreePorts.two(), fixed, Duration.ofSeconds(1), folder, database, schema);
    }

    BankPod(String name, int port, boolean fixed, Duration patience, Path folder, PGSimpleDataSource database,
            String schema) throws IOException {
        log = folder.resolve(name + ".log");
        process = Jvm.quick("-ea", "-Xmx256m", "-D" + Account.FIXED + "=" + fixed,
                "-Dorg.slf4j.simpleLogger.showDateTime=true", "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS")
                .main(BankMain.class, name, "" + port, folder.resolve(name).toString(), database.getUrl(),
                        database.getUser(), database.getPassword(), schema, patience.toString())
                .redirectError(log.toFile())
                .start();
        commands = new PrintWriter(process.getOutputStream(), true, UTF_8);
        Thread.ofPlatform().daemon().start(this::readResults);
    }

    private void readResults() {
        try {
            process.inputReader(UTF_8).lines().map(line -> line.split(" ", 2)).forEach(parts -> {
                CompletableFuture<String> result = open.get(parts[0]);
                if (result != null && parts.length == 2) {
                    result.complete(parts[1]);
                }
            });
        } finally {
            ended = true;
            open.values().forEach(result -> result.complete(ENDED));
        }
    }

    /** Waits for the result, and so for the start of the pod. */
    String call(String command) {
        String ticket = "#" + tickets.incrementAndGet();
        CompletableFuture<String> result = new CompletableFuture<>();
        open.put(ticket, result);
        commands.println(ticket + " " + command);
        try {
            return ended ? ENDED : result.join();
        } finally {
            open.remove(ticket);
        }
    }

    /** Sends SIGTERM, and waits. {@code Process.destroy} would also close the input, which halts the pod. */
    void stop() {
        process.toHandle().destroy();
        process.onExit().join();
    }

    void freeze() throws IOException {
        new ProcessBuilder("sh", "-c", "kill -s STOP " + process.pid()).start().onExit().join();
    }

    /** Sends SIGKILL, and waits. */
    @Override
    public void close() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }
}
