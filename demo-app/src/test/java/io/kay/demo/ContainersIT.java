package io.kay.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.Network;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.lifecycle.Startables;

import io.kay.fixtures.Effort;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/**
 * One city on three machines, each a container. One at a time fails, in any order, and comes back with its domain. The
 * seed picks one or two of the five faults, and {@code -Dtest.effort=3} takes all.
 */
@Testcontainers(disabledWithoutDocker = true)
@Slow
class ContainersIT {

    private static final List<String> NAMES = List.of("city-1", "city-2", "city-3");
    private static final String REMOVED = "The cluster has removed this machine";

    private static Network network;
    private static List<CityContainer> cities = List.of();
    private static List<Object> domains;

    @BeforeAll
    static void start() {
        // Each look is a request, and looks without a pause would take the CPU that the machines need.
        Awaitility.setDefaultPollInterval(Duration.ofMillis(200));
        network = Network.newNetwork();
        cities = NAMES.stream().map(name -> new CityContainer(name, NAMES, network)).toList();
        Startables.deepStart(cities).join();
        domains = cities.getFirst().domains();
        assertThat(domains).hasSize(NAMES.size());
        allGoOn();
    }

    @AfterAll
    static void stop() {
        cities.forEach(CityContainer::close);
        network.close();
    }

    /** With consecutive numbers, each seed picks a fault. */
    private static void assumePicked(int fault) {
        Seeds.assumePicked(Effort.stride(3, 3), "fault " + fault);
    }

    /** Each test ends with this, so the next one finds a whole city. */
    private static void allGoOn() {
        assertGoOn(cities);
        assertThat(cities).map(CityContainer::domains).containsOnly(domains);
        cities.forEach(city -> city.shared().awaitAll(SharedCity.USERS));
    }

    private static void assertGoOnWithout(CityContainer lost) {
        assertGoOn(cities.stream().filter(Predicate.not(lost::equals)).toList());
    }

    /** Checks what is promised to a majority: it agrees on who belongs to the cluster, and cars drive from one to the other. */
    private static void assertGoOn(List<CityContainer> machines) {
        List<String> names = machines.stream().map(CityContainer::name).toList();
        List<String> missing = NAMES.stream().filter(Predicate.not(names::contains)).toList();
        // Without shared storage, the domain of a missing machine runs nowhere.
        String status = missing.isEmpty() ? "\"status\":\"UP\"" : "\"status\":\"DEGRADED\"";
        for (CityContainer city : machines) {
            city.await(() -> city.machines().equals(names) && city.health().contains(status));
            city.await(() -> city.shared().law().get("$.missing").equals(missing));
            if (!missing.contains(NAMES.get(1))) { // west and east have no common border
                city.shared().awaitCrossings();
            }
        }
    }

    @Test
    void aRestartLosesNobody() {
        assumePicked(4);
        cities.get(1).restart();

        allGoOn();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theOthersGoOnWithoutAKilledMachine(int killed) {
        assumePicked(killed);
        CityContainer city = cities.get(killed);

        city.kill();
        assertGoOnWithout(city);

        city.restart();
        allGoOn();
    }

    @Test
    void aPausedMachineNoticesThatItWasRemoved() {
        assumePicked(5);
        CityContainer city = cities.get(0);

        city.pause();
        assertGoOnWithout(city);

        city.unpause();
        city.await(() -> city.health().contains(REMOVED));
        city.restart();
        allGoOn();
    }

    @Test
    void aDisconnectedLeaderHasNoMajorityAndHarmsNobodyWhenItIsBack() {
        assumePicked(3);
        CityContainer city = cities.stream().filter(CityContainer::isLeader).findFirst().orElseThrow();

        city.disconnect();
        assertGoOnWithout(city);
        city.await(() -> city.healthFromInside().contains("No majority of the voters is connected"));

        city.connect();
        city.await(() -> city.health().contains(REMOVED));
        assertGoOnWithout(city);
        city.restart();
        allGoOn();
    }
}
