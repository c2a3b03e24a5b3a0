package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import io.kay.Id;
import io.kay.city.Car;
import io.kay.city.Drive;
import io.kay.city.Enter;
import io.kay.city.RunningCity;
import io.kay.city.RunningCluster;
import io.kay.city.Where;
import io.kay.fixtures.Certificates;
import io.kay.fixtures.Slow;

/** Three applications are one cluster, connected by an SSL bundle. */
@Slow
class KayClusterAutoConfigurationTests {

    private static final Duration SLOW = Duration.ofMinutes(1);

    @TempDir private static Path directory;
    private static RunningCluster cluster;
    private static List<RunningCity> cities;

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES) // they start beside each other
    static void start() throws Exception {
        Path keys = Certificates.selfSigned(directory.resolve("keys.p12"), "city", "ip:127.0.0.1");
        cluster = new RunningCluster(directory, "kay.cluster.ssl-bundle=machines",
                "spring.ssl.bundle.jks.machines.keystore.location=file:" + keys,
                "spring.ssl.bundle.jks.machines.keystore.password=" + Certificates.PASSWORD,
                "spring.ssl.bundle.jks.machines.truststore.location=file:" + keys,
                "spring.ssl.bundle.jks.machines.truststore.password=" + Certificates.PASSWORD,
                "management.endpoint.kay.access=unrestricted", "management.endpoint.health.show-details=always");
        cities = cluster.cities();
        for (RunningCity city : cities) { // links connect, and news of the last machine arrives, after a start
            await().atMost(SLOW).untilAsserted(() -> {
                assertThat(city.json("/actuator/kay/cluster").get("links")).hasSize(2);
                assertThat(city.json("/actuator/health/kayCluster").get("status").asString()).isEqualTo("UP");
            });
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void applicationsShareTheirActors() {
        Id<Car> car = cities.get(0).cars().spawn(Enter.at(1));
        assertThat(cities.get(0).system().ask(car, new Where()).join()).isEqualTo(1); // a broadcast misses the unborn

        cities.get(1).system().send(car, new Drive(2));
        cities.get(2).system().send(cities.get(2).system().all(Car.class), new Drive(4));

        await().atMost(SLOW)
                .untilAsserted(
                        () -> assertThat(cities.get(2).system().ask(car, new Where()).join()).isEqualTo(7));
    }

    @Test
    void theEndpointShowsMachinesDomainsAndLinks() throws Exception {
        JsonNode shown = cities.get(1).json("/actuator/kay/cluster");

        assertThat(shown.get("machine").asString()).isEqualTo("city-1");
        assertThat(shown.get("leader").asString()).startsWith("city-");
        assertThat(shown.get("machines")).extracting(machine -> machine.get("name").asString())
                .containsExactly("city-0", "city-1", "city-2");
        assertThat(shown.get("domains")).hasSize(3);
        assertThat(shown.get("links")).extracting(link -> link.get("machine").asString())
                .containsExactlyInAnyOrder("city-0", "city-2");
    }

    @Test
    void theViewsOfADomainAreThoseOfItsMachine() throws Exception {
        int own = cities.get(1)
                .json("/actuator/kay/cluster")
                .get("domains")
                .valueStream()
                .filter(domain -> domain.get("owner").asString().equals("city-1"))
                .findFirst()
                .orElseThrow()
                .get("number")
                .asInt();

        assertThat(cities.get(1).json("/actuator/kay/cluster/domains/" + own + "/types").get("types")).hasSize(2);
        assertThat(cities.get(0).json("/actuator/kay/cluster/domains/" + own).get("started"))
                .isEqualTo(cities.get(1).json("/actuator/kay").get("started"));
        assertThat(cities.get(0).post("/actuator/kay/cluster/domains/" + own + "/snapshots", "{}").body())
                .contains("This system takes no snapshots"); // the answer of the other machine
    }

    @Test
    void changesThatTheClusterRefusesSayWhy() throws Exception {
        assertThat(cities.get(0).post("/actuator/kay/cluster/domains/0", "{\"machine\": \"city-9\"}").body())
                .contains("Domain 0 cannot move: ", " keeps no state");
        assertThat(cities.get(0).post("/actuator/kay/cluster/domains/77", "{\"machine\": \"city-1\"}").statusCode())
                .isEqualTo(404);
        assertThat(cities.get(0).post("/actuator/kay/cluster/machines/city-9", "{\"action\": \"remove\"}").statusCode())
                .isEqualTo(404);
        assertThat(cities.get(0).post("/actuator/kay/cluster/machines/city-1", "{\"action\": \"stop\"}").body())
                .contains("action must be remove");
    }

    @Test
    void theHealthIsUpWhileAMajorityIsConnected() throws Exception {
        JsonNode health = cities.get(0).json("/actuator/health").get("components").get("kayCluster");

        assertThat(health.get("status").asString()).isEqualTo("UP");
        assertThat(health.get("details").get("machines")).hasSize(3);
    }

    @Test
    void thereAreMetersForEachPeer() {
        await().atMost(SLOW).untilAsserted(() -> {
            assertThat(value("kay.cluster.machines?")).isEqualTo(3);
            assertThat(value("kay.link.connected?tag=peer:city-1")).isEqualTo(1);
            assertThat(value("kay.link.sent?tag=peer:city-2")).isPositive();
        });
    }

    private static double value(String meter) throws IOException, InterruptedException {
        return cities.get(0).json("/actuator/metrics/" + meter).get("measurements").get(0).get("value").asDouble();
    }
}
