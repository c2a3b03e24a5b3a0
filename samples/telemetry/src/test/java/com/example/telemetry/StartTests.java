package com.example.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

import io.kay.engine.Engine;

/** Half a million devices, clients that do not wait until the application is ready, and a restart. */
@Timeout(300)
@Tag("slow")
class StartTests {

    private static final int DEVICES = 500_000;
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final int port = freePort();
    private final RestClient client = RestClient.create("http://localhost:" + port);

    @TempDir private Path data;

    @AfterEach
    void stop() {
        threads.close();
    }

    /** Below the ports that the system gives to clients: one of these would connect to itself. */
    private static int freePort() {
        return IntStream.range(10_000, 30_000).filter(StartTests::isFree).findFirst().orElseThrow();
    }

    private static boolean isFree(int port) {
        try (ServerSocket _ = new ServerSocket(port)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private ConfigurableApplicationContext start() {
        return SpringApplication.run(TelemetryApplication.class, "--server.port=" + port,
                "--kay.snapshot.directory=" + data, "--telemetry.devices=" + DEVICES,
                "--kay.ask.timeout=4m", "--spring.mvc.async.request-timeout=4m");
    }

    private Device.Twin post(String serial) {
        return Objects.requireNonNull(client.post()
                .uri("/devices/{serial}/readings", serial)
                .body(Map.of("celsius", 20))
                .retrieve()
                .body(Device.Twin.class));
    }

    private Device.Twin get(String serial) {
        return Objects.requireNonNull(
                client.get().uri("/devices/{serial}", serial).retrieve().body(Device.Twin.class));
    }

    /** Six clients send a reading each. All of them begin before the application starts, and try until it answers. */
    private List<CompletableFuture<Device.Twin>> sixFirstRequests(String serial) throws InterruptedException {
        CountDownLatch refused = new CountDownLatch(6);
        List<CompletableFuture<Device.Twin>> answers = IntStream.range(0, 6)
                .mapToObj(_ -> CompletableFuture.supplyAsync(() -> {
                    assertThatThrownBy(() -> post(serial)).isInstanceOf(ResourceAccessException.class);
                    refused.countDown();
                    return await().atMost(PATIENCE)
                            .pollInterval(Duration.ofMillis(20))
                            .ignoreExceptionsInstanceOf(ResourceAccessException.class)
                            .until(() -> post(serial), Objects::nonNull);
                }, threads))
                .toList();
        refused.await();
        return answers;
    }

    private static long count(ConfigurableApplicationContext application) {
        return application.getBean(DeviceController.class).summary().join().get(false).getCount();
    }

    @Test
    void firstRequestsDuringTheStartMakeOneDeviceAndARestartKeepsAll() throws InterruptedException {
        // The first start installs the devices while the server answers. This one is the last of them.
        List<CompletableFuture<Device.Twin>> answers = sixFirstRequests("TOKYO-499999");
        try (ConfigurableApplicationContext application = start()) {
            assertThat(answers).allSatisfy(answer -> assertThat(answer.join().readings()).isBetween(1L, 7L));
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(get("TOKYO-499999").readings()).isEqualTo(7);
                assertThat(count(application)).isEqualTo(DEVICES);
            });
        }

        // The second start restores them before the server accepts a connection.
        answers = sixFirstRequests("TOKYO-499999");
        try (ConfigurableApplicationContext application = start()) {
            assertThat(application.getBean(Engine.class).crashCost()).contains("about the last 100 ms");
            assertThat(answers).allSatisfy(answer -> assertThat(answer.join().readings()).isBetween(8L, 13L));
            assertThat(get("TOKYO-499999").readings()).isEqualTo(13);
            assertThat(get("OSLO-2").readings()).isEqualTo(1);
            assertThat(count(application)).isEqualTo(DEVICES);
        }
    }
}
