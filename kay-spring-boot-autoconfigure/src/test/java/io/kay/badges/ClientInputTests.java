package io.kay.badges;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.json.JsonMapper;

import io.kay.city.RunningCity;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;

/** Input that exceeds a limit or is no address, on each way in. Each such value contains a marker that must not spread. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
@Slow
@Promise(page = "docs/controllers.md", value = "Controllers answer bad input with its status")
class ClientInputTests {

    private static final String MARKER = "s3cret";

    private RunningCity app;

    /** Which of Spring's web stacks serves. */
    String webApplicationType() {
        return "servlet";
    }

    @BeforeAll
    void start() {
        app = new RunningCity(new Class<?>[] {BadgeController.class}, "kay.packages=io.kay.badges",
                "spring.main.web-application-type=" + webApplicationType(), "kay.max-message-size=4KB",
                "kay.max-body-size=16KB", "spring.http.codecs.max-in-memory-size=16KB",
                "management.endpoint.kay.access=unrestricted", "logging.level.io.kay.web=debug");
        app.system().findOrSpawn(new Badge.Issue("ann", "Ann")).join();
        app.system().findOrSpawn(new Badge.Issue(MARKER + "1", "Bob")).join();
    }

    @AfterAll
    void stop() {
        app.context().getBean(LoggingSystem.class).setLogLevel("io.kay.web", null);
        app.close();
    }

    @AfterEach
    void nothingHasChangedOrSpread(CapturedOutput output) {
        assertThat(app.system().ask(BadgeController.ANN, new Badge.Name()).join()).isEqualTo("Ann");
        assertThat(app.context().getBean(Inspector.class).failures("Badge")).isZero();
        assertThat(output.getAll().lines().filter(line -> !line.contains("checkpoint"))) // WebFlux notes the URL
                .noneMatch(line -> line.contains(MARKER));
        assertThat(app.context().getBean(MeterRegistry.class).getMeters()).isNotEmpty()
                .noneMatch(meter -> meter.getId().toString().contains(MARKER));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /rename                       | {'name':'s3cret789'}            | 400 | name has 9 characters; at most 8
            /unrelated                    | {'name':'s3cret789'}            | 400 | name has 9 characters; at most 8
            /route/ann                    | {'name':'s3cret789'}            | 400 | name has 9 characters; at most 8
            /route/ann                    | {}                              | 400 | name is missing
            /rename/ann?name=s3cret789    | {}                              | 400 | name has 9 characters; at most 8
            /rename/s3cret789?name=a      | {}                              | 400 | a key of 9 chars
            /issue                        | {'code':'b','name':'s3cret789'} | 400 | name has 9 characters; at most 8
            /issue                        | {'code':'s3cret789','name':'b'} | 400 | code is too long
            /issue                        | {'code':'s3cret1','name':'b'}   | 409 | with this key
            /shout                        | {'name':'s3cret78'}             | 400 | Badge.name: a text of 9 chars
            /annotate                     | {'notes':[{'tag':'s3cret'}]}    | 400 | notes[0].tag is too long
            /charge?amount=1e99999        | {}                              | 400 | scale -99999
            /revoke/s3cret789             | {}                              | 400 | too long for the code
            /revoke/s3cret                | {}                              | 404 | no such Badge
            /order                        | {'badge':'s3cret'}              | 404 | no such Badge
            /order                        | {'badge':'s3cret789'}           | 400 | too long for the code
            /order | {'badge':{'type':'io.kay.depot.Device','key':'ann'}}   | 400 | must be a String
            /form?badge.type=io.kay.depot.Device&badge.key=ann | {}         | 400 | as one text
            /form?badge=s3cret789         | {}                              | 400 | too long for the code
            /form-by-id?badge.bits=0      | {}                              | 400 | as one text
            /form-by-id?badge=s3cret      | {}                              | 400 | Not an id
            """)
    void badInputIsRefusedWithTheReason(String path, String body, int status, String reason) throws Exception {
        assertProblem(app.post(path, body.replace('\'', '"')), status, reason);
    }

    @Test
    void whatFitsIsAccepted() throws Exception {
        assertThat(app.post("/issue", "{\"code\":\"12345678\",\"name\":\"12345678\"}").statusCode()).isEqualTo(200);
        assertThat(app.post("/order", "{\"badge\":\"12345678\"}").body()).isEqualTo("12345678");
        assertThat(app.post("/route/12345678", "{\"name\":\"87654321\"}").body()).isEqualTo("sent");
        assertThat(app.post("/form?badge=ann", "{}").body()).isEqualTo("{\"badge\":\"ann\"}");
    }

    @Test
    void anInstanceThatARequestHasEndedIsNotFoundByTheNext() throws Exception {
        app.system().findOrSpawn(new Badge.Issue("gone", "")).join();

        assertThat(app.post("/revoke/gone", "{}").statusCode()).isEqualTo(200);
        assertProblem(app.post("/revoke/gone", "{}"), 404, "no such Badge");
    }

    @ParameterizedTest
    @CsvSource({"260,more than 256 levels", "510,nested too deeply"})
    void deepNestingIsRefused(int depth, String reason) throws Exception {
        String notes = "{\"tag\":\"\",\"next\":".repeat(depth) + "null" + "}".repeat(depth);

        assertProblem(app.post("/annotate", "{\"notes\":[" + notes + "]}"), 400, reason);
    }

    @Test
    void aMessageAboveThePropertyIsTooLarge() throws Exception {
        assertThat(app.post("/print", "[{\"lines\":[\"" + "x".repeat(4000) + "\"]}]").statusCode()).isEqualTo(200);
        assertProblem(app.post("/print", "[{\"lines\":[\"" + "x".repeat(4100) + "\"]}]"), 413, "message that is too");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/rename", "/unrelated", "/route/ann", "/actuator/kay/panics"})
    void aLargeBodyIsRefusedWhetherOrNotItsLengthIsAnnounced(String path) throws Exception {
        String json = "{\"name\":\"" + MARKER.repeat(3000) + "\"}";

        assertProblem(app.post(path, json), 413, "The body is too large");
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest chunked = HttpRequest.newBuilder(app.uri(path))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.fromPublisher(BodyPublishers.ofString(json)))
                    .build();
            assertProblem(client.send(chunked, HttpResponse.BodyHandlers.ofString()), 413, "The body is too large");
        }
    }

    private static void assertProblem(HttpResponse<String> response, int status, String reason) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(JsonMapper.shared().readTree(response.body()).path("detail").asString("")).as(response.body())
                .contains(reason)
                .doesNotContain(MARKER);
    }
}
