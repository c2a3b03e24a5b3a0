package io.kay.cluster.jgroups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

/** Unlike H2, PostgreSQL creates tables within a transaction, and ends a transaction at its first error. */
@FromTier(Tier.SOAK)
class PostgresDiscoveryIT extends DiscoveryTableTest {

    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final String NOBODY = "65534";

    @TempDir private static Path directory;
    private static Process server;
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
        int port = FreePorts.two();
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

    @Override
    String emptyDatabase() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE IF EXISTS jgroups");
        }
        return url;
    }
}
