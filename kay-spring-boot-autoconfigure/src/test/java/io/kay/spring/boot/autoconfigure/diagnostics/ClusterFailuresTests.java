package io.kay.spring.boot.autoconfigure.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.kay.ActorSystem;
import io.kay.city.City;
import io.kay.city.Enter;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayClusterAutoConfiguration;

/** Why an application does not become a machine of its cluster, each by its real cause. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Slow
class ClusterFailuresTests {

    @TempDir private Path directory;
    private int port;
    private ApplicationContextRunner runner;

    @BeforeEach
    void prepare() throws IOException {
        port = FreePorts.two();
        runner = machine("city-0", port);
    }

    private ApplicationContextRunner machine(String name, int at) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KayClusterAutoConfiguration.class, KayAutoConfiguration.class,
                        SslAutoConfiguration.class))
                .withUserConfiguration(City.class)
                .withPropertyValues("kay.cluster.enabled=true", "kay.cluster.machine=" + name, "kay.workers=1",
                        "kay.cluster.port=" + at, "kay.cluster.directory=" + directory.resolve("agreed-" + at));
    }

    private static FailureAnalysis fails(ApplicationContextRunner machine, String description, String action) {
        Throwable failure = failure(machine);
        FailureAnalysis analysis = new ClusterStartFailureAnalyzer().analyze(failure);
        assertThat(analysis).as(String.valueOf(failure)).isNotNull();
        assertThat(analysis.getDescription()).contains(description);
        assertThat(analysis.getAction()).contains(action);
        return analysis;
    }

    /** Also checks that the start leaves no thread that would keep its process. Threads inherit their group. */
    private static Throwable failure(ApplicationContextRunner machine) {
        ThreadGroup group = new ThreadGroup("failed-start");
        AtomicReference<Throwable> failure = new AtomicReference<>();
        CompletableFuture.runAsync(() -> machine.run(context -> failure.set(context.getStartupFailure())),
                Thread.ofPlatform().group(group).daemon(false)::start).join();
        assertThat(failure.get()).isNotNull();
        await().atMost(Duration.ofMinutes(1))
                .dontCatchUncaughtExceptions()
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .filteredOn(thread -> !thread.isDaemon() && group.parentOf(thread.getThreadGroup()))
                        .isEmpty());
        return failure.get();
    }

    @Test
    void aBeanFailsAfterTheMachineHasJoined() {
        assertThat(failure(runner.withBean(SmartInitializingSingleton.class, () -> () -> {
            throw new IllegalStateException("broken");
        }))).hasMessage("broken");
    }

    @Test
    void theVolumeIsMissingUntilItsLossIsAccepted() {
        runner.withPropertyValues("kay.snapshot.directory=" + directory.resolve("volume"))
                .run(context -> context.getBean(ActorSystem.class).spawn(Enter.at(1)));
        ApplicationContextRunner bare =
                runner.withPropertyValues("kay.snapshot.directory=" + directory.resolve("bare"));

        String refusal = fails(bare, directory.resolve("bare").toString(), "Mount the volume").getDescription();

        Matcher property = Pattern.compile("kay.cluster.accept-loss=[\\w-]+").matcher(refusal);
        assertThat(property.find()).as(refusal).isTrue();
        bare.withPropertyValues(property.group())
                .run(context -> assertThat(context.getBean(ActorSystem.class).domain()).isOne());
    }

    @Test
    void theLibraryIsMissing() {
        fails(runner.withClassLoader(new FilteredClassLoader("io.kay.cluster")), "kay-cluster is not on the class path",
                "io.kay:kay-cluster");
    }

    @Test
    @Promise(page = "SECURITY.md#links-between-machines", value = "Without TLS, only a loopback address is allowed")
    void othersCouldConnectWithoutACertificate() {
        fails(runner.withPropertyValues("kay.cluster.host=0.0.0.0"), "Other hosts could connect to 0.0.0.0",
                "Set kay.cluster.ssl-bundle");
    }

    @Test
    void thereIsNoSuchBundle() {
        fails(runner.withPropertyValues("kay.cluster.ssl-bundle=machines"), "The SSL bundle machines is unusable",
                "Set kay.cluster.ssl-bundle");
    }

    @Test
    void aPortIsInUse() throws IOException {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            fails(runner, "127.0.0.1:" + port, "kay.cluster.port to a free port");
        }
        try (ServerSocket _ = new ServerSocket(port + 1, 1, InetAddress.getLoopbackAddress())) {
            fails(runner, "127.0.0.1:" + (port + 1), "kay.cluster.port to a free port");
        }
    }

    @Test
    void theNameIsTaken() {
        runner.run(first -> {
            assertThat(first).hasNotFailed();
            fails(machine("city-0", FreePorts.two()).withPropertyValues("kay.cluster.voters=city-0",
                    "kay.cluster.discovery.seeds=127.0.0.1:" + (port + 1), "kay.cluster.join-timeout=2s"),
                    "The cluster has a machine named city-0 already", "kay.cluster.machine to a name that no other");
        });
    }

    @Test
    void thereIsNoMajority() {
        fails(runner.withPropertyValues("kay.cluster.voters=city-0,city-1,city-2", "kay.cluster.join-timeout=2s",
                "kay.cluster.discovery.seeds=127.0.0.1:" + (port + 1)), "Missing voters: city-1, city-2",
                "Start a majority of kay.cluster.voters");
    }

    @Test
    void theDirectoryIsUnusable() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "");

        fails(runner.withPropertyValues("kay.cluster.directory=" + file), file.toString(),
                "kay.cluster.directory must be a directory");
    }

    @Test
    void snapshotsOfTheClusterNeedADirectory() {
        fails(runner.withPropertyValues("kay.cluster.snapshot-interval=1m"), "keeps no state",
                "Set kay.snapshot.directory");
    }

    @Test
    void aRollbackWouldBreakThePromiseOfCommits() {
        fails(runner.withPropertyValues("kay.cluster.snapshot-interval=1m", "kay.cluster.recovery=cluster",
                "kay.snapshot.directory=" + directory.resolve("state"), "kay.commits.enabled=true"),
                "would undo acknowledged commits", "Set kay.cluster.recovery to domain");
    }
}
