package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.cluster.Account.Statement;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Machines that leave, crash or freeze while their accounts pay each other. */
@Slow
class MachineFailureIT {

    /** How often each machine leaves, and how often machines are killed. */
    private static final int ROUNDS = Effort.count(1, 1);

    @TempDir Path directory;

    @Test
    void nothingIsLostWhenMachinesLeaveAndComeBackOneAfterTheOther() throws IOException, InterruptedException {
        try (Bank bank = new Bank(directory)) {
            bank.awaitPayments("a");

            for (String name : rounds(MemberProcesses.VOTERS)) {
                String other = name.equals("a") ? "b" : "a";
                Watch watch = new Watch();
                bank.stop(name);
                watch.say(name + " has left");
                bank.awaitPayments(other);
                watch.say("its domain runs elsewhere");
                bank.start(List.of(name));
                watch.say(name + " is back");
                bank.awaitPayments(name);
            }
            Watch watch = new Watch();
            for (String name : MemberProcesses.VOTERS) {
                bank.machine(name).terminate();
            }
            MemberProcesses.VOTERS.forEach(name -> bank.machine(name).awaitEnd());
            watch.say("all have left");
            bank.startAll();
            watch.say("all are back");
            bank.awaitPayments("a");

            Statement sum = bank.settle();
            System.out.println("At the end: " + sum);
            assertThat(sum.balance()).isZero();
            assertThat(sum.missed()).isZero();
            assertThat(sum.repeated()).isZero();
            bank.assertNoIdWasGivenTwice();
        }
    }

    @Test
    @Promise(page = "docs/cluster.md", value = "A cluster with voters outlives a killed voter")
    void killedMachinesLoseOnlyWhatCameAfterTheirSnapshots() throws IOException, InterruptedException {
        try (Bank bank = new Bank(directory)) {
            bank.awaitPayments("a");

            String leader = bank.tell("a", "leader");
            String follower = leader.equals("b") ? "c" : "b";
            for (String victim : rounds(List.of(follower, leader))) {
                String other = victim.equals("a") ? "b" : "a";
                Statement saved = bank.statement(other, victim);
                bank.tell(victim, "snapshot");
                bank.awaitPayments(other);
                Statement last = bank.statement(other, victim);
                Watch watch = new Watch();
                bank.machine(victim).kill();
                Statement resumed = bank.statement(other, victim);
                watch.say(victim + " was killed and its domain resumed; payments lost " + (last.paid() - resumed.paid())
                        + " of " + last.paid());
                assertThat(resumed.paid()).isGreaterThanOrEqualTo(saved.paid());
                assertThat(resumed.received()).isGreaterThanOrEqualTo(saved.received());
                bank.awaitPayments(other);
                bank.start(List.of(victim));
                watch.say(victim + " is back");
                bank.awaitPayments(victim);
            }
            bank.assertNoQuestionHangs();

            Watch watch = new Watch();
            MemberProcesses.VOTERS.forEach(name -> bank.machine(name).kill());
            bank.startAll();
            watch.say("all were killed and are back");
            bank.awaitPayments("c");

            Statement sum = bank.settle();
            System.out.println("At the end: " + sum);
            assertThat(sum.repeated()).isZero();
            bank.assertNoQuestionHangs();
            bank.assertNoIdWasGivenTwice();
        }
    }

    @Test
    void aFrozenMachineKeepsItsDomainUntilItWakesUpAndStops() throws IOException, InterruptedException {
        try (Bank bank = new Bank(directory)) {
            bank.awaitPayments("a");
            String domain = bank.machine("c").awaitLine("JOINED").split(" ")[1];

            Watch watch = new Watch();
            bank.machine("c").freeze();
            bank.machine("a").awaitLine("DOMAINS", domain + ":RECOVERING:c");
            watch.say("c was removed");
            Statement before = bank.statement("b", "a");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> bank.statement("b", "a").ended() > before.ended() + 100);
            assertThat(Stream.of("a", "b").flatMap(name -> bank.machine(name).lines().stream()))
                    .noneMatch(line -> line.startsWith("BUILT " + domain));

            bank.machine("c").thaw();
            bank.machine("c").awaitLine("REMOVED");
            bank.machine("c").awaitEnd();
            watch.say("c has stopped");
            bank.awaitPayments("a");
            watch.say("its domain runs elsewhere");
            bank.start(List.of("c"));
            bank.awaitPayments("c");

            Statement sum = bank.settle();
            System.out.println("At the end: " + sum);
            assertThat(sum.repeated()).isZero();
            bank.assertNoQuestionHangs();
            bank.assertNoIdWasGivenTwice();
        }
    }

    private static List<String> rounds(List<String> names) {
        return Collections.nCopies(ROUNDS, names).stream().flatMap(List::stream).toList();
    }
}
