package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.postgresql.ds.PGSimpleDataSource;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.fixtures.Jvm;

/** A server with TLS, for the tests of a failing network. The sessions that they abandon there disturb no other test. */
final class TlsPostgres {

    private static final int PORT = 5432;
    private static final String PASSWORD = "password";
    private static final PostgreSQLContainer SERVER = new PostgreSQLContainer("postgres:17");

    static {
        SERVER.setPortBindings(List.of("127.0.0.1::" + PORT));
        // A login beyond the limit would be repeated, and shift the numbers by which tests name the connections of a store.
        SERVER.setCommand("postgres", "-c", "fsync=off", "-c", "max_connections=300");
        SERVER.start();
        try {
            switchTlsOn();
        } catch (IOException | GeneralSecurityException | SQLException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private TlsPostgres() {}

    static int port() {
        return SERVER.getMappedPort(PORT);
    }

    /** With several ports, its URL has several hosts. */
    static PGSimpleDataSource source(int... ports) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(IntStream.of(ports)
                .mapToObj(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(",", "jdbc:postgresql://", "/test?sslmode=require&gssEncMode=disable")));
        source.setUser(SERVER.getUsername());
        source.setPassword(SERVER.getPassword());
        return source;
    }

    private static void switchTlsOn() throws IOException, GeneralSecurityException, SQLException, InterruptedException {
        KeyStore keys = newKeys();
        var written = SERVER.execInContainer("bash", "-ec", """
                umask 077
                echo "$0" > /tmp/server.pem
                if [ "$(id -u)" = 0 ]; then chown postgres /tmp/server.pem; fi
                """, pem("CERTIFICATE", keys.getCertificate("server").getEncoded())
                + pem("PRIVATE KEY", keys.getKey("server", PASSWORD.toCharArray()).getEncoded()));
        assertThat(written.getExitCode()).as(written.getStderr()).isZero();
        try (Connection connection = SERVER.createConnection(""); Statement admin = connection.createStatement()) {
            admin.execute("set scram_iterations = 1"); // the tests log in thousands of times
            admin.execute("alter role current_user password '" + SERVER.getPassword() + "'");
            admin.execute("alter system set ssl_cert_file = '/tmp/server.pem'");
            admin.execute("alter system set ssl_key_file = '/tmp/server.pem'");
            admin.execute("alter system set ssl = on");
            admin.execute("select pg_reload_conf()");
        }
        PGSimpleDataSource source = source(port()); // another thread would wait for this class to be initialized
        await().pollInSameThread().ignoreExceptions().untilAsserted(() -> source.getConnection().close());
    }

    private static KeyStore newKeys() throws IOException, GeneralSecurityException, InterruptedException {
        Path directory = Files.createTempDirectory("keys");
        Path file = directory.resolve("server.p12");
        try {
            ProcessBuilder keytool = Jvm.tool("keytool", "-keystore", file.toString(), "-genkeypair", "-alias",
                    "server",
                    "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=localhost", "-storepass", PASSWORD);
            assertThat(keytool.start().waitFor()).isZero();
            return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        } finally {
            Files.deleteIfExists(file);
            Files.delete(directory);
        }
    }

    private static String pem(String kind, byte[] content) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(kind,
                Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content));
    }
}
