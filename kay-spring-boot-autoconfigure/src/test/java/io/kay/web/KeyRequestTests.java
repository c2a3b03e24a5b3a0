package io.kay.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.convert.converter.Converter;

import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.depot.Crate;
import io.kay.depot.Device;
import io.kay.depot.Shelf;
import io.kay.fixtures.Slow;

/** Keys in paths and parameters of requests to an application that does nothing about them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class KeyRequestTests {

    private RunningCity depot;
    private Id<Device> device;
    private Id<Crate> crate;
    private Id<Shelf> shelf;

    /** Which of Spring's web stacks serves. */
    String webApplicationType() {
        return "servlet";
    }

    @BeforeAll
    void start() {
        depot = new RunningCity(new Class<?>[] {DepotController.class, Coordinates.class},
                "kay.packages=io.kay.depot", "spring.main.web-application-type=" + webApplicationType());
        device = depot.system().findOrSpawn(new Device.Install("SN-1 ä", 30)).join();
        crate = depot.system().findOrSpawn(new Crate.Deliver(7)).join();
        shelf = depot.system().findOrSpawn(new Shelf.Build(new Shelf.Place(3, 7))).join();
    }

    @AfterAll
    void stop() {
        depot.close();
    }

    /** An application's own way to write a place. */
    static final class Coordinates implements Converter<String, Shelf.Place> {

        @Override
        public Shelf.Place convert(String text) {
            return Shelf.Place.valueOf(text.replace(',', '-'));
        }
    }

    @Test
    void aKeyAddressesAnInstance() throws Exception {
        assertThat(depot.get("/devices/SN-1%20%C3%A4/limit").body()).isEqualTo("30");
        assertThat(depot.get("/devices?serial=SN-1%20%C3%A4").body()).isEqualTo("30");
        assertThat(depot.get("/crate?number=7").body()).isEqualTo("7");
    }

    @Test
    void aKeyLeadsToAnId() throws Exception {
        assertThat(depot.get("/devices/SN-1%20%C3%A4").body()).isEqualTo("\"" + device + "\"");
        assertThat(depot.get("/device?serial=SN-1%20%C3%A4").body()).isEqualTo("\"" + device + "\"");
        assertThat(depot.get("/crates/7").body()).isEqualTo("\"" + crate + "\"");
        assertThat(depot.get("/shelves/3,7").body()).isEqualTo("\"" + shelf + "\"");
    }

    @Test
    void aKeyIsLookedUpBehindWhatWasSentEarlier() throws Exception {
        Id<Crate> doomed = depot.system().findOrSpawn(new Crate.Deliver(9)).join();
        assertThat(depot.get("/crates/9").statusCode()).isEqualTo(200);

        for (int i = 0; i < 5000; i++) {
            depot.system().send(doomed, new Crate.Shake());
        }
        depot.system().send(doomed, new Crate.Scrap());

        assertProblem(depot.get("/crates/9"), 404, "There is no such Crate.");
    }

    /** Workers find instances, and would not run actors while they ran a controller. */
    @Test
    void noWorkerRunsAController() throws Exception {
        HttpResponse<String> thread = depot.get("/thread?serial=SN-1%20%C3%A4");

        assertThat(thread.statusCode()).isEqualTo(200);
        assertThat(thread.body()).doesNotContain("kay-worker");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/devices/SN-2/limit", "/devices?serial=SN-2", "/devices/SN-2", "/device?serial=",
            "/crates/8", "/shelves/7,3"})
    void aKeyThatNobodyHasIsNotFound(String path) throws Exception {
        String type = path.startsWith("/device") ? "Device" : path.startsWith("/crates") ? "Crate" : "Shelf";

        assertProblem(depot.get(path), 404, "There is no such " + type + ".");
    }

    @ParameterizedTest
    @CsvSource({"/crates/x,The number of a Crate must be a Long",
            "/crate?number=1.5,The number of a Crate must be a Long",
            "/crate?number=,The number of a Crate must be a Long", "/shelves/3,The place of a Shelf must be a Place",
            "/devices?serial=LONG,too long for the serial", "/device?serial=LONG,too long for the serial"})
    void whatIsNoKeyIsABadRequestThatSaysWhy(String path, String detail) throws Exception {
        assertProblem(depot.get(path.replace("LONG", "x".repeat(5000))), 400, detail);
    }

    @Test
    void aMissingKeyIsABadRequestThatNamesWhatThePathHas() throws Exception {
        assertProblem(depot.get("/device"), 400, "The request has no parameter serial\"");
        assertProblem(depot.get("/misspelt/SN-1"), 400,
                "The request has no parameter serial, and its path has only the variables [seria]");
    }

    @Test
    void aTakenKeyIsAConflict() throws Exception {
        assertProblem(depot.post("/devices", "{\"serial\":\"SN-1 ä\",\"limit\":1}"), 409,
                "There already is an instance with this key.");
    }

    @ParameterizedTest
    @CsvSource({"/devices,{'limit':1},serial is missing", "/devices,{'serial':'SN-3'},limit is missing or",
            "/devices,{'serial':'LONG';'limit':1},serial is too long", "/shelves/3-7,{'labels':[]},name is missing"})
    void aBodyThatIsNoMessageIsABadRequestThatSaysWhy(String path, String body, String detail) throws Exception {
        String json = body.replace('\'', '"').replace(';', ',').replace("LONG", "x".repeat(5000));

        assertProblem(depot.post(path, json), 400, detail);
    }

    @Test
    void aNullOfTheApplicationIsNoMistakeOfItsClient() throws Exception {
        assertThat(depot.post("/nothing", "{}").statusCode()).isEqualTo(500);
    }

    private static void assertProblem(HttpResponse<String> response, int status, String detail) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type").orElse("")).startsWith("application/problem+json");
        assertThat(response.body()).contains(detail);
    }
}
