package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.SnapshotSettings;
import io.kay.cluster.table.StoredDomain;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Slow;

/** An application keeps its ids, keys and state on its way to a cluster and back. */
@Slow
class SingleToClusterTest {

    private final Passbooks books = new Passbooks();
    @TempDir private Path directory;

    @Test
    void oneDomainGoesBackAndForthButTwoDoNot() throws IOException {
        try (PassbookCluster machines = new PassbookCluster(directory, false, "a")) {
            Path state = machines.state("a");
            ActorSystemBuilder alone = Passbooks.builder(state).domain(5);
            books.runAlone(alone);
            machines.start("a");
            books.payAndAudit(machines.system("a"));
            machines.stop("a");

            books.runAlone(alone);
            books.runAlone(alone.snapshots(SnapshotSettings.in(state).onShutdown(false)));
            machines.start("a");
            machines.start("b");
            books.payAndAudit(machines.system("b"));
            machines.stop("b");
            machines.stop("a");

            assertThatThrownBy(alone::build).hasMessageContaining("the domains [5, 6]");
            Files.delete(state.resolve("domain-5").resolve(StoredDomain.FILE));
            assertThatThrownBy(alone::build).as("by the snapshot alone").hasMessageContaining("the domains [5, 6]");
        }
    }

    @ParameterizedTest(name = "shared storage: {0}")
    @ValueSource(booleans = {false, true})
    void threeVotersBeginWithTheStateOfTheLast(boolean shared) {
        try (PassbookCluster machines = new PassbookCluster(directory, shared, "a", "b", "c")) {
            // The cluster by itself would give passbooks the first number.
            books.runAlone(Passbooks.builder(machines.state("c")).actorType(Customer.class).domain(1));

            machines.start("a", "b", "c");

            List.of("a", "b", "c").forEach(name -> books.payAndAudit(machines.system(name)));
        }
    }
}
