package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The shop as a process of its own, and a client that repeats each request until it has an outcome. */
final class ShopProcess implements Shop, AutoCloseable {

    record Outcome(int status, JsonNode body) {}

    static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofMinutes(Long.getLong("shop.wait-minutes", 3)))
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(50))
            .pollInSameThread()
            .dontCatchUncaughtExceptions();

    private static final Pattern PORT = Pattern.compile("Tomcat started on port (\\d+) ");

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path folder;
    private Process process;
    private volatile String address;

    ShopProcess(Path folder) {
        this.folder = folder;
    }

    /** Compiles another version of some classes, which the next start uses. */
    void replace(Path... sources) {
        compile(classes(), sources);
    }

    static void compile(Path classes, Path... sources) {
        List<String> arguments = new ArrayList<>(List.of("-parameters", "-d", classes.toString(), "-processor",
                "io.kay.processor.KayProcessor", "src/main/java/com/example/shop/ShopApplication.java"));
        Stream.of(sources).map(Path::toString).forEach(arguments::add);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    private Path classes() {
        return folder.resolve("classes");
    }

    String log() throws IOException {
        return Files.readString(folder.resolve("shop.log"));
    }

    void start(String... settings) throws IOException {
        startFrom(classPath(), settings);
    }

    /** Runs a command that must end without starting the shop, and returns its exit status. */
    int run(String... settings) throws IOException {
        launch(classPath(), settings);
        EVENTUALLY.until(() -> !process.isAlive() || PORT.matcher(log()).find());
        assertThat(log()).doesNotContainPattern(PORT);
        return process.exitValue();
    }

    private String classPath() {
        return classes() + File.pathSeparator + System.getProperty("java.class.path");
    }

    private void launch(String classPath, String... settings) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--server.port=0", "--server.address=127.0.0.1",
                "--kay.snapshot.directory=" + folder.resolve("data")));
        arguments.addAll(List.of(settings));
        process = Jvm.startShop(classPath, List.of(), arguments, folder.resolve("shop.log"), _ -> {});
    }

    void startFrom(String classPath, String... settings) throws IOException {
        launch(classPath, settings);
        address = EVENTUALLY.until(() -> {
            if (!process.isAlive()) {
                throw new IllegalStateException("The shop did not start:\n" + log());
            }
            Matcher port = PORT.matcher(log());
            return port.find() ? "http://127.0.0.1:" + port.group(1) : null;
        }, Objects::nonNull);
        Jvm.serves(process);
    }

    void kill() {
        address = null;
        process.destroyForcibly().onExit().join();
    }

    void stop() {
        address = null;
        process.destroy();
        process.onExit().join();
    }

    @Override
    public JsonNode get(String path) {
        return call(path, HttpRequest.newBuilder()).body();
    }

    @Override
    public Outcome post(String path, String key, String json) {
        return call(path, HttpRequest.newBuilder()
                .header("Idempotency-Key", key)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    /** Asks once, whatever the answer is. */
    int status(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + path)).build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    Outcome put(String path, String json) {
        return call(path, HttpRequest.newBuilder()
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(json)));
    }

    private Outcome call(String path, HttpRequest.Builder request) {
        return EVENTUALLY.ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            String server = address;
            if (server == null) {
                throw new IOException("The shop is down");
            }
            HttpResponse<String> response = client.send(request.uri(URI.create(server + path)).build(),
                    HttpResponse.BodyHandlers.ofString());
            return new Outcome(response.statusCode(), JsonMapper.shared().readTree(response.body()));
        }, outcome -> outcome.status() != 503 && outcome.status() != 504);
    }

    @Override
    public void close() {
        if (process != null) { // JUnit also closes the fields of a test that it skips
            kill();
        }
        client.shutdownNow();
    }
}
