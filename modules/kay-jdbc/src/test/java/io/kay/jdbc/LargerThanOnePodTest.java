package io.kay.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** Pods in containers with a memory limit and no swap. They get no setting for memory but that of their heap. */
@Slow
@Timeout(3600)
@EnabledOnOs(OS.LINUX) // the containers use the network of the host
@Testcontainers(disabledWithoutDocker = true)
class LargerThanOnePodTest {

    private static final Logger LOG = LoggerFactory.getLogger(LargerThanOnePodTest.class);
    private static final long CONTAINER_BYTES = 320L << 20;
    private static final Duration LONG = Duration.ofMinutes(5);

    private final String schema = Postgres.newName();
    private final List<Pod> running = new ArrayList<>();

    private record Pod(GenericContainer<?> container, int port) {

        String call(String command) throws IOException {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write(command.getBytes(UTF_8));
                socket.shutdownOutput();
                return new String(socket.getInputStream().readAllBytes(), UTF_8);
            }
        }
    }

    @AfterEach
    void removeAll() {
        running.forEach(pod -> LOG.info("A pod was left with this log: {}", pod.container.getLogs()));
        running.forEach(pod -> pod.container.close());
    }

    @Test
    void threePodsHoldTwiceWhatOneMayAndStartRollAndStop() throws IOException {
        assumeTrue(Boolean.TRUE.equals(DockerClientFactory.instance().client().infoCmd().exec().getMemoryLimit()),
                "This Docker engine cannot limit the memory of a container");
        start();
        long limit = Long.parseLong(running.getFirst().call("limit"));
        // A tenth more than twice, as the domains differ in size, and not even the four smallest may fit into one pod.
        int crates = (int) Math.ceilDiv(2 * (limit / 4 * 3) * 11 / 10, Crate.BYTES);
        LOG.info("Each pod has a limit of {} bytes, and the crates take {}", limit, (long) crates * Crate.BYTES);
        start();
        start();
        awaitState("3 pods, 0 missing, 0 waiting");
        assertThat(running.getLast().call("turn " + crates)).isEqualTo("[1]");

        stopOldest();
        awaitState("2 pods, 1 missing, 3 waiting");
        stopOldest();
        awaitState("1 pods, 2 missing, 6 waiting");
        stopOldest();

        start();
        awaitState("1 pods, 2 missing, 6 waiting");
        start();
        awaitState("2 pods, 1 missing, 3 waiting");
        start();
        awaitState("3 pods, 0 missing, 0 waiting");
        assertThat(running.getLast().call("turn " + crates)).isEqualTo("[2]");

        for (int i = 0; i < 3; i++) {
            start();
            stopOldest();
            awaitState("3 pods, 0 missing, 0 waiting");
        }
        assertThat(running.getLast().call("turn " + crates)).isEqualTo("[3]");

        while (!running.isEmpty()) {
            stopOldest();
        }
    }

    private void awaitState(String state) {
        for (Pod pod : running) {
            await().atMost(LONG)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(pod.call("state")).isEqualTo(state));
        }
    }

    private void start() {
        PGSimpleDataSource database = Postgres.source(Postgres.port());
        List<String> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(Files::exists)
                .map(Path::toString)
                .distinct()
                .toList();
        Pod pod = new Pod(new GenericContainer<>("eclipse-temurin:25-jre"), FreePorts.two());
        running.add(pod);
        classPath.forEach(entry -> pod.container.withFileSystemBind(entry, entry, BindMode.READ_ONLY));
        pod.container.withNetworkMode("host")
                .withCreateContainerCmdModifier(
                        create -> create.getHostConfig().withMemory(CONTAINER_BYTES).withMemorySwap(CONTAINER_BYTES))
                .withCommand("java", "-Xmx64m", "-XX:TieredStopAtLevel=1", "-cp", String.join(":", classPath),
                        WarehouseMain.class.getName(), "" + FreePorts.two(), "" + pod.port, database.getUrl(),
                        database.getUser(), database.getPassword(), schema)
                .waitingFor(Wait.forLogMessage(WarehouseMain.STARTED + "\\s*", 1).withStartupTimeout(LONG))
                .start();
    }

    /** The pod would hand its domains over for longer than it gets here, if it waited for others to find room. */
    private void stopOldest() {
        GenericContainer<?> container = running.getFirst().container;
        container.getDockerClient().killContainerCmd(container.getContainerId()).withSignal("TERM").exec();
        await().atMost(LONG.dividedBy(2)).pollInterval(Duration.ofMillis(500)).until(() -> !container.isRunning());

        String log = container.getLogs();
        assertThat(container.getCurrentContainerInfo().getState().getOOMKilled()).isFalse();
        assertThat(log).contains(WarehouseMain.PEAK).doesNotContain("ERROR", "OutOfMemoryError");
        long peak = Long.parseLong(log.replaceAll("(?s).*" + WarehouseMain.PEAK + "(\\d+).*", "$1"));
        LOG.info("A pod had at most {} bytes of anonymous memory, of {}", peak, CONTAINER_BYTES);
        assertThat(peak).isLessThan(CONTAINER_BYTES / 10 * 9);
        running.removeFirst().container.close();
    }
}
