package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.internal.transaction.StoredEntries;
import io.kay.migration.Migration;
import io.kay.simulation.CrashingDomains.Domain;

/**
 * Opens two domains that Hazel has left in a crash. They have a parked message, a timer, a prepared transaction with its
 * decision and its sends, and a message that waits at that transaction's lock.
 */
class StoredWorkTest {

    private static final String STORED = "work-hazel.zip";
    private static final AtomicBoolean BROKEN = new AtomicBoolean();

    /** The first two live in domain 0, and the others in domain 1. */
    private static final long PAYER = 0;
    private static final long UNLUCKY = 1;
    private static final long PAYEE = 2;
    private static final long SAVER = 3;

    @ActorType
    public static class Wallet {

        private World world;
        @Key private long number;
        private long balance;

        public void credit(long cents) {
            if (BROKEN.get()) {
                throw new IllegalStateException("on purpose");
            }
            balance += cents;
        }

        public void receive(long cents) {
            balance += cents;
            world.send(Wallet.class, SAVER, saver -> saver.credit(cents));
        }

        public void pay(long to, long cents) {
            balance -= cents;
            world.of(Wallet.class, to).receive(cents);
        }

        public long balance() {
            return balance;
        }
    }

    /** A later release, whose credits are in euros. */
    static class Later {

        @ActorType
        @Formerly("io.kay.upgrade.StoredWorkTest.Wallet")
        public static class Wallet {

            @Key private long number;
            private BigDecimal balance = BigDecimal.ZERO;

            @Migration(1)
            void toEuros(long balance) {
                this.balance = BigDecimal.valueOf(balance, 2);
            }

            public void credit(BigDecimal cents) {
                balance = balance.add(cents);
            }

            public void receive(long cents) {
                credit(BigDecimal.valueOf(cents, 2));
            }

            public void pay(long to, long cents) {
                receive(-cents);
            }
        }
    }

    private static Actors<Wallet> wallets(StoredDomains domains) {
        return domains.get(0).engine().actors(Wallet.class);
    }

    @Test
    @Promise(page = "docs/upgrading.md",
            value = "Parked messages, open transactions and timers of Hazel take effect once")
    void eachTakesEffectOnce() throws IOException {
        try (StoredDomains domains = new StoredDomains(Wallet.class)) {
            domains.open(STORED);
            domains.advance(Duration.ofHours(2));

            assertThat(LongStream.of(PAYER, UNLUCKY, PAYEE, SAVER).map(each -> wallets(domains).of(each).balance()))
                    .containsExactly(-11L, 100L, 11L, 1011L);
            assertThat(domains.get(0).engine().parked().list(10).join()).isEmpty();
        }
    }

    @Test
    @Promise(page = "docs/migrations.md", value = "A waiting call does not change its unit beside a migration")
    void aStartIsRefusedThatWouldTakeTheirCentsForEuros() throws IOException {
        try (StoredDomains domains = new StoredDomains(Later.Wallet.class)) {
            assertThatThrownBy(() -> domains.open(STORED))
                    .hasStackTraceContaining("cents has another type while Wallet is migrated");
        }
    }

    /** How the file was made, with the classes of Hazel. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void write() throws IOException {
        try (StoredDomains domains = new StoredDomains(Wallet.class)) {
            Actors<Wallet> wallets = wallets(domains);
            LongStream.of(PAYER, UNLUCKY, PAYEE, SAVER).forEach(each -> wallets.of(each).credit(0));
            var _ = domains.get(0)
                    .engine()
                    .sendAfter(Duration.ofHours(1), wallets.key(SAVER), wallets.message(saver -> saver.credit(1000)));
            BROKEN.set(true);
            wallets.send(UNLUCKY, unlucky -> unlucky.credit(100));
            domains.run();
            BROKEN.set(false);
            assertThat(domains.get(0).engine().parked().list(10).join()).hasSize(1);

            List<Domain> both = List.of(domains.get(0), domains.get(1));
            both.forEach(Domain::stallCommits);
            var _ = wallets.run(PAYER, payer -> payer.pay(PAYEE, 1));
            var _ = wallets.run(PAYER, payer -> payer.pay(PAYEE, 10));
            domains.run();
            both.getLast().commitOnce();
            domains.run();
            both.getFirst().commitOnce();
            assertThat(both.stream()
                    .flatMap(domain -> domain.partitions().all().stream())
                    .flatMap(partition -> partition.turn().transactions().image().values().stream())
                    .map(entry -> entry[0]))
                    .contains(StoredEntries.MESSAGE, StoredEntries.PREPARED, StoredEntries.DECISION);
            domains.write();
        }
    }
}
