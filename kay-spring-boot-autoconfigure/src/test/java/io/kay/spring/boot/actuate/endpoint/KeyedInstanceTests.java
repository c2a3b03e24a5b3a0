package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import io.kay.Id;
import io.kay.city.Car;
import io.kay.city.RunningCity;
import io.kay.depot.Crate;
import io.kay.depot.Device;

/** Instances that the endpoint finds by key. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyedInstanceTests {

    private RunningCity depot;
    private Id<Device> device;

    @BeforeAll
    void start() {
        depot = new RunningCity("kay.packages=io.kay.depot,io.kay.city", "management.endpoint.kay.show-values=always");
        device = depot.system().findOrSpawn(new Device.Install("SN 1", 30)).join();
        depot.system().findOrSpawn(new Crate.Deliver(7)).join();
    }

    @AfterAll
    void stop() {
        depot.close();
    }

    @Test
    void anInstanceIsShownByItsKey() throws Exception {
        JsonNode found = depot.json("/actuator/kay/types/Device/keys/SN%201");

        assertThat(found).isEqualTo(depot.json("/actuator/kay/types/Device/instances/" + device));
        assertThat(found.get("state").get("limit").asInt()).isEqualTo(30);
        assertThat(depot.json("/actuator/kay/types/Crate/keys/7").get("state").get("number").asInt()).isEqualTo(7);
    }

    @Test
    void aTypeTellsWhichPropertyIsItsKey() throws Exception {
        assertThat(depot.json("/actuator/kay/types/Device").get("key").asString()).isEqualTo("serial");
        assertThat(depot.json("/actuator/kay/types/" + Car.class.getSimpleName()).has("key")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"Device/keys/SN%202,404,has this key", "Crate/keys/8,404,has this key",
            "Crate/keys/x,400,The number of a Crate must be a Long", "Car/keys/1,400,Car has no key",
            "Nobody/keys/1,404,no actor type", "Device/keys,404,nothing at this path",
            "Device/keys/SN/1,404,nothing at this path"})
    void anythingElseIsRefusedWithAReason(String path, int status, String detail) throws Exception {
        HttpResponse<String> response = depot.get("/actuator/kay/types/" + path);

        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).contains(detail);
    }

    @Test
    void anInstanceIsShownWhileAPanicPausesItsType() throws Exception {
        try (RunningCity broken = new RunningCity("kay.packages=io.kay.depot", "kay.failures.policy=panic",
                "kay.panic.scope=type")) {
            Id<Device> unlucky = broken.system().findOrSpawn(new Device.Install("SN 1", 30)).join();
            broken.system().send(unlucky, new Device.Break());
            await().until(broken.system()::isPanicked);

            assertThat(broken.json("/actuator/kay/types/Device/keys/SN%201").get("id").asString())
                    .isEqualTo(unlucky.toString());
        }
    }
}
