package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

import io.kay.fixtures.FreePorts;

/** An nginx on a free loopback port, whose proxy has no setting but {@code proxy_pass}. Its files lie in one folder. */
final class Nginx implements AutoCloseable {

    /** Only root has Debian's folder on its path. */
    private static final Optional<Path> PROGRAM =
            Stream.concat(Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
                    .map(folder -> Path.of(folder, "nginx"))
                    .filter(Files::isExecutable)
                    .findFirst();
    /** It is one process. The small buffer of its sockets lets a client stall after few bytes. */
    private static final String CONFIGURATION = """
            daemon off;
            master_process off;
            pid nginx.pid;
            events {}
            http {
                access_log off;
                client_body_temp_path body;
                proxy_temp_path proxy;
                fastcgi_temp_path fastcgi;
                uwsgi_temp_path uwsgi;
                scgi_temp_path scgi;
                server {
                    listen 127.0.0.1:%d sndbuf=16k;
                    location / { proxy_pass %s; }
                }
            }
            """;

    private final int port = FreePorts.two();
    private final Process process;

    Nginx(Path folder, String upstream) throws IOException {
        Path configuration = Files.writeString(folder.resolve("nginx.conf"), CONFIGURATION.formatted(port, upstream));
        Path log = folder.resolve("nginx.log");
        Process started = new ProcessBuilder(PROGRAM.orElseThrow().toString(), "-p", folder.toString(), "-e", "stderr",
                "-c", configuration.toString()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        process = started;
        try { // it writes its pid once it listens
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !started.isAlive() || Files.exists(folder.resolve("nginx.pid")));
            assertThat(started.isAlive()).as("nginx runs: %s", Files.readString(log)).isTrue();
        } catch (RuntimeException | AssertionError e) {
            started.destroyForcibly();
            throw e;
        }
    }

    static void assumeInstalled() {
        assumeTrue(PROGRAM.isPresent(), "nginx is not installed");
    }

    int port() {
        return port;
    }

    String url(String path) {
        return "http://127.0.0.1:" + port + path;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
