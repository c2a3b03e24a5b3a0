package io.kay.cluster.jgroups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Relay;
import io.kay.fixtures.Slow;

/** Unlike H2, PostgreSQL creates tables within a transaction, and ends a transaction at its first error. */
@Slow
class PostgresDiscoveryIT extends DiscoveryTableTest {

    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final String NOBODY = "65534";

    @TempDir private static Path directory;
    private static Process server;
    private static int port;
    private static String url;

    @BeforeAll
    static void startServer() throws IOException, InterruptedException {
        Optional<Path> found;
        try (Stream<Path> versions = Files.isDirectory(VERSIONS) ? Files.list(VERSIONS) : Stream.empty()) {
            found = versions.map(version -> version.resolve("bin/postgres")).filter(Files::isExecutable).findAny();
        }
        assumeTrue(found.isPresent(), "Needs Debian's package postgresql");
        Path postgres = found.orElseThrow();
        assertThat(start(postgres.resolveSibling("initdb"), "-D data -U kay -A trust --no-locale --no-sync").waitFor())
                .isZero();
        port = FreePorts.two();
        server = start(postgres, "-D data -F -h 127.0.0.1 -c unix_socket_directories= -p " + port);
        url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=kay";
        await().ignoreExceptions().untilAsserted(() -> DriverManager.getConnection(url).close());
    }

    private static Process start(Path program, String arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) { // for whom PostgreSQL does not work
            Files.setOwner(directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(NOBODY));
            command.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
        }
        command.add(program.toString());
        command.addAll(List.of(arguments.split(" ")));
        return new ProcessBuilder(command).directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.destroy();
            server.onExit().join();
        }
    }

    private static DiscoveryTable behind(Relay relay, Duration timeout) {
        return new DiscoveryTable(Databases.at(url.replace(":" + port + "/", ":" + relay.port() + "/"), false), "kay",
                new DiscoveryTable.Row("1", "a", "127.0.0.1:1"), timeout);
    }

    @Test
    void aRefreshGivesUpAConnectionThatIsForgottenAtAnyStep() throws IOException, SQLException {
        List<Relay.Step> answers;
        try (Relay relay = new Relay(port)) {
            DiscoveryTable table = behind(relay, Duration.ofMinutes(1));
            table.refresh(Set.of());
            relay.countAnew();
            table.refresh(Set.of());
            answers = relay.steps().stream().filter(step -> step.answer() && step.connection() == 1).toList();
        }
        assertThat(answers).hasSizeGreaterThan(2);
        for (Relay.Step answer : answers) {
            try (Relay relay = new Relay(port)) {
                relay.failAt(new Relay.Step(0, answer.exchange(), true), Relay.Fault.FORGET, () -> {});

                assertThatThrownBy(() -> behind(relay, Duration.ofSeconds(2)).refresh(Set.of()))
                        .hasMessageContaining("got no answer within 2 s");

                await().until(() -> relay.isClosedByClient(0));
                assertThat(behind(relay, Duration.ofMinutes(1)).refresh(Set.of())).containsExactly("127.0.0.1:1");
            }
        }
    }

    @Override
    String emptyDatabase() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE IF EXISTS jgroups");
        }
        return url;
    }
}
