package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.EntityManager;
import org.example.teller.Bank.Sql;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.context.request.WebRequestInterceptor;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Tenants share a pool of four connections, each of which has last served a stranger. */
@Slow
@Testcontainers(disabledWithoutDocker = true)
@ParameterizedClass(name = "{0}, auto-commit: {1}")
@CsvSource({"JDBC, true", "JDBC, false", "JPA, true", "JPA, false"})
@Promise(page = "docs/reference/transactions.md#settings-of-a-connection",
        value = "The reads of kay's transaction share the settings of their connection")
class RowSecurityTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    private static final int POOL = 4;
    private static final List<String> TENANTS = List.of("acme", "bolt", "cord", "dune", "echo");
    private static final String ROWS = "select tenant from price";
    /** What the application's {@code DataSource} executes on each connection that it hands out. */
    private static final ThreadLocal<String> ON_CHECKOUT = new ThreadLocal<>();

    private static HikariDataSource pool;
    private static ConfigurableApplicationContext context;

    @Parameter(0) private Sql kind;
    @Parameter(1) private boolean autoCommit;
    private final Teller teller = context.getBean(Teller.class);
    private final JdbcTemplate sql = new JdbcTemplate(context.getBean(DataSource.class));

    @BeforeAll
    static void createTables() {
        new JdbcTemplate(new DriverManagerDataSource(DATABASE.getJdbcUrl(), DATABASE.getUsername(),
                DATABASE.getPassword())).execute("""
                        create table price as select unnest('{acme,bolt,cord,dune,echo,stranger}'::text[]) as tenant;
                        alter table price enable row level security;
                        create policy own on price using (tenant = current_setting('app.tenant', true));
                        create schema branch;
                        create table branch.price as select 'branch' as tenant;
                        create sequence branch.ticket;
                        create table audit (tenant text);
                        create function name_tenant(t text) returns text stable
                            return set_config('app.tenant', t, true);
                        create function enter(t text) returns void language plpgsql
                            as $$ begin perform name_tenant(t); end $$;
                        create function announce() returns void language plpgsql as $$ begin notify paid; end $$;
                        create function guard() returns void language sql as 'select pg_advisory_xact_lock(7)';
                        create function pay() returns void language sql as 'select announce()';
                        create function note() returns void language sql as 'insert into audit values (null)';
                        create function twice(lock int) returns int language plpgsql
                            as $$ begin lock := lock * 2; return lock; end $$;
                        create role shop login password 'shop';
                        grant all on schema public, branch to shop;
                        grant all on price, branch.price, branch.ticket, audit to shop""");
    }

    @BeforeParameterizedClassInvocation
    static void start(Sql kind, boolean autoCommit) {
        pool = new HikariDataSource();
        pool.setJdbcUrl(DATABASE.getJdbcUrl());
        pool.setUsername("shop");
        pool.setPassword("shop");
        pool.setMaximumPoolSize(POOL);
        pool.setAutoCommit(autoCommit);
        DataSource wrapper = new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                return execute(super.getConnection(), ON_CHECKOUT.get());
            }
        };
        context = new SpringApplicationBuilder(Bank.Application.class,
                kind == Sql.JPA ? Bank.Jpa.class : Bank.Database.class).web(WebApplicationType.NONE)
                .initializers((GenericApplicationContext beans) -> beans.registerBean("dataSource", DataSource.class,
                        () -> wrapper))
                .run("--kay.failures.policy=undo", "--kay.ask.timeout=2m");
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    static void stop() {
        context.close();
        pool.close();
    }

    @BeforeEach
    void serveAStranger() throws SQLException {
        List<Connection> all = new ArrayList<>();
        while (all.size() < POOL) {
            all.add(execute(pool.getConnection(), "set app.tenant = 'stranger'"));
        }
        for (Connection connection : all) {
            connection.setAutoCommit(true); // commits
            connection.close();
        }
    }

    @AfterEach
    void allIsReleased() {
        ON_CHECKOUT.remove();
        assertThat(held()).isZero();
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    private static Connection execute(Connection connection, String command) throws SQLException {
        if (command != null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(command);
            }
        }
        return connection;
    }

    private static int held() { return pool.getHikariPoolMXBean().getActiveConnections(); }

    private static Account account() {
        return context.getBean(ActorSystem.class).actors(Account.class).of(UUID.randomUUID());
    }

    private static EntityManager entities() { return context.getBean("entityManager", EntityManager.class); }

    private void name(String tenant, boolean local) {
        sql.queryForList("select set_config('app.tenant', ?, " + local + ")", tenant);
    }

    /** What JDBC reads, and JPA if there is one. */
    private List<Object> rows() {
        List<Object> rows = new ArrayList<>(sql.queryForList(ROWS, String.class));
        if (kind == Sql.JPA) {
            List<?> ofJpa = entities().createNativeQuery(ROWS).getResultList();
            rows.addAll(ofJpa);
        }
        return rows;
    }

    private void assertSees(String tenant) {
        assertThat(rows()).containsOnly(tenant).hasSize(kind == Sql.JPA ? 2 : 1);
    }

    private void inView(boolean open, Runnable work) {
        if (!open || kind != Sql.JPA) {
            work.run();
            return;
        }
        WebRequestInterceptor view = context.getBean(WebRequestInterceptor.class);
        var request = new ServletWebRequest(new MockHttpServletRequest());
        try {
            view.preHandle(request);
            try {
                work.run();
            } finally {
                view.afterCompletion(request, null);
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Each run waits for one actor between its reads, and needs another connection for a transaction of its own. */
    private void assertThatSixteenThreadsSeeTheirOwnRows(BiConsumer<String, Integer> naming) {
        Account shared = account();
        try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
            IntStream.range(0, 64).mapToObj(i -> CompletableFuture.runAsync(() -> inView(i % 3 == 0, () -> {
                String tenant = TENANTS.get(i % TENANTS.size());
                teller.run(() -> {
                    naming.accept(tenant, i);
                    assertSees(tenant);
                    teller.byItself(() -> sql.update("insert into audit values (?)", tenant));
                    shared.book(1);
                    teller.unqualified(() -> assertSees(tenant));
                });
            }), threads)).toList().forEach(CompletableFuture::join);
        }
        assertThat(shared.balance()).isEqualTo(64);
    }

    @Test
    void eachThreadReadsTheRowsOfTheTenantThatAnEarlierStatementHasNamed() {
        List<Consumer<String>> ways = new ArrayList<>(List.of(tenant -> name(tenant, false),
                tenant -> name(tenant, true), tenant -> sql.execute("SET LOCAL app.tenant TO '" + tenant + "'"),
                tenant -> sql.update("set app.tenant = '" + tenant + "'"),
                tenant -> sql.queryForList("select enter(?)", tenant)));
        if (kind == Sql.JPA) {
            ways.add(tenant -> entities().createNativeQuery("select set_config('app.tenant', ?1, true)")
                    .setParameter(1, tenant)
                    .getSingleResult());
            ways.add(tenant -> entities().unwrap(Session.class)
                    .doWork(connection -> execute(connection, "set local app.tenant = '" + tenant + "'")));
        }

        assertThatSixteenThreadsSeeTheirOwnRows((tenant, i) -> ways.get(i / 2 % ways.size()).accept(tenant));
    }

    @Test
    void eachThreadReadsTheRowsOfTheTenantThatTheDataSourceNames() {
        assertThatSixteenThreadsSeeTheirOwnRows((tenant, i) -> ON_CHECKOUT
                .set("set " + (!autoCommit && i % 2 == 0 ? "local " : "") + "app.tenant = '" + tenant + "'"));
    }

    @Test
    void aLaterSettingWinsAndNoConnectionIsHeldForEither() {
        ON_CHECKOUT.set("set app.tenant = 'acme'");

        teller.run(() -> {
            assertSees("acme");
            for (int i = 0; i < 20; i++) {
                name(TENANTS.get(i % 2), true);
                assertSees(TENANTS.get(i % 2));
            }
            sql.execute((ConnectionCallback<?>) connection -> {
                connection.setSchema("branch");
                return null;
            });
            assertSees("branch");
            assertThat(sql.queryForObject("select nextval('ticket')", Long.class)).isPositive();
            assertThat(held()).isZero();
        });

        teller.run(() -> assertSees("acme"));
    }

    @Test
    void aComputedSettingKeepsItsValue() {
        teller.run(() -> {
            String drawn = sql.queryForObject("select set_config('app.id', random()::text, true)", String.class);

            assertThat(sql.queryForObject("select current_setting('app.id')", String.class)).isEqualTo(drawn);
        });
    }

    @Test
    void theCallbacksOfTheCommitAndTheViewHaveTheTenantOfTheSession() {
        List<Object> seen = new ArrayList<>();

        inView(true, () -> {
            teller.run(() -> {
                name("acme", false);
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) { seen.addAll(rows()); }

                    @Override
                    public void afterCompletion(int status) {
                        seen.addAll(rows());
                        teller.byItself(() -> name("stranger", false));
                    }
                });
            });
            if (kind == Sql.JPA) {
                try {
                    serveAStranger();
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
                teller.unqualified(() -> assertSees("acme"));
            }
        });

        assertThat(seen).containsOnly("acme").hasSize(kind == Sql.JPA ? 4 : 2);
    }

    @Test
    void theSessionOfTheViewKeepsTheTenantThatItHadBefore() {
        assumeTrue(kind == Sql.JPA);

        inView(true, () -> {
            entities().createNativeQuery("select set_config('app.tenant', 'acme', false)").getSingleResult();
            teller.run(() -> {
                assertSees("acme");
                teller.byItself(() -> name("stranger", false));
                assertSees("acme");
                name("bolt", true);
                assertSees("bolt");
            });
            teller.unqualified(() -> assertThat(sql.update("insert into audit " + ROWS)).isOne());
            teller.unqualified(() -> assertSees("acme"));
        });
    }

    @Test
    void anEffectThatWouldBeTakenBackIsRefusedUnlessTheDatabaseHasATransaction() {
        Account ann = account();
        List<Consumer<String>> ways = new ArrayList<>(List.of(sql::queryForList));
        if (kind == Sql.JPA) {
            ways.add(query -> entities().createNativeQuery(query).getResultList());
        }

        Map.of("select pg_notify('paid', 'ann')", "calls pg_notify", "select pg_try_advisory_xact_lock(7)",
                "calls pg_try_advisory_xact_lock", "select pay()", "runs NOTIFY in the function announce",
                "select public.guard()", "calls pg_advisory_xact_lock in the function guard",
                "select * from audit for update", "locks rows", "select note()", "A SQL query writes")
                .forEach((query, text) -> ways.forEach(way -> {
                    for (boolean open : List.of(false, true)) {
                        inView(open, () -> assertThatThrownBy(() -> teller.run(() -> {
                            ann.book(1);
                            way.accept(query);
                        })).isInstanceOf(IllegalTransactionStateException.class)
                                .hasMessageContainingAll(text, "Teller.run", "REQUIRES_NEW"));
                    }
                    teller.run(() -> teller.byItself(() -> way.accept(query)));
                    teller.unqualified(() -> teller.run(() -> way.accept(query)));
                }));

        assertThat(ann.balance()).isZero();
        assertThat(teller.intercepted(() -> sql.queryForObject("select twice(4)", Integer.class))).isEqualTo(8);
    }
}
