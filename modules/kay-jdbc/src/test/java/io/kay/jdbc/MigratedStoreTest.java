package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.migration.Migration;

/** A migration that changes no layout, so only the stored list says that it has run. */
@Slow
@Promise(page = "docs/migrations.md",
        value = "On PostgreSQL, a migration takes effect once, or the start changes nothing")
class MigratedStoreTest extends StoreFixture {

    abstract static class Jar {
        @Key private long number;
        protected long sum;

        public long sum() { return sum; }

        public long add(long amount) { return sum += amount; }
    }

    @ActorType(name = "Jar")
    static class InEuros extends Jar {}

    @ActorType(name = "Jar")
    static class InCents extends Jar {
        @Migration(1)
        void toCents() { sum = Math.toIntExact(sum * 100); }
    }

    private Jar single(Class<? extends Jar> release) {
        return closing(Shelves.builder(release).store(store()).start()).actors(release).of(1L);
    }

    @Test
    void aFailedMigrationLeavesTheOwnerRunningAndAnExportKnowsWhatHasRun() {
        Jar old = single(InEuros.class);
        old.add(Integer.MAX_VALUE);
        assertThatThrownBy(() -> single(InCents.class)).hasMessageContaining("migration 1 (toCents) has failed");
        assertThat(old.add(3L - Integer.MAX_VALUE)).isEqualTo(3);

        // Each start deposes its predecessor, which takes no last snapshot. The first one writes nothing after migrating.
        assertThat(single(InCents.class).sum()).isEqualTo(300);
        assertThat(single(InCents.class).add(1)).isEqualTo(301);
        assertThat(single(InCents.class).add(1)).isEqualTo(302);

        Path export = temp.resolve("export");
        store().exportTo(export);
        Engine copy = closing(Shelves.builder(InCents.class).snapshots(SnapshotSettings.in(export)).start());
        assertThat(copy.actors(InCents.class).of(1L).add(0)).isEqualTo(302);
    }

    @Test
    void theLogReportsAMigrationOnceAlthoughATrialPrecedesTheClaim() {
        single(InEuros.class).add(3);

        List<String> log = DatabaseProblemsTest.log(() -> assertThat(single(InCents.class).sum()).isEqualTo(300));

        assertThat(String.join("\n", log)).containsSubsequence("was claimed", "(toCents) ran")
                .containsOnlyOnce("(toCents) ran");
    }

    private ClusteredSystem podOf(Supplier<ActorSystemBuilder> release) {
        return Shelves.pod(store(database, settings().domains(Shelves.DOMAINS)), release, LONG);
    }

    private List<Long> addOnPod(Class<? extends Jar> release, String... discarded) {
        return addOnPod(release, Set.of(discarded), Set.of());
    }

    private List<Long> addOnPod(Class<? extends Jar> release, Set<String> discarded, Set<String> choices) {
        try (ClusteredSystem pod =
                podOf(() -> Shelves.builder(release).discardFields(discarded).rerunMigrations(choices))) {
            return LongStream.range(0, 20).mapToObj(number -> pod.system().actors(release).of(number).add(1)).toList();
        }
    }

    @Test
    void anOlderPodTakesMigratedDomainsOnlyIfThatIsAllowed() {
        assertThat(addOnPod(InEuros.class)).containsOnly(1L);
        assertThat(addOnPod(InCents.class)).containsOnly(101L);
        assertThatThrownBy(() -> addOnPod(InEuros.class))
                .hasMessageContaining("add Jar.toCents to kay.snapshot.discard-fields");
        assertThat(addOnPod(InEuros.class, "Jar.toCents")).containsOnly(102L);
        assertThatThrownBy(() -> addOnPod(InCents.class)).hasMessageContaining("Jar.toCents:rest runs it on the 0");
        assertThat(addOnPod(InCents.class, Set.of(), Set.of("Jar.toCents:rest"))).containsOnly(103L);
    }

    @ActorType(name = "Jar")
    static class Doubled extends Jar {
        private long twice;
        private long rare;

        @Migration(1)
        void compute() { twice = 2 * sum; }

        public long twice() { return twice; }

        public void mark() { rare = 1; }
    }

    @Test
    void theSettingsOfOneRefusalTakeAllDomainsBackAndTheDroppedValuesAreComputedAgain() {
        addOnPod(InEuros.class);
        try (ClusteredSystem pod = podOf(() -> Shelves.builder(Doubled.class))) {
            pod.system().actors(Doubled.class).of(7L).mark();
        }

        String refusal = catchThrowable(() -> addOnPod(InEuros.class)).getMessage();
        assertThat(refusal).contains("refused for 2 reasons", "(compute), which this version lacks", "Jar.twice (");
        String fields = refusal.substring(refusal.lastIndexOf("discard-fields=")).split("[= ]", -1)[1];
        assertThat(addOnPod(InEuros.class, fields.split(","))).containsOnly(2L);

        try (ClusteredSystem pod = podOf(() -> Shelves.builder(Doubled.class))) {
            assertThat(LongStream.range(0, 20).map(number -> pod.system().actors(Doubled.class).of(number).twice()))
                    .containsOnly(4L);
        }
    }

    @Test
    void oneProcessComputesADroppedValueAgain() {
        single(InEuros.class).add(3);
        single(Doubled.class).add(1);
        assertThatThrownBy(() -> single(InEuros.class)).hasMessageContaining("discard-fields=Jar.compute,Jar.twice");
        closing(Shelves.builder(InEuros.class).discardFields(Set.of("Jar.compute", "Jar.twice")).store(store()).start())
                .actors(InEuros.class)
                .of(1L)
                .add(1);

        assertThat(((Doubled) single(Doubled.class)).twice()).isEqualTo(10);
    }
}
