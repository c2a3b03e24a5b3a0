package io.kay.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.github.dockerjava.api.model.Info;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Network;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.demo.Client.Answer;
import io.kay.fixtures.Slow;

/** The city in the container that people deploy to: one CPU, 512 MB, a read-only root, a user of its own, a volume. */
@Testcontainers(disabledWithoutDocker = true)
@EnabledOnOs(OS.LINUX) // elsewhere a volume has no owner by number
@Slow
class SmallContainerIT {

    private static final String OWNER = "unix:uid";
    private static final int ANYBODY = 1000;

    @TempDir private Path state;
    private int user;

    @BeforeAll
    static void requireLimits() {
        Info engine = DockerClientFactory.instance().client().infoCmd().exec();
        assumeTrue(Boolean.TRUE.equals(engine.getMemoryLimit()) && Boolean.TRUE.equals(engine.getCpuCfsQuota()),
                "This Docker engine cannot limit the memory and the CPUs of a container");
    }

    /** The volume belongs to the user in the container, who is not root. */
    @BeforeEach
    void giveVolumeAway() throws IOException {
        user = (Integer) Files.getAttribute(state, OWNER);
        if (user == 0) {
            user = ANYBODY;
            Files.setAttribute(state, OWNER, user);
        }
    }

    @Test
    void aKilledCityGoesOnWithTheSameIdsInsideItsLimits() {
        try (Network network = Network.newNetwork();
                CityContainer city = CityContainer.small(state, user, network)) {
            city.start();
            assertThat(city.client().get("/actuator/kay").<List<?>>get("$.workers")).hasSize(1);
            List<String> cars =
                    city.client().get("/actuator/kay/types/Car/instances?limit=100").get("$.instances[*].id");
            String added = city.client().call("POST", "/api/cars").<List<String>>get("$.ids").getFirst();
            city.takeSnapshot();

            city.kill();
            city.restart();

            city.await(() -> city.client().get("/api/cars/" + added).status() == 200);
            assertThat(cars).hasSize(100)
                    .allSatisfy(car -> assertThat(city.client().get("/api/cars/" + car).status()).isEqualTo(200));
            assertThat(city.tookTooMuchMemory()).isFalse();
        }
    }

    @Test
    void aCityThatFillsItsContainerSaysSoAndIsNotKilled() {
        try (Network network = Network.newNetwork();
                CityContainer city = CityContainer.small(state, user, network, "--city.cars=1000")) {
            city.start();

            Answer answer;
            do {
                answer = city.client().call("POST", "/api/cars?count=100000");
            } while (answer.status() == 201);

            city.await(() -> city.client().get("/actuator/health").body().contains("OutOfMemoryError"));
            assertThat(city.getLogs()).contains("Give the machine or container more memory");
            city.takeSnapshot();
            assertThat(city.tookTooMuchMemory()).isFalse();
        }
    }
}
