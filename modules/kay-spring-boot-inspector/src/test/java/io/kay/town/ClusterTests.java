package io.kay.town;

import static io.kay.town.Browser.card;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.Timer;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** One page for two machines. */
@Slow
class ClusterTests extends InBrowser {

    private final int seed = FreePorts.two();
    @TempDir Path data;

    private Town start(String machine, int port) {
        return Town.start("kay.cluster.enabled=true", "kay.cluster.machine=" + machine, "kay.cluster.voters=west",
                "kay.cluster.host=127.0.0.1", "kay.cluster.port=" + port, "kay.cluster.join-timeout=3m",
                "kay.cluster.discovery.seeds=127.0.0.1:" + (seed + 1), "kay.cluster.directory=" + data.resolve(machine),
                "kay.cluster.failover=true", "kay.cluster.detection=60s",
                "kay.snapshot.directory=" + data.resolve("snapshots"), Town.PANIC);
    }

    @Test
    void aCarIsFollowedAcrossMachines() throws IOException {
        try (Town west = start("west", seed); Town east = start("east", FreePorts.two())) {
            Id<Car> here = west.car(7);
            west.car(8);
            east.car(9);
            browser.open(west.page("types/Car?id=" + here));
            browser.seesPictureOf("3 instances");
            browser.activate("follow");
            browser.sees(card("Instance"), here + " on west", "plate 7 followed");

            west.system().send(here, new Car.Leave());
            Id<Car> there = east.car(7);

            browser.sees(card("Instance"), there + " on east", "was " + here + " on west");
            east.system().send(there, new Car.Drive(12.5f));
            browser.sees(card("Messages"), "speed 29 → 12.5");
            browser.assertAccessible("followed");

            browser.go("machines");
            browser.sees(card("east"), "domain " + east.system().domain() + " running 2 0");
            Timer traffic = west.system().sendEvery(Duration.ofMillis(20), there, new Car.Drive(12.5f));
            browser.sees(card("east"), "crossing", "100.0 %");
            traffic.cancel();
            browser.sees(card("Links"), "east connected");
            browser.assertAccessible("cluster");

            browser.go("overview");
            browser.sees(card("Workers"), "east", "west");

            east.system().send(there, new Car.Drive(-1));
            skipThePanic();
            assertThat(east.system().panics()).isEmpty();

            browser.go("types/Car?domain=" + east.system().domain());
            browser.seesPictureOf("2 instances");

            browser.go("types/Car?id=" + there);
            browser.sees(card("Instance"), there + " on east");
            east.context().close(); // hands its domain over
            browser.sees(card("Instance"), there + " on west");
            Browser.eventually(() -> {
                west.system().send(there, new Car.Drive(3.5f));
                assertThat(browser.text(card("Instance"))).contains("speed 3.5");
            });
        }
    }
}
