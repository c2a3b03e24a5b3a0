package io.kay.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.route.KeySchema;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.keys.Seats.Equivalent;
import io.kay.keys.Seats.First;
import io.kay.keys.Seats.Hall;
import io.kay.keys.Seats.Keyless;
import io.kay.keys.Seats.Moved;
import io.kay.keys.Seats.Place;
import io.kay.keys.Seats.Pokable;
import io.kay.keys.Seats.Reordered;
import io.kay.link.DomainIdentity;

/** A version in which the bytes of a key mean something else rebuilds the index or refuses, like its dry run. */
@Slow
class ChangedKeyTest {

    private static final int SEATS = 40;
    private static final String WAS = "was (place.hall text, place.row number, place.number number) and is now ";

    @TempDir private Path directory;

    private ActorSystemBuilder builder(Class<?> version, int partitions) {
        return new ActorSystemBuilder().workers(1)
                .partitions(partitions)
                .actorType(version)
                .discardFields(Set.of("Seat.code"))
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .failurePolicy(FailurePolicy.PANIC);
    }

    private static Place place(int number) {
        return new Place(Hall.EAST, 1, number);
    }

    private static Object spot(int number) {
        return new Equivalent.Spot(Equivalent.Wing.EAST, 1, number);
    }

    private static List<Long> spawn(Engine system) {
        return IntStream.range(0, SEATS)
                .mapToObj(i -> system.findOrSpawn(new First.Birth(place(i))).join().bits())
                .toList();
    }

    private static List<Long> store(ActorSystemBuilder builder) {
        try (Engine system = builder.start()) {
            List<Long> ids = spawn(system);
            system.snapshot().join();
            return ids;
        }
    }

    private List<Long> find(Class<?> version, int partitions, IntFunction<Object> key) {
        try (Engine system = builder(version, partitions).start()) {
            return IntStream.range(0, SEATS)
                    .mapToObj(i -> system.find(new KeyAddress<>(version, key.apply(i))).join().orElseThrow().bits())
                    .toList();
        }
    }

    private static void assertRefused(ActorSystemBuilder builder, String... texts) {
        Throwable ofDryRun = catchThrowable(builder::dryRun);

        assertThat(ofDryRun).isInstanceOf(SnapshotException.class).hasMessageContainingAll(texts);
        assertThatThrownBy(builder::start).hasToString(String.valueOf(ofDryRun));
    }

    /** Later versions of kay must read these texts. */
    @Test
    void aSnapshotListsTheKeyInAFixedForm() {
        String schema = "spot.hall|place.hall text 0, spot.line|spot.row|place.line|place.row number 0,"
                + " spot.number|place.number number 0";
        String snapshot;
        try (Engine system = builder(Equivalent.class, 1).start()) {
            snapshot = system.snapshot().join().name();
        }

        assertThat(SnapshotReader.open(directory.resolve(snapshot)).manifest().messageTypes()).last()
                .isEqualTo(new Manifest.MessageEntry((short) 3, "key of Seat", schema));
        assertThat(KeySchema.parse(schema)).isEqualTo(KeySchema.of(ActorTypeDefinitions.of(Equivalent.class)));
        StateLayout others = new StateLayout(
                List.of(StateField.of("key.a", FieldKind.UUID, 8), StateField.text("key.b", 24, 2)), 32);
        assertThat(KeySchema.parse("key.a uuid 0, key.b text 2")).isEqualTo(KeySchema.of(others, "key"));
    }

    @Test
    void aSinglePartitionIsIndexedByItsNewKey() {
        List<Long> ids = store(builder(First.class, 1));

        assertThat(builder(Moved.class, 1).dryRun()).containsExactly("Seat: 40 instances converted",
                "Seat: the key " + WAS + "(code text)");
        assertThat(find(Moved.class, 1, i -> "code " + i)).isEqualTo(ids);
        assertThat(find(Reordered.class, 1, i -> new Reordered.Turned(Hall.EAST, i, 1))).isEqualTo(ids);
        assertThat(builder(Keyless.class, 1).dryRun()).contains("Seat: the key " + WAS + "none");
    }

    @ParameterizedTest
    @ValueSource(classes = {Moved.class, Reordered.class})
    void severalPartitionsRefuseANewKeyAndStayAsTheyWere(Class<?> version) {
        List<Long> ids = store(builder(First.class, 4));

        assertRefused(builder(version, 4), WAS, "Keep the key as it was");

        assertThat(find(First.class, 4, ChangedKeyTest::place)).isEqualTo(ids);
    }

    @Test
    void aDomainOfAClusterRefusesANewKey() {
        store(builder(First.class, 1).domain(new DomainIdentity(0, 1, 1, Map.of())));

        assertRefused(builder(Moved.class, 1).domain(new DomainIdentity(0, 2, 2, Map.of())), WAS, "In a cluster");
    }

    @Test
    void theAdviceFitsTheChange() {
        store(builder(First.class, 1));

        assertRefused(builder(Seats.Renamed.class, 1), "annotate spot with @Formerly(\"place\")");
        assertRefused(builder(Seats.PartRenamed.class, 1), "annotate line with @Formerly(\"row\")");
        assertRefused(builder(Seats.Retyped.class, 1), "place.row was int", "A key cannot change its type");
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal", "snapshot"})
    void aStoredMessageByKeyNeedsAKeyThatMeansTheSame(String file) {
        if (file.equals("journal")) {
            KilledJournals.unpack("seats-by-key", directory);
        } else {
            List<Long> ids = store(builder(First.class, 1));
            try (Engine system = builder(First.class, 1).start()) {
                system.send(new Id<Pokable>(ids.getFirst()), new Pokable.Jam());
                system.send(new KeyAddress<>(First.class, place(2)), new Pokable.Poke());
                system.snapshot().join();
            }
        }

        for (Class<?> version : List.of(Moved.class, Reordered.class, Keyless.class)) {
            assertRefused(builder(version, 1), "The " + file + " contains unread messages", "Poke by key", WAS);
        }
        assertThat(builder(Equivalent.class, 1).dryRun()).noneMatch(line -> line.contains("the key"));
    }

    @Test
    void newNamesWiderNumbersAndReorderedConstantsKeepTheKey() {
        List<Long> ids = store(builder(First.class, 4));

        assertThat(find(Equivalent.class, 4, ChangedKeyTest::spot)).isEqualTo(ids);
    }

    @Test
    void birthsInAJournalWithoutASnapshotRefuseMorePartitions() {
        List<Long> ids = KilledJournals.unpack("seats-born", directory).stream().map(Long::valueOf).toList();

        assertRefused(builder(First.class, 4), "fewer than its 4 partitions", "kay.partitions");

        assertThat(find(First.class, 2, ChangedKeyTest::place)).isEqualTo(ids);
    }
}
