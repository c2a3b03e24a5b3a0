package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.cluster.Account.Statement;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Slow;

/** With {@link Recovery#CLUSTER}, no crash makes or destroys money, though there are no commits. */
@Slow
class RollbackIT {

    private static final int ROUNDS = Effort.count(1, 1);

    @Test
    void allMachinesResumeFromOneCutWhenOneOrAllAreKilled(@TempDir Path directory) throws IOException {
        try (Bank bank = new Bank(new MemberProcesses(directory), true, Recovery.CLUSTER)) {
            for (int round = 0; round < ROUNDS; round++) {
                killAndStartAll(bank, List.of(MemberProcesses.VOTERS.get(round % 3)));
                killAndStartAll(bank, MemberProcesses.VOTERS);
            }

            Statement sum = bank.settle();
            System.out.println("At the end: " + sum);
            assertThat(sum.balance()).isZero();
            assertThat(sum.received()).isEqualTo(sum.paid());
            assertThat(sum.missed()).isZero();
            assertThat(sum.repeated()).isZero();
            bank.assertNoIdWasGivenTwice();
        }
    }

    @Test
    void snapshotsCompleteWhileTheApplicationOccupiesTheSharedThreads(@TempDir Path directory) throws IOException {
        try (Bank bank = new Bank(new MemberProcesses(directory), true, Recovery.CLUSTER)) {
            MemberProcesses.VOTERS.forEach(name -> bank.tell(name, "occupy"));

            awaitNewSnapshot(bank);
        }
    }

    private static void killAndStartAll(Bank bank, List<String> victims) throws IOException {
        bank.awaitPayments("a");
        long saved = bank.statement("a", "a").paid();
        awaitNewSnapshot(bank);
        bank.awaitPayments("a");
        Watch watch = new Watch();

        victims.forEach(victim -> bank.machine(victim).kill());
        for (String name : MemberProcesses.VOTERS) {
            if (!victims.contains(name)) {
                bank.machine(name).awaitLine("REMOVED", "rolls back");
                bank.machine(name).awaitEnd();
            }
        }
        bank.startAll();

        assertThat(bank.statement("a", "a").paid()).isGreaterThanOrEqualTo(saved);
        watch.say(victims + " killed, and all are back");
    }

    /** Waits for one that begins after this call. */
    private static void awaitNewSnapshot(Bank bank) {
        long before = newestSnapshot(bank);
        await().atMost(Duration.ofMinutes(3)).until(() -> newestSnapshot(bank) > before + 1);
    }

    private static long newestSnapshot(Bank bank) {
        return Long.parseLong(bank.tell("a", "cluster-snapshot"));
    }
}
