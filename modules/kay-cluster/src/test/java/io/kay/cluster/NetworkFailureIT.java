package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.cluster.Account.Statement;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/**
 * Networks that lose or delay packets while the accounts of three machines pay each other. The seed picks one of the
 * three faults that remove a machine, and one of the two that must not. {@code -Dtest.effort=3} takes all.
 */
@Slow
class NetworkFailureIT {

    private static final List<String> MACHINES = MemberProcesses.VOTERS;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    /** In seconds. Long, as a busy computer may make a short cut longer. */
    private static final int DETECTION = 20;
    /** Longer than it takes to remove a machine that is cut off. */
    private static final Duration REMOVAL = Duration.ofSeconds(MemberProcesses.DETECTION + 5);

    private NamespaceNetwork network;
    private Bank bank;

    @TempDir private Path directory;

    private void start(int detection) throws IOException {
        network = new NamespaceNetwork(MACHINES);
        bank = new Bank(new MemberProcesses(directory, network.hosts(), detection), true);
        bank.awaitPayments("a");
    }

    @AfterEach
    void stop() {
        if (bank != null) {
            bank.close();
        }
        if (network != null) {
            network.close();
        }
    }

    @Test
    void whoeverIsCutOffIsRemovedAndKeepsItsDomainUntilItHearsOfThat() throws IOException {
        start(MemberProcesses.DETECTION);
        String leader = bank.tell("a", "leader");
        List<Long> faults = Seeds.everyNth(Effort.stride(3, 3), 3).boxed().toList();
        if (faults.contains(1L)) {
            cutOff(leader, network::cut);
        }
        String next = bank.tell(leader, "leader");
        if (faults.contains(2L)) {
            cutOff(MACHINES.stream().filter(name -> !List.of(leader, next).contains(name)).findFirst().orElseThrow(),
                    network::cut);
        }
        if (faults.contains(3L)) {
            cutOff(next, network::mute);
        }

        Statement sum = bank.settle();
        System.out.println("At the end: " + sum);
        assertThat(sum.repeated()).isZero();
        bank.assertNoQuestionHangs();
        bank.assertNoIdWasGivenTwice();
    }

    private void cutOff(String victim, Consumer<String> fault) throws IOException {
        String debtor = after(victim);
        String creditor = after(debtor);
        String domain = bank.machine(victim).awaitLine("JOINED").split(" ")[1];
        System.out.println("The leader is " + bank.tell(victim, "leader"));

        Watch watch = new Watch();
        fault.accept(victim);
        bank.machine(victim).command("minority move " + domain + " " + creditor);
        for (int i = 0; i < 10; i++) { // what the victim does not hear of fills the connections to it
            bank.machine(creditor).command("refused move " + domain + " " + "x".repeat(4_000));
        }
        bank.machine(creditor).awaitLine("[kay-links-timer]", victim + " has not answered");
        watch.say(creditor + " misses " + victim);
        bank.machine(creditor).awaitLine("DOMAINS", domain + ":RECOVERING:" + victim);
        watch.say(victim + " was removed");
        Statement before = bank.statement(creditor, debtor);
        await().atMost(PATIENCE).until(() -> bank.statement(creditor, debtor).ended() > before.ended() + 100);
        assertThat(List.of(debtor, creditor)).flatMap(name -> bank.machine(name).lines())
                .noneMatch(line -> line.startsWith("BUILT " + domain));
        assertThat(bank.machine(victim).awaitLine("DONE minority")).contains("The cluster does not answer " + victim);

        network.heal();
        watch = new Watch();
        bank.machine(victim).awaitLine("REMOVED");
        watch.say(victim + " knows that it was removed");
        bank.machine(victim).awaitEnd();
        watch.say(victim + " has ended");
        bank.awaitPayments(creditor);
        watch.say("its domain runs elsewhere");
        bank.start(List.of(victim));
        watch.say(victim + " is back");
        bank.awaitPayments(victim);
    }

    private static String after(String machine) {
        return MACHINES.get((MACHINES.indexOf(machine) + 1) % MACHINES.size());
    }

    /** The machines must not rely on the connections that they had before. */
    @Test
    void aShortCutLosesNothing() throws IOException {
        Seeds.assumePicked(Effort.stride(2, 2), "fault 1");
        start(DETECTION);
        String leader = bank.tell("a", "leader");
        String other = after(leader);

        Watch watch = new Watch();
        network.cut(leader);
        bank.machine(leader).awaitLine("[kay-links-timer]", other + " has not answered");
        network.forgetConnections();
        network.heal();
        watch.say(leader + " was cut off");
        assertThat(bank.tell(other, "move 99 " + leader)).contains("Domain 99 does not exist");
        watch.say("it leads again");
        bank.awaitPayments(other);
        watch.say("it is paid again");

        assertNothingWasLost();
    }

    @Test
    void aSlowLinkLosesNothing() throws IOException {
        Seeds.assumePicked(Effort.stride(2, 2), "fault 2");
        start(MemberProcesses.DETECTION);
        String leader = bank.tell("a", "leader");

        network.limit(leader, "128kbit");
        await().atMost(PATIENCE).until(() -> Integer.parseInt(bank.tell(leader, "delay")) > 50);
        pass(REMOVAL);
        Watch watch = new Watch();
        bank.awaitPayments(after(leader));
        watch.say(leader + " is paid with a delay of ms " + bank.tell(leader, "delay"));
        network.heal();

        assertNothingWasLost();
    }

    private static void pass(Duration time) {
        await().pollDelay(time).atMost(PATIENCE).until(() -> true);
    }

    private void assertNothingWasLost() {
        Statement sum = bank.settle();
        System.out.println("At the end: " + sum);
        assertThat(sum.balance()).isZero();
        assertThat(sum.missed()).isZero();
        assertThat(sum.repeated()).isZero();
        bank.assertNoQuestionHangs();
        assertThat(MACHINES).allSatisfy(name -> assertThat(bank.tell(name, "asks")).doesNotContain("lost"));
    }
}
