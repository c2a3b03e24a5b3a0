package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;

import io.kay.Id;
import io.kay.city.Car;
import io.kay.city.Crash;
import io.kay.city.Enter;
import io.kay.city.Explode;
import io.kay.city.RunningCity;
import io.kay.city.RunningCluster;
import io.kay.depot.Device;
import io.kay.fixtures.Slow;

/** What an operator sees and does over HTTP while a cluster of three shrinks to one. Each step builds on the last. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
class ClusterOperatorTests {

    private static final String KAY = "/actuator/kay";
    private static final String CLUSTER = KAY + "/cluster";

    private RunningCity first;
    private RunningCity second;
    private RunningCity third;
    private List<Id<Car>> cars;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void oneMachineShowsTheWholeCluster(@TempDir Path directory, CapturedOutput log) throws Exception {
        try (RunningCluster cluster = new RunningCluster(directory, "kay.packages=io.kay.city,io.kay.depot",
                "kay.snapshot.directory=" + directory.resolve("state"), "kay.cluster.detection=1m",
                "management.endpoint.kay.access=unrestricted", "management.endpoint.health.show-details=always",
                "management.endpoint.kay.show-values=${show.${kay.cluster.machine}:always}", "show.city-1=never",
                "kay.failures.policy=panic")) {
            first = cluster.cities().get(0);
            second = cluster.cities().get(1);
            third = cluster.cities().get(2);
            cars = cluster.cities().stream().map(city -> city.cars().spawn(Enter.at(7))).toList();

            assertThat(log.toString()).doesNotContain("starts empty", "It refused the connection");
            instancesOfAllAreListedAsBothMachinesAllow();
            keysLeadToAnyMachine();
            deadLettersOfAllAreListed();
            timersOfAllAreListed();
            badRequestsSayWhatIsWrong();
            theVotersChange();
            aDrainedMachineIsLiveButNotReady();
            metersFollowADomain();
            aPanicOfATakenOverDomainShowsEverywhere(log);
            domainsThatDoNotRunAreNamedUntilTheyAreGivenUp();
            eventually(() -> assertThat(log.toString()).contains("the voters change to city-0",
                    "city-2 is being drained", "city-2 is drained"));
        }
    }

    private void instancesOfAllAreListedAsBothMachinesAllow() {
        eventually(() -> {
            JsonNode all = first.json(CLUSTER + "/types/Car/instances");
            assertThat(all.get("unanswered")).isEmpty();
            assertThat(all.get("domains"))
                    .map(one -> text(one, "/machine") + " " + text(one, "/instances/0/id") + " "
                            + text(one,
                                    "/instances/0/state/owner"
                                            + (text(one, "/machine").equals("city-1") ? "" : "/name")))
                    .containsExactlyInAnyOrder("city-0 " + cars.get(0) + " Ada", "city-1 " + cars.get(1) + " ******",
                            "city-2 " + cars.get(2) + " Ada");
            String car = KAY + "/types/Car/instances/" + cars.get(2);
            assertThat(first.json(car)).isEqualTo(third.json(car));
            assertThat(text(second.json(car), "/state/owner")).isEqualTo("******");
        });
    }

    private void keysLeadToAnyMachine() throws Exception {
        Id<Device> device = first.system().findOrSpawn(new Device.Install("SN-1", 30)).join();
        for (RunningCity city : List.of(first, second, third)) {
            assertThat(text(city.json(KAY + "/types/Device/keys/SN-1"), "/id")).isEqualTo(device.toString());
        }
    }

    private void deadLettersOfAllAreListed() {
        Id<Car> wreck = third.cars().spawn(Enter.at(1));
        third.system().send(wreck, new Crash());
        third.system().send(wreck, new Explode("secret"));

        eventually(() -> {
            JsonNode letters = entry(first.json(CLUSTER + "/dead-letters"), "domain", third);
            assertThat(text(letters, "/total")).isEqualTo("1");
            assertThat(text(letters, "/deadLetters/0/recipient")).isEqualTo(wreck.toString());
            assertThat(text(letters, "/deadLetters/0/message")).isEqualTo(Explode.class.getName());
            assertThat(text(entry(first.json(CLUSTER), "number", third), "/deadLetters")).isEqualTo("1");
        });
    }

    private void timersOfAllAreListed() throws Exception {
        third.system().sendAfter(Duration.ofDays(1), cars.get(2), new Crash());

        eventually(() -> assertThat(text(entry(first.json(CLUSTER + "/timers"), "domain", third), "/timers/0/message"))
                .isEqualTo(Crash.class.getName()));
        String name = third.system().timers().getFirst().name().replace("#", "%23");
        answers(third.post(domainOf(third) + "/timers/" + name, "{\"action\": \"cancel\"}"), 200, "Crash");
        assertThat(third.system().timers()).isEmpty();
    }

    private void badRequestsSayWhatIsWrong() throws Exception {
        answers(first.get(domainOf(third) + "/types/Boat"), 404, "no actor type");
        answers(first.get(domainOf(third) + "/types/Car/instances?limit=0"), 400, "limit must be");
        answers(first.get(domainOf(second) + "/types/Car/top/position"), 403, "Forbidden");
        answers(first.get(CLUSTER + "/types/Car/instances?cursor=1"), 400, "A cursor belongs to one domain");
        answers(first.get(CLUSTER + "/domains/77/panics"), 404, "no domain with this number");
        answers(act(domainOf(third), "forget"), 400, "action must be give-up");
        answers(act(domainOf(third), "give-up"), 400, "city-2");
        answers(act(CLUSTER + "/voters/city-0", "remove"), 400, "action must be change");
        answers(act(CLUSTER + "/voters/city-0,city-1,city-9", "change"), 400, "city-9");
        answers(act(CLUSTER + "/machines/city-9", "drain"), 404, "no machine with this name");
    }

    private void theVotersChange() throws Exception {
        answers(act(CLUSTER + "/voters/city-0", "change"), 200, "voters");

        eventually(() -> {
            JsonNode shown = first.json(CLUSTER);
            assertThat(shown.get("voters")).map(JsonNode::asString).containsExactly("city-0");
            assertThat(shown.has("wantedVoters")).isFalse();
        });
    }

    private void aDrainedMachineIsLiveButNotReady() throws Exception {
        answers(third.get("/actuator/health/readiness"), 200, "UP");

        answers(act(CLUSTER + "/machines/city-2", "drain"), 200, "DRAIN");

        eventually(() -> {
            answers(third.get("/actuator/health/readiness"), 503, "OUT_OF_SERVICE");
            answers(third.get("/actuator/health/kayCluster"), 503, "OUT_OF_SERVICE");
            assertThat(meter(third, "kay.instances")).isZero();
            assertThat(meter(first, "kay.instances") + meter(second, "kay.instances")).isEqualTo(3);
        });
        answers(third.get("/actuator/health/liveness"), 200, "UP");
    }

    private void metersFollowADomain() throws Exception {
        for (RunningCity host : List.of(first, second)) {
            if (meter(host, "kay.instances") == 1) {
                String name = host.context().getEnvironment().getProperty("kay.cluster.machine");
                answers(first.post(domainOf(third), "{\"machine\": \"" + name + "\"}"), 200, name);
            }
            eventually(() -> {
                assertThat(meter(host, "kay.instances")).isEqualTo(2);
                assertThat(meter(host == first ? second : first, "kay.instances")).isOne();
                assertThat(text(entry(first.json(CLUSTER), "number", third), "/state")).isEqualTo("RUNNING");
            });
        }
    }

    private void aPanicOfATakenOverDomainShowsEverywhere(CapturedOutput log) throws Exception {
        String panic = domainOf(third) + "/panics/1";
        first.system().send(cars.get(2), new Explode("secret"));

        eventually(() -> {
            assertThat(log.toString()).contains("POST " + panic + " with");
            assertThat(meter(second, "kay.panics.unresolved")).isOne();
            answers(second.get("/actuator/health"), 503, "is panicked");
            assertThat(text(entry(first.json(CLUSTER), "number", third), "/panics")).isEqualTo("1");
            for (JsonNode all : List.of(first.json(CLUSTER + "/panics"), first.json(KAY + "/panics").get("elsewhere"),
                    second.json(KAY + "/panics").get("elsewhere"))) {
                assertThat(text(entry(all, "domain", third), "/panics/0/id")).isEqualTo(cars.get(2).toString());
                assertThat(all.toString()).doesNotContain("secret");
            }
        });
        answers(act(panic, "skip-message"), 200, "skip-message");
        answers(second.post(panic, "{\"action\": \"skip-message\"}"), 404, "no unresolved panic");
        eventually(() -> assertThat(text(second.json("/actuator/health"), "/status")).isEqualTo("UP"));
    }

    private void domainsThatDoNotRunAreNamedUntilTheyAreGivenUp() throws Exception {
        List<String> paths = List.of(domainOf(second), domainOf(third));
        Integer[] numbers = {second.system().domain(), third.system().domain()};
        third.close();
        second.close();

        eventually(() -> {
            JsonNode health = first.json("/actuator/health");
            assertThat(text(health, "/status")).isEqualTo("DEGRADED");
            assertThat(health.at("/components/kayCluster/details/unavailableDomains")).map(JsonNode::asInt)
                    .containsExactlyInAnyOrder(numbers);
            assertThat(health.at("/components/kayCluster/details/machines")).hasSize(1);
        });
        answers(first.get("/actuator/health/readiness"), 200, "UP");
        answers(first.get("/actuator/health/liveness"), 200, "UP");
        answers(first.get("/actuator/metrics/kay.cluster.domains.unavailable"), 200, "\"value\":2.0");
        answers(first.get(paths.getFirst()), 503, "city-1");
        assertThat(first.json(CLUSTER + "/panics").get("unanswered")).map(one -> one.get("domain").asInt())
                .containsExactlyInAnyOrder(numbers);

        for (String path : paths) {
            answers(act(path, "give-up"), 200, "domains");
        }
        eventually(() -> assertThat(text(first.json("/actuator/health"), "/status")).isEqualTo("UP"));
    }

    private HttpResponse<String> act(String path, String action) throws Exception {
        return first.post(path, "{\"action\": \"" + action + "\"}");
    }

    private static void answers(HttpResponse<String> response, int status, String part) {
        assertThat(response.statusCode() + " " + response.body()).startsWith(status + " ").contains(part);
    }

    private static String domainOf(RunningCity city) {
        return CLUSTER + "/domains/" + city.system().domain();
    }

    /** The entry of the domain with which a city began. */
    private static JsonNode entry(JsonNode view, String field, RunningCity city) {
        return view.get("domains")
                .valueStream()
                .filter(one -> one.get(field).asInt() == city.system().domain())
                .findFirst()
                .orElseThrow(() -> new AssertionError("The domain is not in " + view));
    }

    private static String text(JsonNode json, String pointer) {
        return json.at(pointer).asString("");
    }

    private static double meter(RunningCity city, String name) {
        return city.context().getBean(MeterRegistry.class).get(name).tag("type", "Car").gauge().value();
    }

    private static void eventually(ThrowingRunnable assertions) {
        await().atMost(Duration.ofMinutes(2)).dontCatchUncaughtExceptions().untilAsserted(assertions);
    }
}
