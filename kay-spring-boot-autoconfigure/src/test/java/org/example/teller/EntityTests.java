package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.TransactionRequiredException;
import org.example.teller.Bank.Way;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.context.request.WebRequestInterceptor;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** JPA's changes within kay's transaction are written by a transaction of their own, or refused. */
@Slow
@ParameterizedClass(name = "{0}, open in view: {1}")
@CsvSource({"ANNOTATION, false", "ANNOTATION, true", "LAMBDA, false", "LAMBDA, true"})
@Promise(page = "docs/transactions.md", value = "A transaction of kay writes no SQL that a rollback would leave")
class EntityTests {

    private static final String CHANGED = "The JPA entity org.example.teller.Invoice was changed in ";

    @Parameter(0) private Way way;
    @Parameter(1) private boolean openInView;
    private final Bank bank = Bank.with(Bank.Sql.JPA);
    private final EntityManager entities = bank.context().getBean("entityManager", EntityManager.class);
    private final TransactionTemplate plain = bank.context().getBean(TransactionTemplate.class);
    private final TransactionTemplate jpa = new TransactionTemplate(plain.getTransactionManager(),
            new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
    private final HikariDataSource pool = bank.context().getBean(HikariDataSource.class);
    private final JdbcTemplate sql = new JdbcTemplate(pool);
    private final WebRequestInterceptor view = bank.context().getBean(WebRequestInterceptor.class);
    private final WebRequest request = new ServletWebRequest(new MockHttpServletRequest());
    private final Account ann = bank.accounts().of(UUID.randomUUID());
    private final UUID id = jpa.execute(_ -> entities.merge(new Invoice())).id;

    @BeforeEach
    void beginRequest() throws Exception {
        if (openInView) {
            view.preHandle(request);
        }
    }

    @AfterEach
    void allIsReleased() throws Exception {
        if (openInView) {
            view.afterCompletion(request, null);
        }
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
    }

    private Invoice find() { return entities.find(Invoice.class, id); }

    private Invoice query() {
        return entities.createQuery("from Invoice where id = ?1", Invoice.class).setParameter(1, id).getSingleResult();
    }

    private long stored() { return sql.queryForObject("select cents from Invoice where id = ?", Long.class, id); }

    @Test
    void aWriteWithoutATransactionOfJpaIsRefused() {
        for (Runnable write : List.<Runnable>of(() -> entities.persist(new Invoice()),
                () -> entities.merge(new Invoice()), () -> entities.remove(find()),
                () -> plain.execute(_ -> entities.merge(new Invoice())))) {
            assertThatThrownBy(() -> bank.run(way, () -> {
                ann.book(1);
                write.run();
            })).isInstanceOf(TransactionRequiredException.class).hasMessageContainingAll(way.origin, "REQUIRES_NEW");
        }

        assertThat(ann.balance()).isZero();
    }

    @Test
    void aQueryWhoseFunctionWritesIsRolledBackWithTheTransaction() {
        sql.execute("create alias if not exists raise for '" + Functions.class.getName() + ".raise'");

        for (Runnable write : List.<Runnable>of(() -> sql.queryForObject("select raise(?)", Integer.class, id),
                () -> sql.queryForList("select raise('" + id + "')"),
                () -> entities.createNativeQuery("select raise(?1)").setParameter(1, id).getSingleResult())) {
            assertThatThrownBy(() -> bank.run(way, () -> {
                ann.book(1);
                write.run();
            })).hasMessageContainingAll("A SQL query writes", way.origin, "REQUIRES_NEW");
        }
        assertThat(List.of(ann.balance(), stored())).containsOnly(0L);

        bank.run(way, () -> jpa.execute(_ -> sql.queryForObject("select raise(?)", Integer.class, id)));
        assertThat(stored()).isEqualTo(1);
    }

    @Test
    void aChangeThatNobodyWritesRollsTheTransactionBack() {
        for (Runnable change : List.<Runnable>of(() -> find().cents++, () -> query().lines.add("plum"),
                () -> find().parts.add(new Invoice()), () -> find().correction = new Invoice(),
                () -> plain.execute(_ -> find().cents++), () -> assertThat(++find().cents).isEqualTo(find().cents))) {
            assertThatThrownBy(() -> bank.run(way, () -> {
                ann.book(1);
                change.run();
            })).hasMessageContainingAll(CHANGED + way.origin, "detach", "REQUIRES_NEW");
        }

        plain.executeWithoutResult(_ -> entities.flush());
        assertThat(List.of(stored(), ann.balance())).containsOnly(0L);
    }

    @Test
    void aDetachedEntityMayBeChanged() {
        bank.run(way, () -> {
            Invoice invoice = find();
            entities.detach(invoice);
            invoice.cents++;
            jpa.execute(_ -> find()).cents++;
            ann.book(1);
        });

        assertThat(List.of(stored(), ann.balance())).containsExactly(0L, 1L);
    }

    @Test
    void aReadHoldsNoConnectionThatAnInnerTransactionWouldWaitBeside() {
        IntSupplier connections = pool.getHikariPoolMXBean()::getActiveConnections;

        bank.run(way, () -> {
            assertThat(query().lines).containsExactly("pear");
            assertThat(connections.getAsInt()).isZero();
            jpa.executeWithoutResult(_ -> {
                find().cents++;
                assertThat(connections.getAsInt()).isOne();
            });
        });

        assertThat(connections.getAsInt()).isZero();
    }

    @Test
    void theConnectionThatTheViewHadBeforeIsReturnedForAnInnerTransaction() {
        query();

        bank.run(way, () -> {
            query();
            jpa.executeWithoutResult(_ -> assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isOne());
        });

        assertThat(query().cents).isZero();
    }

    @Test
    void aVariableOfTheSessionReachesEachLaterRead() {
        bank.run(way, () -> {
            sql.update("set @tenant = ?", "acme");
            jpa.executeWithoutResult(_ -> sql.update("set @tenant = 'stranger'"));

            assertThat(List.of(entities.createNativeQuery("select @tenant").getSingleResult(),
                    sql.queryForObject("select @tenant", String.class))).containsOnly("acme");
        });
    }

    @Test
    void aNativeQueryThatWritesIsRefused() {
        String update = "select cents from final table (update Invoice set cents = 9)";

        assertThatThrownBy(() -> bank.run(way, () -> entities.createNativeQuery(update).getResultList()))
                .hasMessageContaining("may write");
        assertThatThrownBy(() -> bank.run(way,
                () -> entities.unwrap(Session.class).doWork(connection -> connection.prepareStatement(update))))
                .hasMessageContaining("may write");
        assertThat(stored()).isZero();
    }

    @Test
    void anEntityFromBeforeCountsOnlyIfItIsManagedAndChangedWithin() {
        Invoice invoice = find();
        invoice.cents++;

        bank.run(way, () -> assertThat(find().cents).isEqualTo(openInView ? 1 : 0));
        assertThat(catchThrowable(() -> bank.run(way, () -> invoice.cents++)) != null).isEqualTo(openInView);
    }

    @Test
    void aTransactionOfJpaWritesByItself() {
        bank.run(way, () -> jpa.executeWithoutResult(_ -> {
            find().cents += 1;
            find().lines = new ArrayList<>(List.of("plum"));
            entities.persist(new Invoice());
        }));
        bank.run(way, () -> {
            Invoice invoice = find();
            invoice.cents += 2;
            invoice.lines.add("fig");
            jpa.execute(_ -> entities.merge(invoice));
        });
        entities.clear();
        jpa.executeWithoutResult(_ -> bank.run(way, () -> {
            find().cents += 4;
            entities.persist(new Invoice());
        }));

        assertThat(stored()).isEqualTo(7);
    }

    @Test
    void anyUseOfAnotherProviderIsRefused() throws ClassNotFoundException {
        assumeFalse(openInView);
        EntityManager other = ReflectionTestUtils.invokeMethod(
                Class.forName("org.springframework.orm.jpa.SharedEntityManagerCreator"), "createSharedEntityManager",
                idle(EntityManagerFactory.class));

        assertThatThrownBy(() -> bank.run(way, () -> other.persist(new Invoice())))
                .hasMessageContaining("JPA is used in " + way.origin);
    }

    /** Stands for a provider that accepts everything. */
    private static <T> T idle(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (_, method, _) -> switch (method.getName()) {
                    case "createEntityManager" -> idle(EntityManager.class);
                    case "hashCode" -> 0;
                    case "isOpen" -> true;
                    default -> null;
                }));
    }

    @Test
    void aRepetitionDoesNotFindTheChangesOfTheFirstRun() {
        bank.transactions().repeatEach(true);
        long[] seen = {-1, -1};
        AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(() -> bank.run(way, () -> seen[runs.getAndIncrement()] = find().cents++))
                .hasMessageContaining(CHANGED);

        assertThat(seen).containsExactly(0L, 0L);
    }

    @Test
    void aReadSeesWhatWasWrittenSinceTheLastOne() {
        bank.run(way, () -> {
            Invoice first = query();
            jpa.executeWithoutResult(_ -> find().cents = 5);
            assertThat(query().cents).isEqualTo(5);

            jpa.execute(_ -> sql.update("update Invoice set cents = 6 where id = ?", id));
            assertThat(find().cents).isEqualTo(6);
            assertThat(first.lines).containsExactly("pear");

            jpa.executeWithoutResult(_ -> entities.remove(find()));
            assertThat(find()).isNull();
        });
    }
}
