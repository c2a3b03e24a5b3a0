package org.example.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import graphql.execution.DataFetcherResult;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.graphql.data.method.annotation.Argument;
import org.springframework.graphql.data.method.annotation.QueryMapping;
import org.springframework.graphql.data.method.annotation.SubscriptionMapping;
import org.springframework.http.MediaType;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Flux;
import tools.jackson.databind.JsonNode;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.failure.Refusal;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.web.ByKey;
import io.kay.web.IdempotencyKey;

/** A controller of actors, as springdoc describes it and as Spring for GraphQL calls it. */
@Slow
@DirtiesContext
@SpringBootTest(classes = ApiTests.Application.class, webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"server.address=127.0.0.1", "spring.graphql.schema.locations=classpath:api/",
                "kay.ask.timeout=1m"})
@Promise(page = "docs/controllers.md#describe-the-api",
        value = "Both springdoc and GraphQL understand ids, keys and refusals")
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
        private int visits;

        public long take(int cents) {
            require(cents);
            visits++;
            return number;
        }

        public int visits() {
            return visits;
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

    @ActorType
    public static class Shelf {

        public record Code(int aisle, String type) {}

        @Key private Code code;

        public void fill() {}
    }

    @ActorType
    public static class Door {

        /** Spring makes it from a text by its constructor, but its own text is another. */
        public record Code(String text) {}

        @Key private Code code;

        public void open() {}
    }

    public record Plan(KeyAddress<Shelf> shelf, List<KeyAddress<Shelf>> list, Map<String, KeyAddress<Shelf>> map,
            Optional<KeyAddress<Shelf>> optional, KeyAddress<Door> door, KeyAddress<?> any,
            @Schema(description = "The nearest") KeyAddress<Till> till) {}

    public record Filter(Id<Till> till, KeyAddress<Door> exit) {}

    public record Tag(String name, @Nullable String colour) {}

    public static class Address {
        public @MaxLength(5) String city;
        public Set<Tag> tags;
        public Address next;
        public Optional<String> floor = Optional.empty();
    }

    public record Profile(String name, @Nullable String nick, Address address, @Nullable Tag best, YearMonth since,
            Locale locale, BigInteger points, @Nullable DayOfWeek day, @Nullable List<@Nullable Year> years,
            @JsonProperty("zone_id") ZoneId zone,
            @Schema(requiredMode = Schema.RequiredMode.NOT_REQUIRED) String title) {

        public Profile {
            title = Objects.requireNonNullElse(title, "");
        }
    }

    @ActorType
    public static class Member {

        @Key private long id;

        public @Nullable Profile echo(Profile profile) {
            return profile.name().isEmpty() ? null : profile;
        }
    }

    @SpringBootApplication
    @RestController
    static class Application {

        @Autowired private Actors<Till> tills;
        @Autowired private Actors<Member> members;
        @Autowired private ActorSystem system;

        @PostMapping("/profile")
        CompletableFuture<@Nullable Profile> profile(@RequestBody Profile profile) {
            return members.ask(1L, member -> member.echo(profile));
        }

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

        @PostMapping("/plan/{door}")
        KeyAddress<Shelf> plan(@PathVariable KeyAddress<Door> door, @RequestParam List<KeyAddress<Door>> more,
                @ParameterObject Filter filter, @RequestBody Plan plan) {
            return plan.shelf();
        }

        @QueryMapping
        @GetMapping("/shelf")
        KeyAddress<Shelf> shelf() {
            return new KeyAddress<>(Shelf.class, new Shelf.Code(3, "cold"));
        }

        @QueryMapping
        DataFetcherResult<Object> nested() {
            return DataFetcherResult.newResult()
                    .data(Stream.<Object>of(List.of(tills.key(1L)), new Object[] {tills.key(2L)}))
                    .build();
        }

        @SubscriptionMapping
        Flux<KeyAddress<Till>> opened() {
            return Flux.just(tills.key(3L));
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

    @Test
    void aKeyWithPartsIsDescribedAsAnObjectInJsonAndAsATextInParameters() {
        JsonNode api = client().get().uri("/v3/api-docs").retrieve().body(JsonNode.class);
        JsonNode plan = api.at("/components/schemas/Plan/properties");

        assertThat(api.at("/components/schemas/ShelfAddress/properties").propertyNames()).containsExactlyElementsOf(
                client().get().uri("/shelf").retrieve().body(JsonNode.class).propertyNames());
        assertThat(List.of("/shelf", "/list/items", "/map/additionalProperties", "/optional"))
                .map(place -> plan.at(place + "/$ref").asString(place))
                .containsOnly("#/components/schemas/ShelfAddress");
        assertThat(api.at("/paths/~1shelf/get/responses/200").findValuesAsString("$ref"))
                .containsExactly("#/components/schemas/ShelfAddress");
        assertThat(List.of("door", "any", "till")).map(name -> plan.get(name).toString().replace("\"", ""))
                .containsExactly("{anyOf:[{type:string},{type:object,properties:{text:{type:string}}}]}",
                        "{anyOf:[{type:string},{type:object}]}", "{type:string,description:The nearest}");
        assertThat(describe(api, "/plan/{door}")).startsWith("path door string true", "query more array true",
                "query till string false", "query exit string false");
        assertThat(api.at("/paths/~1plan~1{door}/post/parameters/1/schema/items/type").asString()).isEqualTo("string");
    }

    private String postProfile(String json) {
        return client().post()
                .uri("/profile")
                .contentType(MediaType.APPLICATION_JSON)
                .body(json.replace('\'', '"'))
                .exchange((_, response) -> response.getStatusCode().value() + " " + response.bodyTo(String.class))
                .replace("\"", "");
    }

    @Test
    void whatMayBeNullMayBeLeftOutAndAnswered() {
        assertThat(postProfile("{'name':'Ann','nick':null,'years':[null,2020],'address':{'tags':[{'name':'a'}]}}"))
                .startsWith("200")
                .contains("nick:null", "since:null", "years:[null,2020]", "city:null", "{name:a,colour:null}");
        assertThat(postProfile("{'name':''}")).isEqualTo("200 null");
    }

    @Test
    void otherMissingValuesAndLimitsAreRefusedByName() {
        assertThat(postProfile("{}")).startsWith("400").contains("profile.name is missing");
        Map.of("'address':{'tags':[{}]}", "profile.address.tags[0].name is missing",
                "'address':{'tags':[null]}", "profile.address.tags[0] is missing",
                "'address':{'next':{'city':'Trondheim'}}", "profile.address.next.city is too long",
                "'address':" + "{'next':".repeat(300) + "null" + "}".repeat(300), "more than 256 levels",
                "'locale':'no such'", "profile.locale is no valid Locale",
                "'points':" + "9".repeat(700), "profile.points has 700 digits")
                .forEach((part, refusal) -> assertThat(postProfile("{'name':'Ann'," + part + "}")).startsWith("400")
                        .contains(refusal));
    }

    @Test
    void theDescriptionSaysWhatIsRequiredAndWhatMayBeNull() {
        JsonNode models = client().get().uri("/v3/api-docs").retrieve().body(JsonNode.class).at("/components/schemas");

        assertThat(List.of("Profile", "Tag", "Address", "Count", "Link"))
                .map(name -> models.get(name).path("required").toString().replace("\"", ""))
                .containsExactly("[name]", "[name]", "", "", "");
        assertThat(models.get("Profile").toString().replace("\"", "")).contains("name:{type:string}",
                "nick:{type:[string,null]}", "since:{type:[string,null]}", "zone_id:{type:[string,null]}",
                "SUNDAY,null]", "years:{type:[array,null],items:{type:[integer,null]",
                "address:{anyOf:[{$ref:#/components/schemas/Address},{type:null}]}",
                "best:{anyOf:[{$ref:#/components/schemas/Tag},{type:null}]}");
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

    @Test
    void graphQlGivesThePartsOfAKeyAndFindsKeysInEachContainer() {
        assertThat(graphQl("shelf { aisle type }")).isEqualTo("{data:{it:{aisle:3,type:cold}}}");
        assertThat(graphQl("nested")).isEqualTo("{data:{it:[[1],[2]]}}");
        assertThat(client().post()
                .uri("/graphql")
                .accept(MediaType.TEXT_EVENT_STREAM)
                .body(Map.of("query", "subscription { opened }"))
                .retrieve()
                .body(String.class)).contains("{\"opened\":\"3\"}");
    }
}
