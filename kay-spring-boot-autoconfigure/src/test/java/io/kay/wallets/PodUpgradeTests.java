package io.kay.wallets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.start.StateLocation;
import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.JdbcStoreSettings;
import io.kay.spring.boot.autoconfigure.DryRunException;
import io.kay.wallets.first.Wallet;

/** Pods on PostgreSQL refuse a renamed field, and keep each domain's state from before it is dropped. */
@Testcontainers(disabledWithoutDocker = true)
@Slow
class PodUpgradeTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");
    private static final int WALLETS = 30;

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    @EnableAutoConfiguration
    static class Bank {

        @Bean
        DataSource database() {
            return new DriverManagerDataSource(DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword());
        }
    }

    private static ConfigurableApplicationContext start(String version, String... more) {
        return new SpringApplicationBuilder(Bank.class).web(WebApplicationType.NONE)
                .properties("kay.packages=io.kay.wallets." + version, "kay.store.type=jdbc", "kay.commits.enabled=true",
                        "kay.cluster.enabled=true", "kay.cluster.domains=2",
                        "kay.cluster.machine=bank-" + UUID.randomUUID(), "kay.cluster.port=" + FreePorts.two(),
                        "kay.cluster.detection=2m", "kay.ask.timeout=2m", "kay.inbox.max-wait=2m",
                        "kay.store.jdbc.timeout=2m")
                .properties(more)
                .run();
    }

    private static void assertBalances(ConfigurableApplicationContext pod) {
        ActorSystem system = pod.getBean(ActorSystem.class);
        assertThat(system.collect(system.all(Wallet.class), new Wallet.Read(), Collectors.<Long>toList()).join())
                .hasSize(WALLETS)
                .containsOnly(500L);
    }

    @Test
    void theManualsWayBackBringsTheValuesOfAllDomains(@TempDir Path export) throws IOException {
        try (var old = start("first")) {
            IntStream.range(0, WALLETS)
                    .forEach(number -> old.getBean(ActorSystem.class).findOrSpawn(new Wallet.Open(number)).join());

            assertThatThrownBy(() -> start("second")).hasStackTraceContaining("discard-fields=Wallet.balance");
            assertThatThrownBy(() -> start("second", "kay.snapshot.dry-run=true"))
                    .hasStackTraceContaining("discard-fields=Wallet.balance");
            assertThatThrownBy(
                    () -> start("second", "kay.snapshot.dry-run=true", "kay.snapshot.discard-fields=Wallet.balance"))
                    .rootCause()
                    .isInstanceOf(DryRunException.class)
                    .hasMessageContainingAll("Domain 0: Wallet: ", "Domain 1: Wallet: ", "While both versions run, ")
                    .message()
                    .containsOnlyOnce("undone only without the values that this version drops");
            assertBalances(old);
        }
        start("second", "kay.snapshot.discard-fields=Wallet.balance").close();

        try (JdbcStore store = JdbcStore.open(new Bank().database(), JdbcStoreSettings.of("kay"))) {
            store.exportTo(export);
        }
        assertThat(StateLocation.domainFolders(export)).hasSize(2);
        for (Path domain : StateLocation.domainFolders(export)) {
            for (Path entry : Disk.REAL.list(domain).stream().filter(StateLocation::isState).toList()) {
                Disk.REAL.deleteTree(entry);
            }
            for (Path entry : Disk.REAL.list(Disk.REAL.list(domain.resolve("before-upgrade")).getFirst())) {
                Files.move(entry, domain.resolve(entry.getFileName()));
            }
        }

        try (var back = start("first", "kay.store.import-from=" + export, "kay.store.jdbc.schema=back")) {
            assertBalances(back);
            ActorSystem system = back.getBean(ActorSystem.class);
            IntStream.range(0, WALLETS).forEach(number -> system.findOrSpawn(new Wallet.Open(number)).join());
            assertBalances(back);
        }
    }
}
