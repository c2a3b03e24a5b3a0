package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;
import io.kay.transaction.Transactions;

/** However an application prepares its connections, a read in kay's transaction finds that, or is refused. */
@Slow
class ConnectionSetUpsTests {

    private static final String TENANT = "select @tenant";

    private final DataSource database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID());
    private final JdbcTemplate sql = new JdbcTemplate(database);
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayTransactionAutoConfiguration.class))
            .withPropertyValues("kay.ask.timeout=2m");

    private static Connection named(Connection connection, Object tenant) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("set @tenant = '" + tenant + "'");
        }
        return connection;
    }

    @SuppressWarnings("serial")
    static class Naming extends JdbcTransactionManager {

        Naming(DataSource source) { super(source); }

        @Override
        protected void prepareTransactionalConnection(Connection connection, TransactionDefinition definition)
                throws SQLException {
            named(connection, "acme");
        }
    }

    @Test
    void aReadThatWouldMissWhatTheManagerSetsIsRefused() {
        runner.withBean(Naming.class, () -> new Naming(database)).run(context -> {
            Transactions kay = context.getBean(Transactions.class);
            var byItself = new TransactionTemplate(context.getBean(Naming.class));
            byItself.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            byItself.setReadOnly(true);

            assertThatThrownBy(() -> kay.run(() -> sql.queryForObject(TENANT, String.class)))
                    .hasMessageContainingAll("Naming.prepareTransactionalConnection", "REQUIRES_NEW, readOnly = true");
            assertThat(kay.<String>get(() -> byItself.execute(_ -> sql.queryForObject(TENANT, String.class))))
                    .isEqualTo("acme");
        });
    }

    private ApplicationContextRunner withJpa(DataSource source, Map<String, Object> properties) {
        var factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(source);
        factory.setPackagesToScan("org.example.none");
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setJpaPropertyMap(properties);
        return runner.withBean("entityManagerFactory", LocalContainerEntityManagerFactoryBean.class, () -> factory)
                .withBean(JpaTransactionManager.class, () -> new JpaTransactionManager());
    }

    /** What JDBC and then JPA, twice, read in one transaction that may begin with a statement. */
    private List<Object> tenants(ApplicationContext context, String first) {
        EntityManager entities =
                SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
        return context.getBean(Transactions.class).get(() -> {
            sql.execute(first);
            return List.of(sql.queryForObject(TENANT, String.class),
                    entities.createNativeQuery(TENANT).getResultList().getFirst(),
                    entities.createNativeQuery(TENANT).getResultList().getFirst());
        });
    }

    @Test
    @SuppressWarnings("serial")
    void jdbcAndJpaGetTheConnectionsOfHibernatesTenant() {
        var provider = new AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String>() {
            @Override
            protected DataSource selectAnyDataSource() { return database; }

            @Override
            protected DataSource selectDataSource(String tenant) { return database; }

            @Override
            public Connection getConnection(String tenant) throws SQLException {
                return named(super.getConnection(tenant), tenant);
            }
        };
        var resolver = new CurrentTenantIdentifierResolver<String>() {
            @Override
            public String resolveCurrentTenantIdentifier() { return "acme"; }

            @Override
            public boolean validateExistingCurrentSessions() { return false; }
        };

        withJpa(database,
                Map.of("hibernate.multi_tenant_connection_provider", provider, "hibernate.tenant_identifier_resolver",
                        resolver, "hibernate.connection.handling_mode",
                        "DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION"))
                .run(context -> {
                    assertThat(tenants(context, "select 1")).containsOnly("acme");
                    assertThat(tenants(context, "set @tenant = 'bolt'")).containsOnly("bolt");
                });
    }

    @Test
    void aFactoryMayHaveADataSourceThatIsAwareOfTransactions() {
        withJpa(new TransactionAwareDataSourceProxy(database), Map.of())
                .run(context -> assertThat(tenants(context, "set @tenant = 'bolt'")).containsOnly("bolt"));
    }
}
