package io.kay.spring.boot.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.city.Road;
import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.ClusterEntry;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.HostEntry;
import io.kay.cluster.PodEntry;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.link.LinkView;

class ClusterFindingsTests {

    private static final Status DEGRADED = KayClusterHealthIndicator.DEGRADED;

    private final ClusterFindings findings = new ClusterFindings();
    private long now;
    private final MovePauses pauses = new MovePauses(() -> now);

    private static ClusterTable afterACrashOfB() {
        return withoutB(false);
    }

    private static ClusterTable withoutB(boolean saved) {
        ClusterTable table = ClusterTable.EMPTY;
        for (String name : List.of("a", "b")) {
            table = table.apply(new ClusterEntry.Join(name, 1, "127.0.0.1", 7400, List.of("a"), AgreedNumbers.NONE,
                    ClusterEntry.NO_DOMAIN, 0)).table().apply(new ClusterEntry.Up(name, 1)).table();
        }
        return table.apply(new ClusterEntry.Remove("b", 1, saved)).table();
    }

    private Health health(StatusAggregator aggregator) {
        Health.Builder builder = new Health.Builder();
        findings.report(builder, aggregator);
        return builder.build();
    }

    private Map<String, Object> is(Status status, String... reasons) {
        Health health = health(StatusAggregator.of(Status.DOWN, DEGRADED, Status.UP));
        assertThat(health.getStatus()).isEqualTo(status);
        assertThat((String) health.getDetails().get("reason")).containsSubsequence(reasons);
        return health.getDetails();
    }

    @Test
    void messagesThatWaitForAnotherVersionDegrade() {
        findings.heldUp(List.of(new StreamId(3, 5, Channel.USER)));

        Health health = health(StatusAggregator.getDefault());

        assertThat(health.getStatus()).isNotEqualTo(Status.UP);
        assertThat(health.getDetails().toString()).contains("from domain 3 to domain 5", "Finish the update");
    }

    @Test
    void aPodMissesItsDatabaseAndNoVoters() {
        findings.database(Optional.empty(), "Connection refused");

        assertThat(is(Status.DOWN, "database", "Connection refused").toString()).doesNotContain("voters");
    }

    @Test
    void aDomainThatFitsNoPodAsksForOneMore() {
        ClusterTable table = ClusterTable.EMPTY;
        for (ClusterEntry entry : List.of(
                new PodEntry.Enter("a", 1, "127.0.0.1", 7400, AgreedNumbers.NONE,
                        new TreeMap<>(Map.of(0, 1)), 1, false),
                new ClusterEntry.Restore(0, 0, "a"), new HostEntry.CallOff(0, 0, "a",
                        "a has no room for domain 0: it needs 30 MB, and the pod holds 60 MB of its 100 MB"))) {
            table = table.apply(entry).table();
        }
        findings.domains(table, pauses);

        assertThat(is(DEGRADED, "Domain 0 waits for a pod with room", "Start 1 more pod")).containsEntry("missingPods",
                1);
    }

    @Test
    void aRemovedPodNeedsNoRestart() {
        findings.pod(Optional.empty(), Optional.of("a joins the cluster"));

        assertThat(is(Status.OUT_OF_SERVICE, "a joins")).containsEntry("state", "REMOVED");
    }

    @Test
    void aDomainThatDoesNotRunIsNamed() {
        findings.domains(afterACrashOfB(), pauses);

        assertThat(is(DEGRADED, "omain 1")).containsEntry("unavailableDomains", List.of(1));
    }

    @Test
    void theDomainOfAMachineThatStillStartsIsNamed() {
        findings.domains(afterACrashOfB()
                .apply(new ClusterEntry.Join("b", 2, "127.0.0.1", 7400, List.of("a"), AgreedNumbers.NONE, 1, 1))
                .table(), pauses);

        is(DEGRADED, "Domain 1 waits until b has started");
    }

    @Test
    void thePauseOfAMoveCountsOnlyIfItLasts() {
        ClusterTable resuming = withoutB(true).apply(new ClusterEntry.Restore(1, 1, "a")).table();
        pauses.changed(resuming);
        findings.domains(resuming, pauses);
        assertThat(health(StatusAggregator.getDefault()).getStatus()).isEqualTo(Status.UP);

        now += MovePauses.GRACE.toNanos();
        findings.domains(resuming, pauses);
        is(DEGRADED, "a is resuming domain 1");
    }

    @Test
    void anOrderlyStopLeavesTheLeaderTimeToPlaceTheDomain() {
        findings.domains(withoutB(true), pauses);
        assertThat(health(StatusAggregator.getDefault()).getStatus()).isEqualTo(Status.UP);

        now += MovePauses.GRACE.toNanos();
        findings.domains(withoutB(true), pauses);
        is(DEGRADED, "No machine runs domain 1");
    }

    @Test
    void noLinkIsExpectedToAMachineThatComesOrGoes() {
        ExpectedLinks expected = new ExpectedLinks(() -> now);
        List<LinkView> dead = List.of(new LinkView("b", false, 0, 0, 0, 0, 0, 0, 0, 0, 0, ""));
        ClusterTable table = afterACrashOfB();
        List<Integer> counts = new ArrayList<>();
        for (ClusterEntry entry : List.of(
                new ClusterEntry.Join("b", 2, "127.0.0.1", 7400, List.of("a"), AgreedNumbers.NONE, 1, 1),
                new ClusterEntry.Up("b", 2), new ClusterEntry.Leave("b", 2), new ClusterEntry.Remove("b", 2, true))) {
            table = table.apply(entry).table();
            expected.changed(table);
            assertThat(expected.among(dead, table)).isEmpty();
            now += ExpectedLinks.GRACE.toNanos();
            counts.add(expected.among(dead, table).size());
        }

        assertThat(counts).containsExactly(0, 1, 0, 0);
    }

    @Test
    void aFailoverAfterACrashCountsAtOnce() {
        findings.domains(afterACrashOfB().apply(new ClusterEntry.Restore(1, 1, "a")).table(), pauses);

        is(DEGRADED, "a is resuming domain 1");
    }

    @Test
    void anObstacleShowsAlsoWhileOthersDecide() {
        findings.leader(Optional.of("b"), "The disk is full");

        assertThat(is(DEGRADED, "The disk is full")).containsEntry("leader", "b");
    }

    @Test
    void aStatusThatSpringWouldIgnoreBecomesDown() {
        findings.domains(afterACrashOfB(), pauses);

        assertThat(health(StatusAggregator.getDefault()).getStatus()).isEqualTo(Status.DOWN);
    }

    @Test
    void aDeadLinkIsNamedWithItsReason() {
        findings.links(List.of(new LinkView("b", true, 0, 0, 0, 0, 0, 0, 0, 0, 0, ""),
                new LinkView("c", false, 0, 0, 0, 0, 0, 0, 0, 0, 0, "Connection refused")));

        assertThat(is(DEGRADED, "link to c", "Connection refused", "kay.cluster.port")).containsEntry("disconnected",
                List.of("c"));
    }

    @Test
    void aMissingVoterIsADetail() {
        findings.voters(List.of("a", "b"), afterACrashOfB());

        assertThat(health(StatusAggregator.getDefault()))
                .isEqualTo(Health.up().withDetail("missingVoters", List.of("b")).build());
    }

    @Test
    void theWorstFindingDecidesAndHidesNoOther() {
        findings.domains(afterACrashOfB(), pauses);
        findings.self(Optional.of(ClusterMachine.State.UP), Optional.of("It is drained"));
        is(Status.OUT_OF_SERVICE, "It is drained", "omain 1");

        findings.leader(Optional.empty(), "Start b");
        is(Status.DOWN, "No majority of the voters is connected. Start b", "It is drained", "omain 1");
    }

    @Test
    void aTakenOverDomainThatCannotSaveIsDown(@TempDir Path directory) throws IOException {
        Path state = directory.resolve("state");
        try (Engine system = new ActorSystemBuilder().workers(1)
                .actorType(Road.class)
                .snapshots(SnapshotSettings.in(state).onShutdown(false))
                .start()) {
            Files.move(state, directory.resolve("away"));
            Files.createFile(state);
            assertThatThrownBy(system.snapshot()::join).hasCauseInstanceOf(SnapshotException.class);
            await().until(() -> system.inspector().persistence().orElseThrow().failure().isPresent());

            findings.takenOver(4, new KayHealthIndicator(system.inspector()).health());
        }

        is(Status.DOWN, "Domain 4", "The last snapshot failed");
    }
}
