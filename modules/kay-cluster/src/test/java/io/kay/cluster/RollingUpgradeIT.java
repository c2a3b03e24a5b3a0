package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.cluster.Account.Statement;
import io.kay.fixtures.Slow;

/** Machines get the next version of their application one after the other, while their accounts pay each other. */
@Slow
class RollingUpgradeIT {

    @TempDir Path directory;

    @ParameterizedTest(name = "failover: {0}")
    @ValueSource(booleans = {false, true})
    void nothingIsLostWhileBuildsDiffer(boolean failover) throws IOException, InterruptedException {
        try (Bank bank = new Bank(new MemberProcesses(directory), failover)) {
            bank.awaitPayments("a");
            bank.upgrade(NextBuild.compile(directory));

            upgrade(bank, "a");
            assertThat(bank.tell("a", "bonuses " + bank.account("b")))
                    .contains("UnknownMessageException", "does not know Bonuses", "update its application");
            bank.tell("a", "bonus " + bank.account("a") + " 1");
            bank.machine("b").awaitLine("[", "cannot read io.kay.cluster.Account$Bonus");
            upgrade(bank, "b");
            upgrade(bank, "c");

            bank.tell("a", "bonus " + bank.account("a") + " 2");
            for (String name : MemberProcesses.VOTERS) {
                String expected = name.equals("c") ? "1" : "2";
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> bank.tell("c", "bonuses " + bank.account(name)).equals(expected));
            }
            Statement sum = bank.settle();
            System.out.println("At the end: " + sum);
            assertThat(sum.balance()).isZero();
            assertThat(sum.missed()).isZero();
            assertThat(sum.repeated()).isZero();
            bank.assertNoQuestionHangs();
            bank.assertNoIdWasGivenTwice();
        }
    }

    private static void upgrade(Bank bank, String name) throws IOException, InterruptedException {
        bank.stop(name);
        bank.start(List.of(name));
        bank.awaitPayments(name);
    }
}
