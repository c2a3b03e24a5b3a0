package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.readme.StreamingApplication.Web;

/** The chat and the agent of the guide, over HTTP. Spring MVC is the harder case, as it sees no client leave. */
@Slow
@Promise(page = "docs/out-of-kay.md",
        value = "The chat and the agent work as printed: clients resume, and a closed one leaves the list")
class StreamingGuideTest {

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void closeAllStreams() {
        http.shutdownNow();
    }

    @Test
    @Timeout(300) // else it would wait for an event that never comes
    void clientsResumeLeaveAndStopAnAnswer(@TempDir Path classes, @TempDir Path folder) throws Exception {
        StreamingApplication.build(classes);
        try (StreamingApplication application = new StreamingApplication(classes, folder, Web.MVC)) {
            String chat = application.url("/chats/lobby?user=");
            Events ann = open(chat + "Ann", 0);
            assertThat(ann.through("[")).containsExactly("data: {\"line\":null,\"users\":[\"Ann\"]}");
            send("POST", chat + "Ann", "one");
            send("POST", chat + "Ann", "two");
            Events bob = open(chat + "Bob", 1);
            assertThat(bob.through("[")).containsExactly("id:2",
                    "data: {\"line\":{\"number\":2,\"user\":\"Ann\",\"text\":\"two\"},\"users\":null}",
                    "data: {\"line\":null,\"users\":[\"Ann\",\"Bob\"]}");
            assertThat(ann.through("Bob")).filteredOn(line -> line.startsWith("id:")).containsExactly("id:1", "id:2");
            bob.body.close();

            String agent = application.url("/agents/ann");
            send("POST", agent, "word ".repeat(2000));
            Events first = open(agent, 0);
            assertThat(first.through("said:")).contains("id:1", "id:4");
            first.body.close();
            Events resumed = open(agent, 3);
            assertThat(resumed.through("said:")).hasSize(2).startsWith("id:4");
            assertThat(resumed.through("word")).startsWith("id:5");
            send("DELETE", agent, "");
            resumed.through("(stopped)");
            send("POST", agent, "again");
            assertThat(resumed.through("said:")).hasSize(8).noneMatch(line -> line.contains("\"text\":\"word\""));

            assertThat(ann.through("[")).containsExactly("data: {\"line\":null,\"users\":[\"Ann\"]}");
            application.stopCleanly();
        }
    }

    @Test
    @Timeout(300)
    void theChatNeedsNoStorage(@TempDir Path classes, @TempDir Path folder) throws Exception {
        StreamingApplication.buildChat(classes);
        try (StreamingApplication application = new StreamingApplication(classes, folder, Web.MVC)) {
            String chat = application.url("/chats/lobby?user=Ann");
            Events ann = open(chat, 0);
            send("POST", chat, "one");

            assertThat(ann.through("one")).contains("id:1");
            assertThat(application.log()).contains("loses all state");
            application.stopCleanly();
        }
    }

    private void send(String method, String url, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "text/plain")
                .method(method, BodyPublishers.ofString(body))
                .build();
        assertThat(http.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
    }

    private Events open(String url, int seen) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = http.send(
                HttpRequest.newBuilder(URI.create(url)).header("Last-Event-ID", String.valueOf(seen)).build(),
                BodyHandlers.ofInputStream());
        assertThat(response.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/event-stream");
        return new Events(new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8)));
    }

    private record Events(BufferedReader body) {

        /** The next ids and data, up to and including the first line with a text. */
        List<String> through(String text) throws IOException {
            List<String> lines = new ArrayList<>();
            while (lines.isEmpty() || !lines.getLast().contains(text)) {
                String line = body.readLine();
                assertThat(line).as("a line with %s after %s", text, lines).isNotNull();
                if (!line.isEmpty() && !line.startsWith(":")) {
                    lines.add(line);
                }
            }
            return lines;
        }
    }
}
