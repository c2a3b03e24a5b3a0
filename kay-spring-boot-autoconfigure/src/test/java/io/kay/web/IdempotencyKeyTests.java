package io.kay.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.fixtures.Slow;
import io.kay.till.Till;

/** The header {@code Idempotency-Key} in requests to a real server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class IdempotencyKeyTests {

    private static final String KEY = "8e03978e-40d5-43e8-bc93-6894a57f9324";
    private static final String OTHER = "00000000-0000-0000-0000-000000000001";

    private RunningCity shop;

    /** Which of Spring's web stacks serves. */
    String webApplicationType() {
        return "servlet";
    }

    Class<?> routes() {
        return Routes.class;
    }

    static class Routes {

        @Bean
        RouterFunction<ServerResponse> route() {
            return RouterFunctions.route()
                    .POST("/routed", request -> ServerResponse.ok().body(request.body(Till.Ring.class).toString()))
                    .build();
        }
    }

    @RestController
    record Tills(ActorSystem system) {

        record Amount(long cents) {}

        @PostMapping("/body/{till}")
        CompletableFuture<Long> body(@PathVariable Id<Till> till, @RequestBody Till.Pay pay) {
            return system.ask(till, pay);
        }

        @PostMapping("/parameter/{till}")
        CompletableFuture<Long> parameter(@PathVariable Id<Till> till, @IdempotencyKey UUID request,
                @RequestBody Amount amount) {
            return system.ask(till, new Till.Pay(request, amount.cents()));
        }

        @PostMapping("/note")
        String note(@RequestBody Till.Note note) {
            return note.id() + note.lines();
        }

        @PostMapping("/notes/{till}")
        void notes(@PathVariable Id<Till> till, @RequestBody List<Till.Note> notes) {
            notes.forEach(note -> system.send(till, note));
        }

        @PostMapping("/optional")
        String optional(@IdempotencyKey Optional<Long> number) {
            return number.toString();
        }
    }

    @BeforeAll
    void start() {
        shop = new RunningCity(new Class<?>[] {Tills.class, routes()}, "kay.packages=io.kay.till",
                "spring.jackson.property-naming-strategy=SNAKE_CASE", "kay.max-body-size=2KB",
                "spring.http.codecs.max-in-memory-size=2KB",
                "spring.main.web-application-type=" + webApplicationType());
    }

    @AfterAll
    void stop() {
        shop.close();
    }

    private HttpResponse<String> post(String path, String json, String... keys) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(shop.uri(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
        List.of(keys).forEach(key -> request.header("Idempotency-Key", key));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private static void assertProblem(HttpResponse<String> response, int status, String detail) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(response.body()).contains(detail).doesNotContain(KEY, "MRKR", "io.kay");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/body/", "/parameter/"})
    void aRepeatedRequestIsPaidOnce(String route) throws Exception {
        String till = route + shop.system().spawn(new Till.Open());

        assertThat(post(till, "{'cents': 5}", KEY).body()).isEqualTo("5");
        assertThat(post(till, "{'cents': 5}", OTHER).body()).isEqualTo("10");
        assertThat(post(till, "{'cents': 5}", "\"" + KEY + "\"").body()).isEqualTo("5");
        HttpResponse<String> conflict = post(till, "{'cents': 6}", KEY);
        assertProblem(conflict, 422, "already used for another request");
        assertThat(conflict.body()).contains("send it unchanged").doesNotContain("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/body/", "/parameter/"})
    void anUnusableHeaderIsRefusedAndNothingIsPaid(String route) throws Exception {
        String till = route + shop.system().spawn(new Till.Open());

        assertProblem(post(till, "{'cents': 5}"), 400, "Idempotency-Key is missing");
        assertProblem(post(till, "{'cents': 5}", KEY, OTHER), 400, "more than once");
        for (String key : List.of("MRKR", "1-1-1-1-1")) {
            assertProblem(post(till, "{'cents': 5}", key), 400, "must be a UUID");
        }
        for (String key : List.of("\"\"", "\"MRKR", "MRKR,b", "MRKR".repeat(64), "\"" + "x".repeat(5000) + "\"")) {
            assertProblem(post(till, "{'cents': 5}", key), 400, "1 to 255");
        }
        assertThat(post(till, "{'cents': 1}", KEY).body()).isEqualTo("1");
    }

    @Test
    void theBodyMayHaveTheIdButNoOther() throws Exception {
        assertThat(post("/note", "{'lines': {}, 'id': 'a'}").body()).isEqualTo("a{}");
        assertThat(post("/note", "{'lines': {}, 'id': 'a'}", "a").body()).isEqualTo("a{}");
        assertThat(post("/note", " {'lines': {'id': 'ä'}, 'id' : null }", "a").body()).isEqualTo("a{id=ä}");
        assertProblem(post("/note", "{'lines': {}, 'id': 'mrkr'}", "MRKR"), 400, "differs from id");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\\t\\u2003"})
    void aBlankIdInTheBodyIsRefused(String id) throws Exception {
        Id<Till> till = shop.system().spawn(new Till.Open());

        assertProblem(post("/note", "{'lines': {}, 'id': '" + id + "'}"), 400, "body, id, is empty or blank");
        assertProblem(post("/note", "{'lines': {}, 'id': '" + id + "'}", "a"), 400, "empty or blank");
        assertProblem(post("/routed", "{'number': '" + id + "'}"), 400, "empty or blank");
        assertProblem(post("/body/" + till, "{'request_id': '" + id + "', 'cents': 5}"), 400, "empty or blank");
        assertProblem(post("/notes/" + till, "[{'lines': {}, 'id': '" + id + "'}]"), 400, "id is empty or blank");
    }

    @Test
    void aBlankHeaderIsRefused() throws Exception {
        assertProblem(post("/note", "{'lines': {}}", "\"  \""), 400, "Idempotency-Key is blank");
        assertProblem(post("/note", "{'lines': {}}", ""), 400, "Idempotency-Key");
        assertProblem(post("/optional", "", ""), 400, "Idempotency-Key");
    }

    @Test
    void aQuotedKeyArrivesAsItWasMeant() throws Exception {
        assertThat(post("/note", "{'lines': {}}", "\"a \\\",\\\\\"").body()).isEqualTo("a \",\\{}");
    }

    @Test
    void aBadBodyIsRefusedAsAnyOther() throws Exception {
        for (String body : List.of("", "[]", "{", "{'lines'", "{,}")) {
            assertThat(post("/note", body, KEY).statusCode()).as(body).isEqualTo(400);
        }
        assertProblem(post("/note", "{}", KEY), 400, "lines is missing");
        assertProblem(post("/note", "{'lines': {'a': '" + "x".repeat(3000) + "'}}", KEY), 413, "too large");
    }

    @Test
    void aFunctionalEndpointGetsItToo() throws Exception {
        assertThat(post("/routed", "{}", "7").body()).isEqualTo("Ring[number=7]");
        assertProblem(post("/routed", "{}", "07"), 400, "whole number");
    }

    @Test
    void anOptionalParameterNeedsNoHeader() throws Exception {
        assertThat(post("/optional", "").body()).isEqualTo("Optional.empty");
        assertThat(post("/optional", "", "-3").body()).isEqualTo("Optional[-3]");
    }
}
