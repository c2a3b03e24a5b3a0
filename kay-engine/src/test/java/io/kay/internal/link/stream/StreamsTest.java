package io.kay.internal.link.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Streams between domains, driven step by step: connections break, domains move, crash and are full. */
@Slow
class StreamsTest {

    private static final Seeds SEEDS = Seeds.of(StreamsTest.class, 200, 300);
    private static final int STEPS = 800;

    private static SimulatedCluster run(long seed, boolean crashes) {
        SimulatedCluster cluster = new SimulatedCluster(seed, crashes);
        cluster.steps(STEPS);
        cluster.settle();
        return cluster;
    }

    @Test
    void eachMessageArrivesOnceAndInOrderWhileConnectionsBreakAndDomainsMove() {
        SEEDS.forEach(seed -> assertAllArrived(seed, run(seed, false)));
    }

    @Test
    void afterACrashNothingArrivesTwiceOrOutOfOrderAndWhatIsMissingIsCounted() {
        SEEDS.forEach(seed -> {
            for (SimulatedCluster.Result stream : run(seed, true).results()) {
                String name = "seed " + seed + ", " + stream.stream();
                assertThat(stream.received()).as(name).isSorted().doesNotHaveDuplicates();
                Set<Long> lost = new HashSet<>(stream.sent());
                stream.received().forEach(lost::remove);
                if (!stream.senderCrashed()) {
                    assertThat((long) lost.size()).as(name).isEqualTo(stream.missing());
                }
                if (!stream.receiverCrashed()) {
                    assertThat(lost).as(name).isEmpty();
                    assertThat(stream.missing()).as(name).isZero();
                }
                assertThat(stream.unconfirmed()).as(name).isZero();
            }
        });
    }

    @Test
    void snapshotsOfHeldDomainsFitTogether() {
        SEEDS.forEach(seed -> {
            SimulatedCluster cluster = new SimulatedCluster(seed, false);
            cluster.steps(STEPS);
            cluster.saveAll();
            cluster.steps(STEPS / 4);

            cluster.rollBack();
            cluster.steps(STEPS / 4);
            cluster.settle();

            assertAllArrived(seed, cluster);
        });
    }

    private static void assertAllArrived(long seed, SimulatedCluster cluster) {
        for (SimulatedCluster.Result stream : cluster.results()) {
            assertThat(stream.received()).as("seed %s, %s", seed, stream.stream()).isEqualTo(stream.sent());
            assertThat(stream.missing()).isZero();
            assertThat(stream.unconfirmed()).isZero();
        }
    }
}
