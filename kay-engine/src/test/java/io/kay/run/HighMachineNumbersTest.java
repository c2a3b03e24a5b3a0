package io.kay.run;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.link.DomainIdentity;
import io.kay.run.Meter.Add;
import io.kay.run.Meter.AskParent;
import io.kay.run.Meter.Install;
import io.kay.run.Meter.Total;

/**
 * Numbers from 8192 belong to pages, and 16382 is {@link Id#HERE}; but e19960f7 gave them to machines. That commit
 * wrote the directories {@code machine-9000} and {@code machine-16382}, with two partitions, like this:
 *
 * <pre>{@code
 * main = spawn(new Install(Id.none(), 100));
 * flat = spawn(new Install(main, 10));
 * removed = spawn(new Install(main, 7));
 * send(removed, new Remove());
 * send(flat, new Add(1));
 * snapshot().join();
 * late = spawn(new Install(flat, 1000));
 * send(late, new Add(20));
 * send(all(Meter.class), new Add(300));
 * Runtime.getRuntime().halt(0);
 * }</pre>
 */
class HighMachineNumbersTest {

    private final Path directory;

    HighMachineNumbersTest(@TempDir Path temporary) {
        directory = temporary.resolve("data");
    }

    private void unpack(int machine) throws IOException, URISyntaxException {
        Path stored = Path.of(requireNonNull(getClass().getResource("/machine-" + machine)).toURI());
        try (Stream<Path> files = Files.walk(stored)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(stored.relativize(file)));
            }
        }
    }

    private ActorSystemBuilder builder(int machine, boolean lastSnapshot) {
        return new ActorSystemBuilder().domain(machine)
                .actorType(Meter.class)
                .workers(2)
                .snapshots(SnapshotSettings.in(directory).onShutdown(lastSnapshot))
                .commits(true);
    }

    private static void awaitTotals(ActorSystem system, Integer... expected) {
        await().untilAsserted(
                () -> assertThat(system.collect(system.all(Meter.class), new Total(), Collectors.toList()).join())
                        .containsExactlyInAnyOrder(expected));
    }

    @ParameterizedTest
    @ValueSource(ints = {9000, 16_382})
    void aStoredDirectoryOpensWholeAndGoesOn(int machine) throws Exception {
        unpack(machine);
        List<Id<Meter>> stored =
                Stream.of(0, 1, 2, 3).map(slot -> Id.<Meter>parse(machine + ".1." + slot + ".1")).toList();
        Id<Meter> main = stored.get(0);
        Id<Meter> flat = stored.get(1);
        Id<Meter> late = stored.get(3);
        Id<Meter> added;

        try (Engine system = builder(machine, false).start()) {
            assertThat(system.restored().orElseThrow().instances()).isEqualTo(2);
            awaitTotals(system, 1021, 631, 1320);
            assertThat(system.actors(Meter.class).inspect(late).join().orElseThrow().state())
                    .containsEntry("parent", flat)
                    .containsEntry("readings", List.of(1000, 20, 300));
            assertThat(system.actors(Meter.class).inspect(stored.get(2)).join()).isEmpty();

            added = system.spawn(new Install(late, 50_000));
            system.send(added, new Add(4));

            assertThat(added).isNotIn(stored);
            assertThat(Id.domain(added.bits())).isEqualTo(machine);
            awaitTotals(system, 1025, 635, 1324, 50_004);
        }
        try (Engine system = builder(machine, true).start()) { // applies the commits
            awaitTotals(system, 1025, 635, 1324, 50_004);

            system.send(flat, new AskParent()); // a handler asks, and spawns with the answer

            awaitTotals(system, 1025, 635, 1324, 50_004, 1025);
        }
        try (Engine system = builder(machine, true).start()) {
            assertThat(system.restored().orElseThrow().instances()).isEqualTo(5);
            assertThat(Stream.of(main, flat, late, added).map(id -> system.ask(id, new Total()).join()))
                    .containsExactly(1025, 635, 1324, 50_004);
            assertThat(system.panics()).isEmpty();
        }
    }

    @Test
    void aSystemWithAnotherNumberIsToldTheSettingThatTakesTheStoredOne() throws Exception {
        unpack(9000);

        assertThatExceptionOfType(SnapshotException.class).isThrownBy(builder(0, false)::build)
                .withMessageContaining("set kay.domain=9000, or domain(9000) of the builder");
    }

    @Test
    void aNumberOfPagesIsRefusedWithPages() {
        var builder = new ActorSystemBuilder().domain(8192).guests(List.of());

        assertThatIllegalArgumentException().isThrownBy(builder::build)
                .withMessageContaining("is 8192, but a system with pages needs the numbers from 8192");
    }

    @Test
    void aNumberOfPagesIsRefusedInACluster() {
        var builder = new ActorSystemBuilder().domain(new DomainIdentity(3, 0, 0, Map.of()))
                .domain(9000);

        assertThatIllegalArgumentException().isThrownBy(builder::build)
                .withMessageContaining("domain is 9000, but the cluster has given this system the number 3");
    }
}
