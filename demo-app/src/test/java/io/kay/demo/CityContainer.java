package io.kay.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.model.ContainerNetwork;
import org.awaitility.Awaitility;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.MountableFile;

import io.kay.demo.Client.Answer;
import io.kay.fixtures.FreePorts;

/** The packaged application in a container: one of the machines that share the city, or a city of its own. */
final class CityContainer extends GenericContainer<CityContainer> {

    private static final String IMAGE = "eclipse-temurin:25-jre";
    private static final int PORT = 8080;
    private static final String HEALTH = "/actuator/health/kayCluster";
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String JAR = "/city.jar";
    private static final long SMALL_BYTES = 512L << 20;
    private static final long ONE_CPU = 1_000_000_000;

    private final String name;
    private final Network network;
    private final Client client;

    /**
     * Prepares a machine.
     *
     * @param machines names of all, from west to east
     */
    CityContainer(String name, List<String> machines, Network network) {
        this(name, network, command(name, machines));
        withCopyFileToContainer(MountableFile.forHostPath(jar()), JAR);
    }

    /**
     * Prepares a city in a container as people deploy it: one CPU, little memory, and a user who may write only to
     * {@code /tmp} and to a volume with the city's state. The JVM has no options.
     *
     * @param state the volume
     * @param user the number of its owner
     * @param settings each as {@code --name=value}
     */
    static CityContainer small(Path state, int user, Network network, String... settings) {
        CityContainer city = new CityContainer("city", network,
                Stream.concat(Stream.of("java", "-jar", JAR, "--kay.snapshot.directory=/state",
                        "--management.endpoint.health.show-details=always"), Stream.of(settings))
                        .toArray(String[]::new));
        city.withFileSystemBind(jar().toAbsolutePath().toString(), JAR, BindMode.READ_ONLY);
        city.withFileSystemBind(state.toString(), "/state", BindMode.READ_WRITE);
        city.withTmpFs(Map.of("/tmp", "size=8m"));
        city.withCreateContainerCmdModifier(command -> {
            command.withUser(Integer.toString(user));
            Objects.requireNonNull(command.getHostConfig())
                    .withMemory(SMALL_BYTES)
                    .withMemorySwap(SMALL_BYTES)
                    .withNanoCPUs(ONE_CPU)
                    .withReadonlyRootfs(true);
        });
        return city;
    }

    private CityContainer(String name, Network network, String... command) {
        super(IMAGE);
        this.name = name;
        this.network = network;
        int port = FreePorts.two();
        client = new Client(getHost(), port);
        withExposedPorts(PORT);
        addFixedExposedPort(port, PORT); // else each start has another one
        withNetwork(network).withNetworkAliases(name);
        withCommand(command);
        waitingFor(Wait.forHttp("/actuator/health").withStartupTimeout(PATIENCE));
    }

    private static String[] command(String name, List<String> machines) {
        return Stream.concat(
                Stream.of("java", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-jar", JAR,
                        "--kay.cluster.enabled=true", "--kay.cluster.machine=" + name, "--kay.cluster.host=" + name,
                        "--kay.cluster.voters=" + String.join(",", machines), "--kay.cluster.insecure=true",
                        "--kay.cluster.directory=/cluster", "--kay.cluster.join-timeout=5m",
                        "--kay.cluster.detection=4s", "--kay.cluster.patience=1s",
                        "--kay.storage=file:/city", "--management.endpoint.health.show-details=always"),
                SharedCity.SETTINGS.stream()).toArray(String[]::new);
    }

    private static Path jar() {
        try (Stream<Path> files = Files.list(Path.of("target"))) {
            return files.filter(file -> file.toString().endsWith(".jar")).findFirst().orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String name() {
        return name;
    }

    Client client() {
        return client;
    }

    SharedCity shared() {
        return new SharedCity(client);
    }

    /** Waits until something about it is so. It may be starting, and then answers nothing. */
    void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(PATIENCE).ignoreException(UncheckedIOException.class).until(condition);
    }

    /** Names of all machines that belong to the cluster. */
    List<String> machines() {
        return client.get("/actuator/kay/cluster").get("$.machines[*].name");
    }

    /** Whether it leads the decisions of the cluster. */
    boolean isLeader() {
        return name.equals(client.get("/actuator/kay/cluster").get("$.leader"));
    }

    /** Each domain with the machine that it belongs to. */
    List<Object> domains() {
        return client.get("/actuator/kay/cluster").get("$.domains[*]['number', 'home']");
    }

    String health() {
        return client.get(HEALTH).body();
    }

    /** The same when no network leads to it. */
    String healthFromInside() throws IOException, InterruptedException {
        return execInContainer("bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/" + PORT + "; printf 'GET " + HEALTH
                + " HTTP/1.0\r\n\r\n' >&3; cat <&3").getStdout();
    }

    /** After a crash it resumes from there. */
    void takeSnapshot() {
        Answer answer = client.post("/actuator/kay/snapshots", "{}");
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    /** Whether the operating system ended it because it took more memory than it may have. */
    boolean tookTooMuchMemory() {
        return Boolean.TRUE.equals(getCurrentContainerInfo().getState().getOOMKilled());
    }

    void kill() {
        dockerClient.killContainerCmd(getContainerId()).exec();
    }

    /** On a busy computer the first tries may fail. */
    void pause() {
        Awaitility.await()
                .atMost(PATIENCE)
                .ignoreException(InternalServerErrorException.class)
                .untilAsserted(() -> dockerClient.pauseContainerCmd(getContainerId()).exec());
    }

    void unpause() {
        dockerClient.unpauseContainerCmd(getContainerId()).exec();
    }

    void disconnect() {
        dockerClient.disconnectFromNetworkCmd()
                .withNetworkId(network.getId())
                .withContainerId(getContainerId())
                .exec();
    }

    void connect() {
        dockerClient.connectToNetworkCmd()
                .withNetworkId(network.getId())
                .withContainerId(getContainerId())
                .withContainerNetwork(new ContainerNetwork().withAliases(name))
                .exec();
    }

    /** Stops it if it runs, in good order, and starts it with the files it has. */
    void restart() {
        dockerClient.restartContainerCmd(getContainerId()).withTimeout((int) PATIENCE.toSeconds()).exec();
    }

    @Override
    public void close() {
        client.close();
        super.close();
    }
}
