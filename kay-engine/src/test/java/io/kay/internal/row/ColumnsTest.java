package io.kay.internal.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Panic;
import io.kay.Question;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.inspect.InstancePage;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** Instances in columns do what the same instances do in rows. */
@Slow
class ColumnsTest {

    /** More than two groups, and not a whole number of them. */
    private static final int LORRIES = 2 * Columns.ROWS + 500;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Version<?> ROWS = new Version<>(Lorry.InRows.class, Lorry.InRows.Build::new);
    private static final Version<?> COLUMNS = new Version<>(Lorry.InColumns.class, Lorry.InColumns.Build::new);

    @TempDir Path directory;

    private record Version<A extends Lorry.Fleet>(Class<A> type, Function<String, KeyedSpawning<A>> birth) {

        ActorSystemBuilder builder() {
            return new ActorSystemBuilder().failurePolicy(FailurePolicy.PANIC).actorType(type).workers(1);
        }

        /** Births, deaths, broadcasts and single messages. */
        void work(Engine system, long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            for (int round = 0; round < 3; round++) {
                system.send(system.all(type), new Lorry.Scrap(random.nextLong()));
                for (int i = 0; i < LORRIES; i++) {
                    system.send(birth.apply(plate(random.nextInt(2 * LORRIES))), new Lorry.Drive(random.nextLong()));
                }
                system.send(system.all(type), new Lorry.Drive(random.nextLong()));
            }
            var _ = system.findOrSpawn(birth.apply("last")).join();
        }

        /** A lorry in the middle of a later group throws during a broadcast. */
        Panic crash(Engine system) {
            for (int i = 0; i < LORRIES; i++) {
                system.send(birth.apply(plate(i)), new Lorry.Drive(i));
            }
            system.send(system.all(type), new Lorry.Crash(plate(Columns.ROWS + 77)));
            await().atMost(PATIENCE).until(system::isPanicked);
            return system.panics().getFirst();
        }
    }

    @ActorType(layout = ActorType.Layout.COLUMNS)
    abstract static class Parcel implements Actor<Parcel> {

        record Label(UUID order, long line) {}

        record Pack(@Key Label label) implements KeyedSpawning<Parcel> {}

        record Read() implements Question<Parcel, Label> {}

        @Key
        protected abstract Label label();

        @Spawn
        void pack(Pack pack) {}

        @Receive
        Label read(Read question) {
            return label();
        }
    }

    private static String plate(int number) {
        return "B-KAY " + number;
    }

    /** By plate. */
    static Map<String, Map<String, Object>> states(Engine system) {
        Map<String, Map<String, Object>> states = new TreeMap<>();
        String cursor = null;
        do {
            InstancePage page = system.inspector().instances("Lorry", cursor, 500).join();
            page.instances().forEach(each -> states.put(String.valueOf(each.state().get("plate")), each.state()));
            cursor = page.next();
        } while (cursor != null);
        return states;
    }

    static Map<String, Map<String, Object>> withoutCompanions(Map<String, Map<String, Object>> states) {
        states.values().forEach(state -> state.put("radio", false));
        return states;
    }

    @Test
    void onlyTheTypeThatAsksForItHasColumns() {
        assertThat(ActorTypeDefinitions.of(Lorry.InRows.class).layout().columnar()).isFalse();
        assertThat(ActorTypeDefinitions.of(Lorry.InColumns.class).layout().step()).isEqualTo(Long.BYTES);
    }

    @ParameterizedTest
    @ValueSource(ints = {4 << 10, 4 << 20})
    void handlersAndScansSeeTheSameState(int chunkBytes) {
        try (Engine rows = ROWS.builder().start(); Engine columns = COLUMNS.builder().chunkBytes(chunkBytes).start()) {
            ROWS.work(rows, chunkBytes);
            COLUMNS.work(columns, chunkBytes);

            assertThat(states(columns)).hasSizeGreaterThan(LORRIES).isEqualTo(states(rows));
            assertThat(columns.inspector().statistics("Lorry", "load.pieces", 5, PATIENCE).join().histogram())
                    .isEqualTo(rows.inspector().statistics("Lorry", "load.pieces", 5, PATIENCE).join().histogram());
        }
    }

    @Test
    void aPanicHasTheSameEvidenceAndARetryTheSameResult() {
        try (Engine rows = ROWS.builder().start(); Engine columns = COLUMNS.builder().start()) {
            Panic expected = ROWS.crash(rows);
            Panic panic = COLUMNS.crash(columns);

            assertThat(panic.before()).isEqualTo(expected.before()).isNotEqualTo(panic.after());
            assertThat(panic.after()).isEqualTo(expected.after()).containsEntry("plate", plate(Columns.ROWS + 77));

            rows.resume(expected.number(), ResumeAction.RETRY_MESSAGE).join();
            columns.resume(panic.number(), ResumeAction.RETRY_MESSAGE).join();
            ROWS.work(rows, 1);
            COLUMNS.work(columns, 1);
            assertThat(states(columns)).isEqualTo(states(rows));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4 << 10, 4 << 20})
    void snapshotsKeepTheStateAlsoWhenTheLayoutChanges(int chunkBytes) {
        List<String> reports = new ArrayList<>();
        try (Engine uninterrupted = ROWS.builder().start()) {
            long seed = 0;
            for (Version<?> version : List.of(ROWS, COLUMNS, COLUMNS, ROWS)) {
                try (Engine system =
                        version.builder().chunkBytes(chunkBytes).snapshots(SnapshotSettings.in(directory)).start()) {
                    reports.addAll(system.restoreReport());
                    assertThat(states(system)).isEqualTo(withoutCompanions(states(uninterrupted)));
                    version.work(system, ++seed);
                    ROWS.work(uninterrupted, seed);
                }
            }
        }

        assertThat(reports).filteredOn(line -> line.startsWith("Lorry"))
                .map(line -> line.replaceFirst("\\d+ ", ""))
                .containsExactly("Lorry: instances converted", "Lorry: now stored in columns",
                        "Lorry: instances unchanged", "Lorry: instances converted", "Lorry: now stored in rows");
    }

    @Test
    void aKeyMayFillSeveralColumns() {
        try (Engine system = new ActorSystemBuilder().actorType(Parcel.class).start()) {
            Map<Id<Parcel>, Parcel.Label> packed = new HashMap<>();
            for (int i = 0; i < 100; i++) {
                Parcel.Label label = new Parcel.Label(new UUID(i % 5, i / 5 % 5), i / 25);
                packed.put(system.findOrSpawn(new Parcel.Pack(label)).join(), label);
            }

            assertThat(packed).hasSize(100).allSatisfy((id, label) -> {
                assertThat(system.find(new KeyAddress<>(Parcel.class, label)).join()).contains(id);
                assertThat(system.ask(id, new Parcel.Read()).join()).isEqualTo(label);
            });
        }
    }

    @Test
    void aNumberCannotLieInTwoColumns() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new StateLayout(List.of(StateField.of("seen", FieldKind.INSTANT, 12)), 24, true))
                .withMessage("Field seen at 12 has a number in two columns");
    }
}
