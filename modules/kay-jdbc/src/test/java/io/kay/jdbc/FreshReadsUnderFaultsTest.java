package io.kay.jdbc;

import static io.kay.fixtures.Pod.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.fixtures.Effort;
import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Relay;
import io.kay.fixtures.Slow;
import io.kay.internal.door.Lease;

/**
 * Processes under load lose their domains while they still live. No call, query or transaction may miss what any process was
 * answered before it began; {@link OdometerLoad} checks that.
 *
 * <p>An owner with a change that it cannot commit holds back the reads of that change, whatever its lease says. So the writers
 * rest before some of the faults, and then only the lease stands between a former owner and a stale answer.
 */
@Slow
@DisabledOnOs(OS.WINDOWS) // it cannot freeze a process
@Timeout(3600)
@ExtendWith(OneAtATime.class)
class FreshReadsUnderFaultsTest extends OdometerFixture {

    private static final Logger LOG = LoggerFactory.getLogger(FreshReadsUnderFaultsTest.class);
    /** Outlasts a lease, but not the detection time. */
    private static final Duration BRIEFLY = Lease.LENGTH.plusMillis(200);

    private final Pods pods = new Pods(name -> launch(name, true));

    private enum Fault {
        /** The pod goes on with the same domains, and leases that have run out. */
        SHORT_FREEZE,
        /** The pod thaws after its successors have answered, and only its clocks can tell it so. */
        LONG_FREEZE_AND_SILENCE,
        /** An operator removes a pod that has just lost the database, so the claims come while its leases are valid. */
        SILENCE_AND_REMOVAL,
        /** The pod thaws after its successors have answered, and hears of them from the database. */
        LONG_FREEZE,
        /** The pod is replaced while it runs, and its statements get no answer. */
        SILENCE,
        /** The pod is replaced while it runs, and its statements fail at once. */
        DROPPED_CONNECTIONS,
        /** The pod gets the database back before it is missed. */
        SHORT_SILENCE
    }

    /** Nothing makes a single process wait until its predecessor is missed, so the lease of that one is still valid. */
    @Test
    @Promise(page = "docs/postgresql.md#read-from-memory",
            value = "A former owner answers no read once its successor has answered")
    void aSecondProcessClaimsWhileTheFirstIsReadWithoutAPause() throws IOException {
        List<Pod> processes = List.of(launch("first", false), launch("second", false));
        processes.forEach(Pod::awaitReady);
        tell(processes.getFirst(), "open");
        tell(processes.getFirst(), "claim");
        awaitProgress();
        int takeovers = Effort.count(3, 3);

        for (int round = 0; round < takeovers; round++) {
            Pod former = processes.get(round % 2);
            Pod successor = processes.get(1 - round % 2);
            tell(successor, "open");
            if (round % 5 != 4) {
                tell(former, "rest");
                awaitLeases(former);
            }
            if (round % 4 != 3) { // else the former owner notices the claim when it renews its lease
                cut(former, Relay.Fault.FORGET);
            }

            tell(successor, "claim");

            awaitProgress();
            assertThat(successor.get(String[].class, "troubles")).isEmpty();
            reconnect(former);
            tell(former, "stop");
        }

        assertThat(claims()).isEqualTo(1 + takeovers);
        finish(takeovers);
    }

    @Test
    void podsAreFrozenAndCutOffFromTheDatabase() throws IOException, InterruptedException {
        runPods(2, List.of(Fault.SHORT_FREEZE, Fault.LONG_FREEZE_AND_SILENCE), 1);
    }

    @Test
    void threePodsSufferEachFaultWithAndWithoutWriters() throws IOException, InterruptedException {
        runPods(3, List.of(Fault.values()), Effort.count(2, 2));
    }

    private void runPods(int count, List<Fault> faults, int rounds) throws IOException, InterruptedException {
        pods.add(count);
        pods.serving().forEach(pod -> tell(pod, "load"));
        awaitProgress();
        List<Pod> victims = pods.serving();
        int turn = 0;
        int takeovers = 0;

        for (int round = 0; round < rounds; round++) {
            for (Fault fault : faults) {
                pods.awaitDomains(OdometerMain.DOMAINS);
                Pod victim = victims.get(turn++ % count);
                if (round % 2 == 0) {
                    pods.serving().forEach(pod -> tell(pod, "rest"));
                    awaitLeases(victim);
                }
                takeovers += suffer(fault, victim);
                resumeWriters(pods.serving());
                awaitProgress();
            }
        }

        pods.serving().forEach(pod -> tell(pod, "unload"));
        pods.serving().forEach(pod -> assertThat(pod.get(String[].class, "troubles")).isEmpty());
        assertThat(takeovers).isPositive();
        finish(takeovers);
    }

    /** Returns how many domains were taken from the victim. */
    private int suffer(Fault fault, Pod victim) throws IOException, InterruptedException {
        List<Pod> others = pods.serving().stream().filter(pod -> !pod.equals(victim)).toList();
        int owned = (int) domains(victim).stream().filter(domain -> domain.owner().equals(victim.name())).count();
        LOG.info("{} with {} domains suffers {}", victim.name(), owned, fault);
        switch (fault) {
            case SHORT_FREEZE -> {
                pods.freeze(victim);
                Thread.sleep(BRIEFLY);
                pods.thaw(victim);
                return 0;
            }
            case SHORT_SILENCE -> {
                cut(victim, Relay.Fault.FORGET);
                Thread.sleep(BRIEFLY);
                reconnect(victim);
                return 0;
            }
            case LONG_FREEZE -> {
                pods.freeze(victim);
                awaitTakeover(victim, others);
                pods.thaw(victim);
            }
            case LONG_FREEZE_AND_SILENCE -> {
                pods.freeze(victim);
                cut(victim, Relay.Fault.FORGET);
                awaitTakeover(victim, others);
                pods.thaw(victim);
                Thread.sleep(BRIEFLY);
                reconnect(victim);
            }
            case SILENCE_AND_REMOVAL -> {
                cut(victim, Relay.Fault.FORGET);
                tell(others.getFirst(), "remove/" + victim.name());
                awaitTakeover(victim, others);
                reconnect(victim);
            }
            case SILENCE, DROPPED_CONNECTIONS -> {
                cut(victim, fault == Fault.SILENCE ? Relay.Fault.FORGET : Relay.Fault.DROP);
                awaitTakeover(victim, others);
                reconnect(victim);
            }
        }
        return owned;
    }

    /** The writers resume when their calls no longer go to the victim, and so are the first that its successors answer. */
    private void awaitTakeover(Pod victim, List<Pod> others) {
        EVENTUALLY.alias("the removal of " + victim.name())
                .until(() -> others.stream().noneMatch(pod -> pod.get(Boolean.class, "knows/" + victim.name())));
        resumeWriters(others);
        awaitProgress();
        assertThat(domains(others.getFirst())).noneMatch(domain -> domain.owner().equals(victim.name()));
    }

    private static void resumeWriters(List<Pod> some) {
        some.forEach(pod -> tell(pod, "write"));
    }

    private static List<Pods.Domain> domains(Pod pod) {
        return Arrays.asList(pod.get(Pods.Domain[].class, "domains"));
    }

    private void finish(int takeovers) {
        assertNoViolation();
        LOG.info("{} takeovers, {} claims, {} failed calls, and these answered ones: {}", takeovers, claims(),
                logbook.failures().size(), logbook.answered());
    }
}
