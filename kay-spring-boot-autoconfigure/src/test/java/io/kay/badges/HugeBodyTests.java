package io.kay.badges;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.kay.city.RunningCity;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;

/** Bodies of 100 MB, to a process with default settings that ends if its 256 MB of heap run out. */
@Slow
class HugeBodyTests {

    private static final int PART = 1 << 16;
    private static final int PARTS = 1600;

    /** Serves until its input is closed. */
    public static void main(String[] args) throws IOException {
        try (RunningCity app = new RunningCity(new Class<?>[] {BadgeController.class}, "kay.packages=io.kay.badges",
                "management.endpoint.kay.access=unrestricted", "logging.level.root=off")) {
            System.out.println("port " + app.uri("").getPort());
            System.in.readAllBytes();
        }
    }

    @Test
    @Timeout(180)
    void aHugeBodyIsRefusedUnlessTheApplicationStreamsIt() throws Exception {
        Process server = Jvm.quick("-Xmx256m", "-XX:+ExitOnOutOfMemoryError")
                .archived()
                .main(HugeBodyTests.class)
                .redirectErrorStream(true)
                .start();
        try {
            String ready = server.inputReader().lines().filter(it -> it.startsWith("port ")).findFirst().orElseThrow();
            int port = Integer.parseInt(ready.substring("port ".length()));
            for (boolean chunked : List.of(false, true)) {
                for (String path : List.of("/rename", "/route/ann", "/unrelated", "/actuator/kay/panics")) {
                    assertThat(status(port, path, chunked, "{\"name\":\"", "x")).as(path).contains("413");
                }
                assertThat(status(port, "/print", chunked, "[{\"lines\":[", "\"a\",")).contains("413");
                assertThat(status(port, "/stream", chunked, "x", "x")).contains("200");
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    /** Reads the status line while it still writes: the JDK's client misses an answer that comes before the body ends. */
    private static String status(int port, String path, boolean chunked, String start, String repeated)
            throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            OutputStream out = socket.getOutputStream();
            out.write(("POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                    + (chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + (start.length() + PART * PARTS))
                    + "\r\n\r\n").getBytes(UTF_8));
            Thread.startVirtualThread(() -> {
                try {
                    out.write(framed(start, chunked));
                    byte[] part = framed(repeated.repeat(PART / repeated.length()), chunked);
                    for (int i = 0; i < PARTS; i++) {
                        out.write(part);
                    }
                    out.write(framed("", chunked));
                } catch (IOException _) {
                    // the server has answered and closed the connection
                }
            });
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        }
    }

    private static byte[] framed(String part, boolean chunked) {
        return (chunked ? Integer.toHexString(part.length()) + "\r\n" + part + "\r\n" : part).getBytes(UTF_8);
    }
}
