package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.cluster.SimulatedPods.Member;
import io.kay.cluster.table.FrontLease;
import io.kay.fixtures.Seeds;

/** The decisions of pods, in simulated time. */
class PodRunsTest {

    private final SimulatedPods pods = new SimulatedPods(1);

    private List<Member> spreadOver(int count) {
        List<Member> started = Stream.generate(pods::start).limit(count).toList();
        pods.awaitSpread(started);
        return started;
    }

    @Test
    void afterAnyFaultsAllPodsServeTheirShare() {
        Seeds.of(PodRunsTest.class, 5, 15, 1_000).forEach(seed -> {
            SimulatedPods run = new SimulatedPods(seed);
            Random random = new Random(~seed);
            for (int event = 0; event < 20; event++) {
                disturb(run, random);
                run.pass(random.nextBoolean() ? random.nextInt(3) : random.nextInt(20));
            }
            run.start();
            run.cutLinks.clear();
            run.running.forEach(Member::heal);

            run.awaitSpread(run.running.stream().filter(pod -> !pod.leaving).toList());
        });
    }

    private static void disturb(SimulatedPods run, Random random) {
        Member one = run.running.isEmpty() ? run.start() : run.running.get(random.nextInt(run.running.size()));
        switch (random.nextInt(12)) {
            case 0 -> one.kill();
            case 1 -> {
                one.kill();
                run.start(one.name);
            }
            case 2 -> one.leave();
            case 3, 4 -> one.cutOff(random.nextBoolean());
            case 5 -> run.cutLinks.add(new HashSet<>(List.of(one.name, run.running.getFirst().name)));
            case 6 -> one.reads = false;
            case 7 -> one.starts = false;
            case 8 -> one.heal();
            default -> run.start();
        }
    }

    @Test
    void scalingAndRollingUpdatesFenceNobody() {
        spreadOver(3);
        for (int i = 0; i < 12; i++) {
            pods.start();
            pods.awaitSpread(pods.running);
            if (i % 3 == 0) {
                pods.running.getFirst().leave();
                pods.awaitSpread(List.copyOf(pods.running.subList(1, pods.running.size())));
            }
        }

        assertThat(pods.disruptions).isZero();
    }

    @Test
    void thePodWithMostDeadLinksStaysOutUntilTheyWork() {
        List<Member> three = spreadOver(3);
        Member leader = three.getFirst();
        three.subList(1, 3).forEach(other -> pods.cutLinks.add(Set.of(leader.name, other.name)));

        pods.awaitSpread(three.subList(1, 3));
        int claims = pods.claims;
        pods.pass(120);

        assertThat(leader.serves()).isFalse();
        assertThat(pods.claims).isEqualTo(claims);
        pods.cutLinks.clear();
        pods.awaitSpread(three);
    }

    @Test
    void aPodThatCannotReadStopsNoOwnerAndTriesAgain() {
        Member old = spreadOver(1).getFirst();
        Member next = pods.start();
        next.reads = false;

        pods.pass(60);

        assertThat(pods.claims).isEqualTo(SimulatedPods.DOMAINS);
        assertThat(old.table().whyNotMoved(0).orElseThrow()).contains(next.name + " cannot take domain 0");
        next.heal();
        pods.awaitSpread(pods.running);
    }

    @Test
    void newPodsDoNotWaitForThoseThatAreGone() {
        spreadOver(3).forEach(Member::kill);
        Member next = pods.start();

        pods.pass(20);

        assertThat(next.share()).isEqualTo(SimulatedPods.DOMAINS);
    }

    @Test
    void theNumbersOfFrontsGoInACircle() {
        int fronts = 64 - SimulatedPods.DOMAINS;
        ClusterTable table = ClusterTable.EMPTY;
        Set<List<Integer>> uses = new HashSet<>();
        for (int start = 0; start < 9_000; start++) {
            table = table.apply(SimulatedPods.entry("p" + start, start)).table();
            FrontLease lease = table.pods().frontOf("p" + start, start).orElseThrow();
            assertThat(uses.add(List.of(lease.number(), lease.incarnation()))).isTrue();
            table = table.apply(new ClusterEntry.Remove("p" + start, start, false)).table();
        }
        int oldest = 9_000 - fronts;

        assertThat(table.pods().fronts()).hasSize(fronts);
        assertThat(table.apply(SimulatedPods.entry("p" + oldest, oldest).returning()).refusal()).isEmpty();
        assertThat(table.apply(SimulatedPods.entry("p0", 0).returning()).refusal()).contains("Start it again");
        for (int i = 0; i < fronts; i++) {
            table = table.apply(SimulatedPods.entry("q" + i, i)).table();
        }
        assertThat(table.apply(SimulatedPods.entry("r", 0)).refusal()).contains("Run fewer machines");
    }

    @Test
    void whatWouldLoseCommitsIsRefused() {
        ClusterTable table = ClusterTable.EMPTY.apply(SimulatedPods.entry("a", 1)).table();

        assertThat(List.of(new OperatorEntry.GiveUp(0, 0), new ClusterEntry.RollBack("a", 1),
                new OperatorEntry.ChangeVoters(List.of(), List.of("a"))))
                .allSatisfy(entry -> assertThat(table.apply(entry).refusal()).contains("kay.cluster.domains"));
    }
}
