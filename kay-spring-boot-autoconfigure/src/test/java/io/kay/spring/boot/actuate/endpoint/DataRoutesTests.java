package io.kay.spring.boot.actuate.endpoint;

import static io.kay.spring.boot.actuate.endpoint.EndpointClient.build;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;

import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.vault.Coin;
import io.kay.vault.Safe;

/** Queries, columns, streams and exports over Spring MVC. Safe number n has the n-th text as its note. */
@Slow
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DataRoutesTests {

    private static final List<String> TEXTS = List.of("=1+1", "+1", "-1", "@A1", "\t=1", " =1", "'a", "",
            "a,\"b\"\r\n\nevent: end", "<script>\u00e4\ud83d\ude00</script>", "x".repeat(20_000));
    private static final int FORMULAS = 7;

    private final List<Id<Safe>> safes = new ArrayList<>();
    private RunningCity city;
    private EndpointClient kay;

    static class Pins {

        @Bean
        SanitizingFunction pins() {
            return SanitizingFunction.sanitizeValue().ifKeyEndsWith(".pin");
        }
    }

    String webApplicationType() {
        return "servlet";
    }

    EndpointClient clientOf(RunningCity running) {
        return new EndpointClient(running);
    }

    private RunningCity start() {
        return new RunningCity(new Class<?>[] {Pins.class}, "kay.packages=io.kay.vault",
                "spring.main.web-application-type=" + webApplicationType(),
                "management.endpoints.web.cors.allowed-origins=https://admin.example",
                "management.endpoint.kay.show-values=always", "management.endpoint.kay.access=unrestricted");
    }

    @BeforeAll
    void fill() {
        city = start();
        kay = clientOf(city);
        for (int n = 0; n < TEXTS.size(); n++) {
            safes.add(build(city, "s" + n, n));
            city.system().send(safes.get(n), new Safe.Fill(TEXTS.get(n), n, Map.of()));
            city.system().ask(safes.get(n), new Safe.Weigh()).join();
        }
    }

    @AfterAll
    void stop() {
        city.close();
    }

    @Test
    void fieldsAreObjectsBesideTheirTexts() throws Exception {
        assertThat(kay.text("types/Safe").replace('"', '\'')).contains("'weight: INT'",
                "{'name':'door','kind':'ENUM','numeric':false,'column':true,'masked':false,"
                        + "'constants':['OPEN','SHUT']}",
                "{'name':'lock.pin','kind':'INT','numeric':true,'column':true,'masked':true,'componentOf':'lock'}");
        assertThat(kay.text("access")).contains("\"values\":true,\"write\":true",
                "\"Safe\":" + Id.type(safes.getFirst().bits()));
    }

    @Test
    void findCountsAllMatchesAndShowsAPage() throws Exception {
        JsonNode found = kay.json("types/Safe/find?where=weight > 2 and door = OPEN&order=worth desc&offset=1&limit=2");

        assertThat(found.get("count").asInt()).isEqualTo(4);
        assertThat(found.get("instances")).map(one -> one.get("id").asString() + one.at("/state/lock"))
                .containsExactly(safes.get(8) + "{\"size\":8,\"pin\":\"******\"}",
                        safes.get(6) + "{\"size\":6,\"pin\":\"******\"}");
        assertThat(kay.text("types/Safe/find?limit=0&shared=true")).contains("\"count\":11,\"instances\":[]");
    }

    @Test
    void findExplainsOnRequest() throws Exception {
        assertThat(kay.text("types/Safe/find?where=weight > 8&explain=true"))
                .contains("\"explanation\":{\"usedIndex\":false,\"rowsRead\":11,\"matches\":2}");
        assertThat(kay.text("types/Safe/find?where=id = " + safes.getFirst() + "&explain=true"))
                .contains("\"explanation\":{\"usedIndex\":true,\"rowsRead\":1,\"matches\":1}");
        assertThat(kay.text("types/Safe/find?where=weight > 8")).doesNotContain("explanation");
    }

    @Test
    void groupsHaveTheirFigures() throws Exception {
        assertThat(kay.json("types/Safe/groups/door?sum=weight&where=weight < 5").get("groups"))
                .map(group -> group.get("key").asString() + Stream.of("count", "sum", "mean", "min", "max")
                        .map(name -> group.get(name).asInt())
                        .toList())
                .containsExactly("OPEN[3, 6, 2, 0, 4]", "SHUT[2, 4, 2, 1, 3]");
        assertThat(kay.text("types/Safe/groups?sum=worth")).contains("\"sum\":55.00");
    }

    @ParameterizedTest
    @CsvSource({"column,1,1,1", "column?where=weight > 4,1,2,2", "column/door,1,2,1", "column/weight,1,128,255",
            "column/worth,1,128,255", "column/delay,1,128,255", "column/lock.size?from=4&to=9,1,52,255",
            "column/weight?to=254,1,6,11"})
    void aColumnHasAByteForEachSlot(String path, int first, int middle, int last) throws Exception {
        var column = kay.column("types/Safe/" + path);

        assertThat(Stream.of(0, 5, 10).map(safes::get).map(column::of)).containsExactly(first, middle, last);
        assertThat(column.alive()).isEqualTo(safes.size());
    }

    @Test
    void aSlotLeadsToItsInstance() throws Exception {
        for (Id<Safe> safe : safes) {
            assertThat(kay.text("types/Safe/slots/" + Id.slot(safe.bits()))).contains("\"" + safe + "\"");
        }
    }

    @Test
    void aStreamSendsOnlyChangedChunksAndEndsWithItsClient() throws Exception {
        Id<Coin> coin = city.system().trySpawn(new Coin.Mint(0)).join();
        IntStream.range(0, 9_000).forEach(serial -> city.system().spawn(new Coin.Mint(serial)));
        await().forever().until(() -> city.system().actors(Coin.class).count() == 9_001);
        try (var stream = kay.open("types/Coin/column/serial/events?from=0&to=254")) {
            var picture = stream.picture();
            assertThat(picture.of(coin)).isOne();

            city.system().send(coin, new Coin.Stamp(7));

            while (picture.of(coin) != 8) {
                picture = stream.picture();
            }
            assertThat(picture.header().get("chunks")).hasSize(1);
            assertThat(picture.alive()).isEqualTo(9_001);
        }
        await().forever().until(() -> city.context().getBean(KayDataRoutes.class).openStreams() == 0);
    }

    @Test
    void clientsThatLeaveBreakNoOtherRequest() throws Exception {
        for (int round = 0; round < 3; round++) {
            for (int client = 0; client < OpenStreams.MAX / 2; client++) {
                kay.abandon("types/Safe/column/-/events");
            }
            do {
                assertThat(kay.json("types/Safe/find?limit=0").get("count").asInt()).isEqualTo(safes.size());
            } while (city.context().getBean(KayDataRoutes.class).openStreams() > 0);
        }
    }

    @Test
    void aWatchStreamsUntilTheInstanceDies() throws Exception {
        Id<Safe> safe = build(city, "a guest", 1);
        try (var stream = kay.open("types/Safe/keys/a guest/events")) {
            assertThat(stream.event("instance").get("id").asString()).isEqualTo(safe.toString());
            city.system().send(safe, new Safe.Fill(TEXTS.get(8), 2, Map.of()));
            assertThat(stream.event("message").at("/message/text").asString()).isEqualTo(TEXTS.get(8));
            city.system().send(safe, new Safe.Scrap());
            assertThat(stream.event("message").get("outcome").asString()).isEqualTo("DIED");
            assertThat(stream.event("end").get("end").asString()).isEqualTo("DIED");
            assertThat(stream.text.readAllAsString()).isBlank();
        }
        assertThat(kay.answer("types/Safe/instances/" + safe + "/events")).startsWith("404");
    }

    @Test
    void anExportReadsBackEqualAndAFormulaStaysText() throws Exception {
        assertThat(kay.csv("types/Safe/export.csv?order=weight", "note"))
                .isEqualTo(TEXTS.stream()
                        .map(text -> TEXTS.indexOf(text) < FORMULAS ? "'" + text.replace("\t", "\t'") : text)
                        .toList());
        assertThat(kay.csv("types/Safe/export.csv?raw=true", "note")).containsExactlyInAnyOrderElementsOf(TEXTS);
        assertThat(kay.jsonLines("types/Safe/export.jsonl?order=weight")).map(line -> line.at("/tags/1").asString())
                .isEqualTo(TEXTS);
        assertThat(kay.text("types/Safe/export.csv?where=weight = 3&fields=id,worth,lock,byNumber"))
                .isEqualTo("id,worth,lock.size,lock.pin,byNumber\r\n\"" + safes.get(3)
                        + "\",3.00,3,\"******\",\"{\"\"3\"\":3}\"\r\n");
        assertThat(kay.text("types/Safe/export.csv?where=weight < 0&fields=note")).isEqualTo("id,note\r\n");
    }

    @Test
    void anExportWaitsForItsReaderAndBreaksIfTheSystemStops() throws Exception {
        try (RunningCity doomed = start()) {
            EndpointClient.mint(doomed.system(), 200_000); // more than the buffers of sockets hold
            EndpointClient client = clientOf(doomed);
            try (var export = client.open("types/Coin/export.csv");
                    var stream = client.open("types/Coin/column/-/events")) {
                assertThat(export.header("Content-Disposition")).isEqualTo("attachment; filename=\"Coin.csv\"");
                doomed.context().getBean(KayDataRoutes.class).stop();
                assertThat(stream.text.readAllAsString()).startsWith("event: picture");

                doomed.context().getBean(Engine.class).close();

                assertThatThrownBy(export.text::readAllAsString).isInstanceOf(IOException.class);
            }
            assertThat(client.answer("types/Coin/export.csv")).startsWith("503");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"find", "groups/door", "column", "column/-/events", "export.csv", "export.jsonl"})
    void aWrongOrMaskedFieldIsRefusedByEachRoute(String route) throws Exception {
        assertThat(kay.answer("types/Safe/" + route + "?where=door = OPEN and wieght > 1")).startsWith("400")
                .contains("\"position\":17", "\"field\":\"wieght\"", "weight");
        assertThat(kay.answer("types/Safe/" + route + "?where=lock.pin = 77")).startsWith("403");
    }

    @ParameterizedTest
    @CsvSource({"find?where=door = AJAR,400,SHUT", "find?where=weight <,400,position", "find?order=height,400,height",
            "find?limit=1001,400,0 to 1000", "find?where=a&where=b,400,give it once", "groups/height,400,height",
            "column/note,400,weight", "column/weight?from=NaN,400,finite", "column/weight?from=2&to=1,400,above",
            "column/weight?where=weight = 1,400,leave one", "column/-/events?interval=0,400,1 to 60",
            "export.csv?fields=height,400,height", "export.csv?raw=yes,400,true or false", "slots/x,400,third number",
            "instances/x/events,400,Bad Request", "slots/999999999,404,no such", "keys/nobody/events,404,key",
            "find?order=lock.pin,403,masked", "groups/lock.pin,403,masked", "groups?sum=lock.pin,403,masked",
            "column/lock.pin,403,masked", "find?order=size(spares),403,masked"})
    void aRefusalSaysWhatWouldBeRight(String path, String status, String hint) throws Exception {
        assertThat(kay.answer("types/Safe/" + path)).startsWith(status).contains(hint);
    }

    @ParameterizedTest
    @CsvSource({"types/Safe/find?filter=weight > 1,it takes where", "types/Safe/find?wehre=x,mean 'where'?",
            "types/Safe/groups/door?offset=1,offset", "types/Safe/column?filter=x,filter",
            "types/Safe/column/-/events?filter=x,filter", "types/Safe/export.csv?sort=weight,order",
            "types/Safe/export.jsonl?excel=true,excel", "types/Safe/keys/s1/events?events=1,events",
            "types/Safe/instances?where=weight > 1,cursor", "types/Safe/top/weight?limit=3,takes k",
            "types/Safe/statistics/weight?where=weight > 1,buckets", "panics?type=Safe,type",
            "cluster/domains/0/types/Safe/instances?where=x,where", "cluster/flow?type=Safe,type"})
    void anUnknownParameterIsRefusedByEachRoute(String path, String hint) throws Exception {
        assertThat(kay.answer(path)).startsWith("400").contains("no parameter", hint);
    }

    /** The endpoint's selector has that name. */
    @Test
    void aParameterCalledPathLeadsToNoOtherRoute() throws Exception {
        assertThat(kay.answer("timers?path=types")).isEqualTo(kay.answer("timers"));
    }

    @Test
    void aMisspeltFilterOfAChangeDoesNotApplyToAll() throws Exception {
        assertThat(city.post("/actuator/kay/panics", "{\"action\":\"kill-instance\",\"typ\":\"Safe\"}"))
                .returns(400, HttpResponse::statusCode)
                .satisfies(answer -> assertThat(answer.body()).contains("did you mean 'type'?"));
        assertThat(city.post("/actuator/kay/panics", "{\"action\":\"kill-instance\",\"type\":\"Save\"}").body())
                .contains("did you mean 'Safe'?");
        assertThat(city.get("/actuator/kay?type=Safe").statusCode()).isEqualTo(400);
        assertThat(kay.answer("types?_=1&continue")).startsWith("200");
    }

    @ParameterizedTest
    @CsvSource({"safe,Safe", "Safes/find,Safe", "Safe/top/wieght,weight", "Safe/column/wieght,weight",
            "Safe/find?order=wieght,weight", "Safe/groups/dor,door", "Safe/export.csv?fields=notes,note"})
    void anUnknownNameOffersTheNearest(String path, String nearest) throws Exception {
        assertThat(kay.answer("types/" + path)).contains("did you mean '" + nearest + "'?");
    }

    @Test
    void theLargestGroupsCanComeFirst() throws Exception {
        assertThat(kay.text("types/Safe/groups/door?where=weight > 0 and weight < 4&order=count&limit=1"))
                .contains("\"total\":2,\"groups\":[{\"key\":\"SHUT\",\"count\":2}]");
    }

    @Test
    void otherOriginsReadOnlyByCorsAndPostNoForms() throws Exception {
        var find = HttpRequest.newBuilder(city.uri("/actuator/kay/types/Safe/find"));
        assertThat(status(find.setHeader("Origin", "https://admin.example"))).isEqualTo(200);
        assertThat(status(find.setHeader("Origin", "https://other.example"))).isEqualTo(403);
        var post = HttpRequest.newBuilder(city.uri("/actuator/kay/panics?action=skip-message"))
                .header("Sec-Fetch-Site", "cross-site");
        assertThat(status(post.POST(HttpRequest.BodyPublishers.noBody()))).isEqualTo(403);
        assertThat(status(post.header("Content-Type", "application/json"))).isEqualTo(200);
    }

    private static int status(HttpRequest.Builder request) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }
}
