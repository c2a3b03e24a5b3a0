package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

import org.testcontainers.postgresql.PostgreSQLContainer;

/** PostgreSQL in a container. */
final class Database implements AutoCloseable {

    private final PostgreSQLContainer container = new PostgreSQLContainer("postgres:17");
    private List<Integer> ports = List.of(5432);

    void start() {
        container.setPortBindings(List.of("127.0.0.1::5432"));
        container.start();
    }

    /** A primary and its synchronous standby. Both are copies of the container's server, which cannot be restarted. */
    void startWithStandby() throws IOException, InterruptedException {
        ports = List.of(5433, 5434);
        container.addExposedPorts(5433, 5434);
        container.setPortBindings(List.of("127.0.0.1::5432", "127.0.0.1::5433", "127.0.0.1::5434"));
        container.start();
        shell("$as pg_basebackup -D /tmp/primary --checkpoint=fast --no-sync");
        startPrimary();
        shell("""
                $as pg_basebackup -p 5433 -D /tmp/standby --checkpoint=fast --no-sync --write-recovery-conf
                $as pg_ctl start -D /tmp/standby -l /tmp/standby.log -o "-p 5434 -k /tmp -h 0.0.0.0"
                """);
    }

    String url() {
        return ports.stream()
                .map(port -> "127.0.0.1:" + container.getMappedPort(port))
                .collect(Collectors.joining(",", "jdbc:postgresql://", "/test?targetServerType=primary"));
    }

    void startPrimary() throws IOException, InterruptedException {
        shell("""
                $as pg_ctl start -D /tmp/primary -l /tmp/primary.log \
                -o "-p 5433 -k /tmp -h 0.0.0.0 -c synchronous_standby_names=walreceiver -c wal_keep_size=1GB"
                """);
    }

    void crashPrimary() throws IOException, InterruptedException {
        shell("$as pg_ctl stop -m immediate -D /tmp/primary");
    }

    void promoteStandby() throws IOException, InterruptedException {
        shell("$as pg_ctl promote -D /tmp/standby");
    }

    void execute(String sql) throws IOException, InterruptedException {
        shell("psql -p 5433 -c '" + sql + "'");
    }

    private void shell(String script) throws IOException, InterruptedException {
        var result = container.execInContainer("bash", "-ec", """
                export PATH=$(echo /usr/lib/postgresql/*/bin):$PATH PGHOST=127.0.0.1 PGUSER=test PGPASSWORD=test
                if [ "$(id -u)" = 0 ]; then as="gosu postgres"; fi
                """ + script);
        assertThat(result.getExitCode()).as(result.getStderr()).isZero();
    }

    @Override
    public void close() {
        container.stop();
    }
}
