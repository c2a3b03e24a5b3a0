package io.kay.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.JournalSettings;
import io.kay.JournalSync;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.QuietProbe;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;
import io.kay.inspect.WorkerView;
import io.kay.storage.file.Copies;

/**
 * Accounts refuse to pay more than they have. So their balances tell whether a replay handles messages in the order in
 * which they were handled before the process was killed.
 */
@FromTier(Tier.CI)
class ReplayOrderTest {

    private static final int ACCOUNTS = 8;
    private static final int TRANSFERS = 2000;
    private static final int INITIAL = 100;

    @TempDir Path root;
    private final List<Id<Account>> accounts = new ArrayList<>();
    private final Random random = new Random(17);

    @BeforeEach
    void forget() {
        accounts.clear();
    }

    private static ActorSystemBuilder builder(Path directory) {
        return new ActorSystemBuilder().workers(2)
                .partitions(2)
                .actorType(Account.class)
                .actorType(Loan.class)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .journal(JournalSettings.of(JournalSync.OFF));
    }

    private static long more(Engine system, Id<Account> account) {
        return system.ask(account, new Account.HowMuchMore()).join();
    }

    private List<Long> balances(Engine system) {
        return accounts.stream().map(account -> more(system, account)).toList();
    }

    private void requireSameAfterRestart(Engine system, Path directory) throws Exception {
        Path copy = root.resolve("copy");
        Copies.copy(directory, copy);
        try (Engine next = builder(copy).start()) {
            assertThat(balances(next)).isEqualTo(balances(system)).anyMatch(more -> more != 0);
        }
    }

    private void transfer(Engine system, Consumer<Id<Account>> then) {
        for (int i = 0; i < ACCOUNTS; i++) {
            accounts.add(system.spawn(new Account.Open(i, INITIAL)));
        }
        for (int i = 0; i < TRANSFERS; i++) {
            Id<Account> from = accounts.get(random.nextInt(ACCOUNTS));
            Id<Account> to = accounts.get(random.nextInt(ACCOUNTS));
            system.send(from, new Account.Transfer(to, random.nextInt(2 * INITIAL)));
            then.accept(from);
        }
    }

    @Test
    void whatFollowedAnAnswerFollowsItAgain() throws Exception {
        Path directory = root.resolve("a");
        try (Engine system = builder(directory).start()) {
            transfer(system, from -> more(system, from));
            requireSameAfterRestart(system, directory);
        }
    }

    /** A worker counts as parked before its last look for work, so that alone proves nothing. */
    private static boolean isAtRest(Engine system) {
        long turns = QuietProbe.turns(system);
        return turns >= 0 && system.inspector().workers().stream().allMatch(WorkerView::parked)
                && QuietProbe.turns(system) == turns;
    }

    /** Nobody asks: the sender waits until nothing is left to do. */
    @Test
    void whatWasSentWhenNothingWasLeftToDoIsSentThenAgain() throws Exception {
        Path directory = root.resolve("a");
        try (Engine system = builder(directory).start()) {
            transfer(system, _ -> await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofNanos(1))
                    .until(() -> isAtRest(system)));
            requireSameAfterRestart(system, directory);
        }
    }

    /** The messages come from outside while the journal is replayed; they must not be handled before it. */
    @Test
    void newMessagesWaitForTheJournal() throws Exception {
        Path directory = root.resolve("a");
        Path copy = root.resolve("copy");
        try (Engine system = builder(directory).start()) {
            transfer(system, from -> more(system, from));
            List<Long> before = balances(system);
            Copies.copy(directory, copy);
            try (Engine next = builder(copy).build()) {
                accounts.forEach(account -> next.send(account, new Account.Deposit(1)));
                next.start();
                assertThat(balances(next)).isEqualTo(before.stream().map(more -> more + 1).toList());
            }
        }
    }
}
