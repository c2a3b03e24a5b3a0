package com.example.listeners;

import static com.example.listeners.Shop.upTo;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.example.listeners.Till.Sold;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Version;
import jakarta.transaction.Transactional;
import org.hibernate.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

import io.kay.events.KayListener;
import io.kay.events.runtime.Operated.Failure;
import io.kay.events.runtime.Operated.Repair;
import io.kay.fixtures.Slow;

@Slow
class JpaListenerTests {

    @Entity(name = "receipt")
    static class Receipt {

        @Id @GeneratedValue Long id;
        @Column(unique = true) int version;
        @Version int changes;
    }

    @Transactional
    static class Receipts {

        @PersistenceContext EntityManager entities;
        final Set<Integer> entitiesAtACall = ConcurrentHashMap.newKeySet();

        @KayListener("receipts")
        void on(Sold sold) {
            entitiesAtACall.add(entities.unwrap(Session.class).getStatistics().getEntityCount());
            entities.find(Receipt.class, -2L, LockModeType.OPTIMISTIC_FORCE_INCREMENT);
            Receipt receipt = new Receipt();
            receipt.version = sold.version();
            entities.persist(receipt); // fails only when it is flushed
        }
    }

    @Test
    void entitiesAndThePositionAreOneTransactionAndEachCallBeginsWithoutEntities(@TempDir Path directory) {
        Receipts receipts = new Receipts();
        Shop.in(directory)
                .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class, HibernateJpaAutoConfiguration.class,
                        TransactionAutoConfiguration.class))
                .withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(Receipt.class.getName()))
                .withBean(Receipts.class, () -> receipts)
                .run(context -> {
                    Shop shop = new Shop(context);
                    JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
                    jdbc.update("insert into receipt (id, version, changes) values (-1, 20, 0), (-2, 0, 0)");
                    shop.sell("a", 40);

                    Failure failure = shop.awaitFailure("receipts");
                    assertThat(failure.reason()).contains("DataIntegrityViolationException");
                    assertThat(versions(jdbc)).isEqualTo(upTo(19));
                    assertThat(jdbc.queryForObject("select event_number from kay_position", Long.class)).isEqualTo(19);

                    jdbc.update("delete from receipt where id = -1");
                    shop.repair("receipts", failure.id(), Repair.RETRY);
                    shop.awaitDelivered("receipts");
                    assertThat(versions(jdbc)).isEqualTo(upTo(40));
                    assertThat(jdbc.queryForObject("select changes from receipt where id = -2", Integer.class))
                            .as("optimistic locks")
                            .isEqualTo(40);
                    assertThat(receipts.entitiesAtACall).containsExactly(0);
                });
    }

    private static List<Integer> versions(JdbcTemplate jdbc) {
        return jdbc.queryForList("select version from receipt where id > 0 order by id", Integer.class);
    }
}
