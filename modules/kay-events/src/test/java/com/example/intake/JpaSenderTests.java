package com.example.intake;

import static com.example.intake.Ledgers.awaitNumbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import com.example.vouchers.Purchase;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.annotation.Transactional;

import io.kay.ActorSystem;
import io.kay.events.KayListener;
import io.kay.events.TransactionalSender;
import io.kay.events.autoconfigure.KayListenerAutoConfiguration;
import io.kay.fixtures.Slow;

@Slow
class JpaSenderTests {

    @Entity(name = "voucher")
    static class Voucher {
        @Id @GeneratedValue Long id;
        @Column(unique = true) int serial;
    }

    @Transactional
    static class Vouchers {

        private final TransactionalSender sender;
        private final AtomicInteger calls = new AtomicInteger();

        @PersistenceContext EntityManager entities;

        Vouchers(TransactionalSender sender) {
            this.sender = sender;
        }

        void issue(int serial) {
            Voucher voucher = new Voucher();
            voucher.serial = serial;
            entities.persist(voucher); // fails only when it is flushed
            sender.send(new Ledger.Open("a"), new Ledger.Add(serial));
        }

        @KayListener("vouchers")
        void on(Purchase.Ordered ordered) {
            issue(ordered.serial());
            if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("The first call fails");
            }
        }

        int calls() {
            return calls.get();
        }
    }

    @Test
    void aMessageIsCommittedAndRolledBackWithEntitiesAlsoInAListener(@TempDir Path directory) {
        Ledgers.in(directory)
                .withConfiguration(
                        AutoConfigurations.of(KayListenerAutoConfiguration.class, DataSourceAutoConfiguration.class,
                                HibernateJpaAutoConfiguration.class, TransactionAutoConfiguration.class))
                .withPropertyValues("kay.packages=com.example.intake,com.example.vouchers")
                .withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(Voucher.class.getName()))
                .withBean(Vouchers.class)
                .run(context -> {
                    Vouchers vouchers = context.getBean(Vouchers.class);
                    vouchers.issue(1);
                    assertThatExceptionOfType(DataIntegrityViolationException.class)
                            .isThrownBy(() -> vouchers.issue(1));

                    context.getBean(ActorSystem.class).spawn(new Purchase.Place(2));

                    awaitNumbers(context, "a", List.of(1, 2));
                    assertThat(vouchers.calls()).isEqualTo(2);
                    vouchers.issue(3);
                    awaitNumbers(context, "a", List.of(1, 2, 3));
                });
    }
}
