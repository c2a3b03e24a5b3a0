package org.example.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.graphql.data.method.annotation.Argument;
import org.springframework.graphql.data.method.annotation.QueryMapping;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.failure.Refusal;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;
import io.kay.web.ByKey;
import io.kay.web.IdempotencyKey;

/** A controller of actors, as springdoc describes it and as Spring for GraphQL calls it. */
@FromTier(Tier.CI)
@DirtiesContext
@SpringBootTest(classes = ApiTests.Application.class, webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"server.address=127.0.0.1", "spring.graphql.schema.locations=classpath:api/",
                "kay.ask.timeout=1m"})
class ApiTests {

    @LocalServerPort private int port;
    @Autowired private Actors<Till> tills;

    @Refusal(status = 402)
    public record TooLittle(long missing) {}

    @Refusal(status = 423)
    public record Closed() {}

    public record Count(@RequestId UUID request) implements Question<Till, Long> {}

    public record Link(Id<Till> id, KeyAddress<Till> key, List<KeyAddress<Till>> all) {}

    @ActorType
    public static class Till {

        @Key private long number;

        public long take(int cents) {
            require(cents);
            return number;
        }

        private static void require(int cents) {
            if (cents != 0) {
                throw cents < 0 ? new RefusedException("100 % wrong") : new RefusedException(new TooLittle(cents));
            }
        }

        @Receive
        long count(Count count) {
            throw new RefusedException(new Closed());
        }
    }

    @SpringBootApplication
    @RestController
    static class Application {

        @Autowired private Actors<Till> tills;
        @Autowired private ActorSystem system;

        @PostMapping("/take/{till}")
        CompletableFuture<Long> post(@PathVariable KeyAddress<Till> till, @IdempotencyKey String request) {
            return tills.ask(till.key(), one -> one.take(1));
        }

        @PostMapping("/count/{number}")
        long count(@ByKey("number") Id<Till> till, @RequestBody Count count) {
            return system.ask(till, count).join();
        }

        @GetMapping("/link/{id}")
        Link link(@PathVariable Id<Till> id, @ByKey Id<Till> other, @IdempotencyKey Optional<Long> request) {
            return byId(id);
        }

        @QueryMapping
        Link byKey(@Argument KeyAddress<Till> till) {
            return new Link(system.find(till).join().orElseThrow(), till, List.of(till));
        }

        @QueryMapping
        Link byNumber(@Argument KeyAddress<Till> till) {
            return byKey(till);
        }

        @QueryMapping
        Link byId(@Argument Id<Till> till) {
            return byKey(new KeyAddress<>(Till.class, tills.of(till).take(0)));
        }

        @QueryMapping
        Link byInput(@Argument Link link) {
            return byKey(link.all().getFirst());
        }

        @QueryMapping
        long take(@Argument KeyAddress<Till> till, @Argument int cents) {
            return tills.existing(till.key()).take(cents);
        }
    }

    private RestClient client() {
        return RestClient.create("http://127.0.0.1:" + port);
    }

    @Test
    void theDescriptionSaysWhatTheServerTakesAndHowItRefuses() {
        JsonNode api = client().get().uri("/v3/api-docs").retrieve().body(JsonNode.class);

        assertThat(api.at("/components/schemas/Link/properties").findValuesAsString("type")).containsExactly("string",
                "string", "array", "string");
        assertThat(describe(api, "/take/{till}")).containsExactly("path till string true",
                "header Idempotency-Key string true", "200 OK",
                "402 Too little", "422 Refused", "default Another problem");
        assertThat(describe(api, "/count/{number}")).containsExactly("path number string true",
                "header Idempotency-Key string false", "200 OK",
                "404 No instance has this key", "423 Closed", "default Another problem");
        assertThat(describe(api, "/link/{id}")).startsWith("path id string true", "query other string true",
                "header Idempotency-Key integer false");
        assertThat(api.findValuesAsString("$ref")).isNotEmpty()
                .noneMatch(reference -> api.at(reference.substring(1)).isMissingNode());
    }

    private static List<String> describe(JsonNode api, String path) {
        JsonNode operation = api.get("paths").get(path).iterator().next();
        return Stream.concat(
                operation.get("parameters")
                        .valueStream()
                        .map(one -> Stream.of("/in", "/name", "/schema/type", "/required")
                                .map(part -> one.at(part).asString())
                                .collect(Collectors.joining(" "))),
                operation.get("responses")
                        .propertyStream()
                        .map(one -> one.getKey() + " "
                                + one.getValue().get("description").asString().replaceFirst(",.*", ""))
                        .sorted())
                .toList();
    }

    private String graphQl(String query) {
        return client().post()
                .uri("/graphql")
                .body(Map.of("query", "{ it: " + query.replace('\'', '"') + " }"))
                .exchange((_, response) -> response.bodyTo(String.class).replace("\"", ""));
    }

    @Test
    void graphQlTakesAndGivesIdsAndKeysAsTexts() {
        tills.of(7L).take(0);
        Id<Till> id = tills.find(7L).join().orElseThrow();

        assertThat(List.of("byKey(till: '7')", "byNumber(till: 7)", "byId(till: '" + id + "')",
                "byInput(link: {id: '" + id + "', key: '7', all: ['7']})"))
                .map(query -> graphQl(query + " { id key all }"))
                .containsOnly("{data:{it:{id:" + id + ",key:7,all:[7]}}}");
    }

    @Test
    void graphQlGivesRefusalsAsErrorsOfTheClient() {
        tills.of(7L).take(0);

        assertThat(graphQl("take(till: 7, cents: 5)")).contains("BAD_REQUEST", "message:Too little", "missing:5",
                "status:402");
        assertThat(graphQl("take(till: 7, cents: -5)")).contains("BAD_REQUEST", "100 % wrong");
        assertThat(graphQl("take(till: 8, cents: 0)")).contains("NOT_FOUND");
        assertThat(graphQl("take(till: 'x', cents: 0)")).contains("BAD_REQUEST", "till");
    }
}
