package io.kay.cluster;

import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.cluster.KilledVoterTest.Keeper;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.plain.Calls;

/** The domain of {@code b} is given up. It has owners of unique values, and claims of the owners in other domains. */
@Slow
@Promise(page = "docs/cluster.md",
        value = "With voters, the unique values of the survivors stay taken when a domain is given up")
class GivenUpValuesTest {

    private static final List<Integer> KEYS = IntStream.range(0, 24).boxed().toList();

    @AutoClose private final VoterMachines machines;
    private final AtomicInteger unusedKeys = new AtomicInteger(KEYS.size());

    GivenUpValuesTest(@TempDir Path directory) {
        machines = new VoterMachines(directory, "a");
    }

    private void start(String machine) {
        machines.start(GivenUpValuesTest::builder, machine);
    }

    private static ActorSystemBuilder builder() {
        return VoterMachines.builder().actorType(Keeper.class).commits(true);
    }

    private int domain(int key) {
        return Id.domain(machines.get("a").system().findOrSpawn(Calls.birth(Keeper.class, key)).join().bits());
    }

    private void wear(int key, int badge) {
        machines.get("a").system().actors(Keeper.class).of(key).wear("badge " + badge);
    }

    private void assertTaken(List<Integer> badges) {
        badges.forEach(badge -> assertThatThrownBy(() -> wear(unusedKeys.getAndIncrement(), badge))
                .hasMessageContaining("badge is taken"));
    }

    @Test
    void theValuesOfTheSurvivorsStayTakenAndThoseOfTheLostBecomeFree() {
        List.of("a", "b", "c").forEach(this::start);
        eventually(() -> assertThat(domain(unusedKeys.getAndIncrement())).isEqualTo(2));
        KEYS.forEach(key -> wear(key, key));
        List<Integer> lost = KEYS.stream().filter(key -> domain(key) == 1).toList();
        assertThat(KEYS).map(this::domain).containsOnly(0, 1, 2);
        Cluster cluster = machines.get("a").cluster();
        machines.stop("b");
        machines.stop("c"); // it finds the loss at its start
        eventually(() -> assertThat(cluster.machines()).hasSize(1));

        cluster.giveUp(1);
        start("c");

        assertTaken(KEYS.stream().filter(key -> !lost.contains(key)).toList());
        lost.forEach(key -> wear(key, key));

        machines.stop("c");
        start("c");
        assertTaken(KEYS);
    }
}
