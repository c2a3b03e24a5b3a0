package org.example.managers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;

import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.batch.infrastructure.support.transaction.ResourcelessTransactionManager;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ImportResource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;
import io.kay.transaction.Transactions;

@Slow
@Promise(page = "docs/transactions.md#beside-a-database-or-a-broker",
        value = "Whichever managers exist, a method's calls to actors are one transaction, or it fails")
class EachManagerTests {

    /** Has no manager, as the context of a {@code @KayTest}. */
    static final ApplicationContextRunner BARE = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayTransactionAutoConfiguration.class))
            .withPropertyValues("kay.packages=org.example.managers", "kay.ask.timeout=2m",
                    "spring.aop.proxy-target-class=true");
    static final ApplicationContextRunner BOOT = BARE.withConfiguration(AutoConfigurations
            .of(DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class));
    static final ApplicationContextRunner DATABASE =
            BOOT.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class));

    private static final String WAY_OUT = "write @Transactional(\"kay\")";
    private static final List<String> BOTH = List.of("ann", "bob");

    enum Manager {
        NONE, JDBC, JPA, KAFKA, JMS, R2DBC, BATCH, KAY_ON_POSTGRESQL,
        /** Kafka's is the primary one of two. */
        PRIMARY,
        /** A configurer chooses JMS's, which is no bean. */
        CONFIGURED,
        /** Kafka's, while Spring's interceptor is absent. */
        WITHOUT_INTERCEPTOR
    }

    @ImportResource("classpath:org/example/teller/jpa.xml")
    static class Jpa {}

    @ImportAutoConfiguration({KayAutoConfiguration.class, KayStoreAutoConfiguration.class,
            KayTransactionAutoConfiguration.class, DataSourceAutoConfiguration.class,
            DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class})
    static class OnPostgresql {}

    private static ApplicationContextRunner with(Manager manager) {
        return switch (manager) {
            case NONE -> BARE;
            case JDBC, KAY_ON_POSTGRESQL -> DATABASE;
            case JPA -> DATABASE.withUserConfiguration(Jpa.class);
            case KAFKA -> BOOT.withBean(KafkaTransactionManager.class, Brokers::kafka);
            case JMS -> BOOT.withBean(JmsTransactionManager.class, Brokers::jms);
            case R2DBC -> BOOT.withBean(R2dbcTransactionManager.class,
                    () -> new R2dbcTransactionManager(Brokers.idle(ConnectionFactory.class)));
            case BATCH -> BOOT.withBean(ResourcelessTransactionManager.class);
            case PRIMARY -> withJdbcBean().withBean(KafkaTransactionManager.class, Brokers::kafka,
                    bean -> bean.setPrimary(true));
            case CONFIGURED -> withJdbcBean().withBean(TransactionManagementConfigurer.class, () -> Brokers::jms);
            case WITHOUT_INTERCEPTOR -> BARE.withBean(KafkaTransactionManager.class, Brokers::kafka);
        };
    }

    private static ApplicationContextRunner withJdbcBean() {
        DataSource source = new DriverManagerDataSource("jdbc:h2:mem:");
        return BOOT.withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(source));
    }

    @ParameterizedTest
    @EnumSource
    void aRefusedTransferChangesNothingAndASumIsExactOrTheMethodFailsWithTheWayOut(Manager manager) {
        if (manager != Manager.KAY_ON_POSTGRESQL) {
            with(manager).withBean(Payments.class).run(context -> check(manager, context));
            return;
        }
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "PostgreSQL needs Docker");
        try (var database = new PostgreSQLContainer("postgres:17")) {
            database.setPortBindings(List.of("127.0.0.1::5432"));
            database.start();
            try (var context = new SpringApplicationBuilder(OnPostgresql.class, Payments.class)
                    .web(WebApplicationType.NONE)
                    .properties("kay.storage=jdbc", "spring.application.name=shop", "kay.packages=org.example.managers",
                            "kay.ask.timeout=2m", "kay.store.jdbc.timeout=1m",
                            "spring.datasource.url=" + database.getJdbcUrl(),
                            "spring.datasource.username=" + database.getUsername(),
                            "spring.datasource.password=" + database.getPassword())
                    .run()) {
                check(manager, context);
            }
        }
    }

    private static void check(Manager manager, ApplicationContext context) {
        Payments payments = context.getBean(Payments.class);
        Actors<Purse> purses = context.getBean(ActorSystem.class).actors(Purse.class);
        Purse ann = purses.of("ann");
        Purse bob = purses.of("bob");

        context.getBean(Transactions.class).run(() -> payments.pay("ann", "bob", payments.fee(400)));
        payments.payAndTell("ann", "bob", 6);
        assertThatThrownBy(() -> payments.pay("ann", "bob", 500)).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> payments.payAndTell("ann", "bob", 500)).isInstanceOf(RefusedException.class);
        var hidden = assertThatThrownBy(() -> payments.any(() -> {
            bob.book(500);
            ann.book(-500);
            return true;
        }));
        assertThat(List.of(ann.cents(), bob.cents())).containsExactly(90L, 110L);

        assertThat(besideTransfers(payments, () -> payments.total(BOTH))).containsOnly(200L);
        assertThat(besideTransfers(payments, () -> payments.totalWithoutReadOnly(BOTH))).containsOnly(200L);

        Supplier<Long> hiddenSum = () -> payments.any(() -> ann.cents() + bob.cents());
        switch (manager) {
            case NONE, BATCH -> {
                hidden.isInstanceOf(RefusedException.class);
                assertThat(besideTransfers(payments, hiddenSum)).containsOnly(200L);
            }
            // Spring itself refuses a method that is not reactive.
            case R2DBC -> hidden.hasMessageContaining("non-reactive return type");
            default -> {
                hidden.hasMessageContainingAll("Payments.any", WAY_OUT);
                assertThatThrownBy(hiddenSum::get).hasMessageContainingAll("Payments.any", "second time", WAY_OUT);
                assertThat(besideTransfers(payments, () -> payments.totalAround("ann", () -> {}, "bob")))
                        .containsOnly(200L);
            }
        }
    }

    /** Takes sums until both they and the transfers have run often. */
    private static List<Long> besideTransfers(Payments payments, Supplier<Long> sum) {
        AtomicBoolean enough = new AtomicBoolean();
        CompletableFuture<Void> transfers = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 10 || !enough.get(); i++) {
                payments.pay("ann", "bob", 30);
                payments.pay("bob", "ann", 30);
            }
        }, Thread::startVirtualThread);
        List<Long> sums = new ArrayList<>();
        try {
            while (!transfers.isDone()) {
                sums.add(sum.get());
                enough.set(sums.size() >= 20);
            }
        } finally {
            enough.set(true);
            transfers.join();
        }
        return sums;
    }
}
