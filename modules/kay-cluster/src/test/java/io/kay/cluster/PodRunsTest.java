package io.kay.cluster;

import static io.kay.cluster.SimulatedPods.MEGABYTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.cluster.SimulatedPods.Member;
import io.kay.cluster.table.FrontLease;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** The decisions of pods, in simulated time. */
class PodRunsTest {

    private final SimulatedPods pods = new SimulatedPods(1);

    private List<Member> spreadOver(int count) {
        List<Member> started = Stream.generate(pods::start).limit(count).toList();
        pods.awaitSpread(started);
        return started;
    }

    @Test
    @Slow
    void afterAnyFaultsAllPodsServeTheirShare() {
        Seeds.of(PodRunsTest.class, 5, 15).forEach(seed -> {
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

    @Test
    @Slow
    void afterAnyFaultsTheMissingPodsLetAllDomainsRunAndThenNothingMoves() {
        Seeds.of(PodRunsTest.class, 3, 10).forEach(seed -> {
            SimulatedPods run = new SimulatedPods(seed);
            Random random = new Random(~seed);
            Arrays.setAll(run.sizes, _ -> (1 + random.nextInt(random.nextInt(4) == 0 ? 130 : 40)) * MEGABYTE);
            run.longLogs = random.nextBoolean();
            for (int event = 0; event < 12; event++) {
                disturb(run, random);
                run.running.forEach(pod -> pod.reads = pod.starts = true); // a pod that fails tries again minutes later
                run.pass(random.nextBoolean() ? random.nextInt(3) : random.nextInt(20));
            }
            run.cutLinks.clear();
            run.running.forEach(Member::heal);

            do {
                run.start();
                assertThat(run.running).hasSizeLessThan(25);
                run.awaitSettled(run.running.stream().filter(pod -> !pod.leaving).toList());
            } while (run.running.getLast().table().missingPods() > 0);

            assertThat(run.runningDomains()).isEqualTo(SimulatedPods.DOMAINS);
            run.running.getFirst().leave();
            if (run.running.size() > 1) {
                run.awaitSettled(List.copyOf(run.running.subList(1, run.running.size())));
                assertNothingChanges(run);
            }
        });
    }

    private static void assertNothingChanges(SimulatedPods run) {
        long version = run.running.getFirst().table().version();
        run.pass(60);
        assertThat(run.running.getFirst().table().version()).isEqualTo(version);
    }

    private void sizes(int... megabytes) {
        Arrays.setAll(pods.sizes, domain -> megabytes[domain] * MEGABYTE);
    }

    private Member startAndSettle() {
        Member pod = pods.start();
        pods.awaitSettled(pods.running);
        return pod;
    }

    @Test
    void aClusterLargerThanOnePodStartsRollsAndStops() {
        sizes(30, 30, 30, 30, 30, 30, 30, 30);
        for (int missing = 2; missing >= 0; missing--) {
            assertThat(startAndSettle().table().missingPods()).isEqualTo(missing);
            assertNothingChanges(pods);
        }
        for (int i = 0; i < 3; i++) {
            startAndSettle();
            pods.running.getFirst().leave();
            pods.awaitSettled(List.copyOf(pods.running.subList(1, 4)));
            assertThat(pods.runningDomains()).isEqualTo(SimulatedPods.DOMAINS);
        }

        for (int left = 2; left > 0; left--) {
            pods.running.getFirst().leave();
            pods.awaitSettled(List.copyOf(pods.running.subList(1, left + 1)));
            assertThat(pods.runningDomains()).isEqualTo(3 * left);
        }
        assertThat(pods.disruptions).isZero();
    }

    @Test
    void aPodThatGrowsFullGivesDomainsAwayAndDoesNotGetThemBack() {
        sizes(10, 10, 10, 10, 10, 10, 10, 10);
        Member full = spreadOver(2).getFirst();
        int growing = full.table()
                .living()
                .stream()
                .filter(one -> one.owner().equals(full.name))
                .findFirst()
                .orElseThrow()
                .number();

        pods.sizes[growing] = 95 * MEGABYTE;
        pods.awaitSettled(pods.running);

        assertThat(full.share()).isEqualTo(2);
        assertNothingChanges(pods);
    }

    @Test
    void smallDomainsMakeRoomForALargeOne() {
        sizes(100, 10, 10, 10, 10, 10, 10, 10);
        startAndSettle();
        startAndSettle();
        startAndSettle();
        String owner = pods.running.getFirst().table().domains().get(0).owner();

        pods.running.stream().filter(pod -> pod.name.equals(owner)).findAny().orElseThrow().leave();
        pods.awaitSettled(pods.running.stream().filter(pod -> !pod.leaving).toList());

        assertThat(pods.running).extracting(Member::share).containsExactlyInAnyOrder(1L, 7L);
        assertNothingChanges(pods);
    }

    @Test
    void aPodCallsOffALateMoveOfADomainThatItHasDeclined() {
        sizes(60, 60, 10, 10, 10, 10, 10, 10);
        startAndSettle();
        Member pod = startAndSettle();
        ClusterMachine full =
                pod.table().machines().values().stream().filter(one -> !one.unfit().isEmpty()).findAny().orElseThrow();
        ClusterDomain declined = full.unfit()
                .stream()
                .map(pod.table().domains()::get)
                .filter(one -> one.isRunning() && !one.owner().equals(full.name()))
                .findAny()
                .orElseThrow();
        long version = pod.table().version();

        pod.propose(new ClusterEntry.Move(declined.number(), declined.epoch(), full.name(), false));
        pods.awaitSettled(pods.running);

        assertThat(pod.table().version()).as("the move and its end").isEqualTo(version + 2);
        assertThat(pod.table().domains()).containsEntry(declined.number(), declined);
    }

    @Test
    void aDomainLargerThanAnyPodWaitsAndAsksForNoFurtherPod() {
        sizes(200, 10, 10, 10, 10, 10, 10, 10);
        startAndSettle();
        ClusterTable table = startAndSettle().table();

        assertThat(pods.runningDomains()).isEqualTo(7);
        assertThat(table.missingPods()).isZero();
        assertThat(table.whyNotRunning(0).orElseThrow()).contains("Domain 0 is too large for a pod", "of its 160 MB",
                "Raise kay.memory-limit");
        assertNothingChanges(pods);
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
    @Slow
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
