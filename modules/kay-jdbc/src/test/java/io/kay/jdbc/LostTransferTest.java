package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** Two pods of a cluster, and a standby that takes over between a debit on one and its credit on the other. */
@Slow
class LostTransferTest extends StoreFixture {

    /** Long, so that no pod is removed before a test says so. */
    private static final Duration DETECTION = Duration.ofSeconds(24);
    private static final AtomicInteger HANDLED_CREDITS = new AtomicInteger();

    private Pod a;
    private Pod b;
    private Id<Wallet> payer;
    private Id<Wallet> payee;
    private int standby;

    @ActorType
    abstract static class Wallet implements Actor<Wallet> {

        record Open() implements Spawning<Wallet> {}

        record Pay(Id<Wallet> to) implements Question<Wallet, Long> {}

        record Credit() implements Message<Wallet> {}

        record Read() implements Question<Wallet, Long> {}

        protected abstract long balance();

        protected abstract void balance(long value);

        @Spawn
        void open(Open open) {}

        @Receive
        long pay(Pay pay, World world) {
            balance(balance() - 1);
            world.send(pay.to(), new Credit());
            return balance();
        }

        @Receive
        void credit(Credit credit) {
            balance(balance() + 1);
            HANDLED_CREDITS.incrementAndGet();
        }

        @Receive
        long read(Read read) {
            return balance();
        }
    }

    private final class Pod {

        final DatabaseProxy network = closing(new DatabaseProxy());
        final JdbcStore store;
        final ClusteredSystem member;

        Pod(String name, int port) throws IOException {
            network.leadTo(port);
            store = store(network.source(), settings().domains(2).timeout(Duration.ofSeconds(10)));
            ClusterSettings settings = ClusterSettings
                    .of(name, List.of(name), "127.0.0.1", FreePorts.two(), new Discovery.Jdbc(database), Path.of(""))
                    .times(LONG, DETECTION, Duration.ofSeconds(1));
            member = closing(ClusteredSystem.join(settings, wallets().actorTypes(), List.of(), Duration.ofSeconds(5),
                    new FixedDomains(2, store, start -> new JdbcConsensus(store, settings, start), _ -> wallets())));
            member.start();
        }

        Id<Wallet> open() {
            Id<Wallet> id = member.system().spawn(new Wallet.Open());
            assertThat(read(id)).isZero();
            return id;
        }

        long read(Id<Wallet> id) {
            return member.system().ask(id, new Wallet.Read()).join();
        }

        void awaitBalances(long paid) {
            await().ignoreExceptions().until(() -> read(payer) == -paid && read(payee) == paid);
        }
    }

    private static ActorSystemBuilder wallets() {
        return new ActorSystemBuilder().actorType(Wallet.class).workers(1).askTimeout(LONG).commits(true);
    }

    private void start() throws IOException {
        HANDLED_CREDITS.set(0);
        a = new Pod("a", Postgres.port());
        b = new Pod("b", Postgres.port());
        await().until(() -> a.member.systems().size() == 1 && b.member.systems().size() == 1);
        payer = a.open();
        payee = b.open();
    }

    /** The credit is in the memory of b alone. */
    private void pay() {
        b.network.cut();
        a.member.system().ask(payer, new Wallet.Pay(payee)).join();
        await().until(() -> HANDLED_CREDITS.get() == 1);
        a.network.cut();
    }

    private void promoteCopy() {
        standby = Postgres.startLaggingStandby();
        Postgres.promoteStandby();
    }

    private void onStandby(String statement) throws SQLException {
        try (Connection connection = Postgres.source(standby).getConnection()) {
            connection.createStatement().execute("set search_path = " + schema + "; " + statement);
        }
    }

    /** The pods stop first, as they still use the standby. */
    @Override
    @AfterEach
    void closeAll() throws Exception {
        try {
            super.closeAll();
        } finally {
            if (standby != 0) {
                Postgres.removeStandby();
            }
        }
    }

    @Test
    void theTransferIsGoneAsAWholeAfterTheLossIsAccepted() throws IOException, SQLException {
        start();
        promoteCopy();
        pay();

        b.network.leadTo(standby);
        await().until(() -> b.store.failure().filter(e -> e.getMessage().contains("have yet to confirm")).isPresent());
        a.network.leadTo(standby);

        for (Pod pod : List.of(a, b)) {
            await().until(() -> pod.member.whyNotServing().filter(why -> why.contains("accept the loss")).isPresent());
            pod.member.close();
        }
        onStandby("delete from kay_entry where token = 2; delete from kay_machine");
        new Pod("c", standby).awaitBalances(0);
    }

    @Test
    void theTransferIsGoneAsAWholeIfThePayersPodNeverReturns() throws IOException, SQLException {
        start();
        promoteCopy();
        pay();

        b.network.leadTo(standby);
        onStandby("delete from kay_machine where name = 'a'");

        await().until(() -> b.member.table().machines().size() == 1);
        b.awaitBalances(0);
    }

    @Test
    void theTransferIsCompletedIfTheStandbyHasTheDebit() throws IOException {
        start();
        pay();
        promoteCopy();

        b.network.leadTo(standby);
        a.network.leadTo(standby);

        b.awaitBalances(1);
        assertThat(HANDLED_CREDITS).as("no domain has started again").hasValue(1);
    }
}
