package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.simulation.ClockProbe;
import io.kay.upgrade.Parcels.First;
import io.kay.upgrade.Parcels.Parcel.Lose;
import io.kay.upgrade.Parcels.Parcel.Scan;
import io.kay.upgrade.Parcels.Second;
import io.kay.upgrade.Parcels.Third;

/** Wherever a single system stores a message, the next version converts, refuses or discards it. */
class StoredMessagesTest {

    private static final Duration DELAY = Duration.ofSeconds(1);
    private static final KeyAddress<First> KEY = new KeyAddress<>(First.class, "A");
    private static final Second.Pack PACK = new Second.Pack(30, "C");
    private static final Scan JAM = new Scan(1);
    private static final String SHIP = First.Ship.class.getName();

    @TempDir private Path directory;
    @AutoClose private final Depot depot = new Depot();

    /** Where messages are stored, what a refusal calls that, and what the second version then handles. */
    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list of records
    enum Place {
        UNREAD("an inbox of Box", JAM, Second.SHIP, new Scan(2)),
        UNREAD_BY_KEY("an inbox of Box", JAM, Second.SHIP),
        UNREAD_BIRTH("an inbox of Box", JAM, PACK),
        UNREAD_WITH_BIRTH("an inbox of Box", JAM, PACK, Second.SHIP),
        DEFERRED("an inbox of Box", JAM, Second.SHIP, new Scan(2)),
        PANIC("an unresolved panic of Box", Second.SHIP),
        PANIC_OF_BIRTH("an unresolved panic of Box", PACK),
        BROADCAST("an unfinished broadcast to Box", Second.SHIP),
        OR_ELSE_SEND("the orElseSend of a reply", Second.SHIP),
        TIMER("timer \"#", Second.SHIP),
        TIMER_BY_KEY("timer \"#", Second.SHIP),
        NAMED_TIMER("timer \"pick-up\"", Second.SHIP, Second.SHIP),
        JOURNAL("The journal", Second.SHIP, new Scan(2)),
        JOURNAL_WITH_BIRTH("The journal", PACK, Second.SHIP),
        JOURNAL_NAMED_TIMER("timer \"pick-up\"", Second.SHIP, Second.SHIP),
        JOURNAL_SKIPPED_PANIC("The journal", new Scan(2)),
        JOURNAL_CANCELLED_TIMER("timer"),
        JOURNAL_FIRED_TIMER("timer", Second.SHIP);

        final String text;
        final List<Object> handled;

        Place(String text, Object... handled) {
            this.text = text;
            this.handled = List.of(handled);
        }
    }

    private ActorSystemBuilder builder(Class<?> version, String... discarded) {
        return depot.builder(version, directory, discarded)
                .failurePolicy(FailurePolicy.PANIC);
    }

    private void store(Place place) {
        if (place.name().startsWith("JOURNAL")) {
            String journal = "boxes-" + place.name().toLowerCase(Locale.ROOT).replace('_', '-');
            long ended = Long.parseLong(KilledJournals.unpack(journal, directory).getFirst());
            ClockProbe.skip(depot.simulation, Duration.ofNanos(ended - depot.simulation.time()));
        } else {
            fill(depot.start(builder(First.class).snapshots(SnapshotSettings.in(directory))
                    .panicScope(place == Place.DEFERRED ? PanicScope.INSTANCE : PanicScope.SYSTEM)), place);
        }
    }

    private void fill(Engine system, Place place) {
        Id<First> box = system.findOrSpawn(new First.Pack("A", 10)).join();
        system.findOrSpawn(new First.Pack("B", 20)).join();
        depot.log.failing = true;
        if (place.handled.contains(JAM)) {
            system.send(box, JAM);
        }
        send(place, system, box);
        depot.settle();
        depot.stop(system);
    }

    private void send(Place place, Engine system, Id<First> box) {
        switch (place) {
            case UNREAD, DEFERRED -> {
                system.send(box, First.SHIP);
                system.send(box, new Scan(2));
            }
            case UNREAD_BY_KEY, PANIC -> system.send(KEY, First.SHIP);
            case UNREAD_BIRTH, PANIC_OF_BIRTH -> {
                var _ = system.findOrSpawn(new First.Pack("C", 30));
            }
            case UNREAD_WITH_BIRTH -> system.send(new First.Pack("C", 30), First.SHIP);
            case BROADCAST -> {
                system.send(system.all(First.class), First.SHIP);
                depot.settle();
                system.send(box, new Lose()); // so that the message of its panic is not restored
            }
            case OR_ELSE_SEND -> system.send(box, new First.Await());
            case TIMER -> system.sendAfter(DELAY, box, First.SHIP);
            case TIMER_BY_KEY -> system.sendAfter(DELAY, KEY, First.SHIP);
            case NAMED_TIMER -> system.timer("pick-up").sendEvery(DELAY, box, First.SHIP);
            default -> throw new IllegalArgumentException(place + " is in a stored journal");
        }
    }

    private Engine run(ActorSystemBuilder builder) {
        Engine system = depot.start(builder);
        depot.advance(Duration.ofMillis(2_500));
        assertThat(system.panics()).isEmpty();
        return system;
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void aMessageIsConverted(Place place) {
        store(place);

        run(builder(Second.class));

        assertThat(depot.log.handled).isEqualTo(place.handled);
    }

    @Slow
    @ParameterizedTest
    @EnumSource
    void aRefusalNamesThePlaceAndASettingThatHelpsAndChangesNothing(Place place) throws IOException {
        store(place);
        Map<Path, Integer> files = files();

        assertThatThrownBy(builder(Third.class)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll(place.text, "was int and is now", "add io.kay.upgrade.Parcels.First.",
                        " to kay.snapshot.discard-messages")
                .hasMessageNotContaining("secret");
        assertThat(files()).isEqualTo(files);

        Engine system = run(builder(Third.class, "io.kay.upgrade.Parcels.First.Ship", "Pack"));
        assertThat(depot.log.handled).isEqualTo(place.handled.stream().filter(Scan.class::isInstance).toList());
        assertThat(system.timers()).isEmpty();
        assertThat(system.actors(Third.class).find("B").join()).isPresent();
        assertThat(system.actors(Third.class).find("C").join()).isEmpty();
    }

    /** A lone birth is refused here: the send before it returns only after the panic. */
    @ParameterizedTest
    @EnumSource(names = {"JOURNAL.*", "UNREAD_BIRTH"}, mode = EnumSource.Mode.MATCH_NONE)
    void aCommittedMessageIsRefusedOrConverted(Place place) {
        Engine first = depot.start(depot.builder(First.class, directory)
                .commits(true)
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(place == Place.DEFERRED ? PanicScope.INSTANCE : PanicScope.SYSTEM));
        fill(first, place);

        assertThatThrownBy(depot.builder(Third.class, directory)::dryRun).hasMessageContaining("was int and is now");
        Engine second = depot.start(depot.builder(Second.class, directory).commits(true));
        second.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
        depot.advance(Duration.ofMillis(2_500));

        assertThat(depot.log.handled).isEqualTo(place.handled);
    }

    private Map<Path, Integer> files() throws IOException {
        Map<Path, Integer> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(path -> Files.isRegularFile(path) && !path.endsWith("lock")).toList()) {
                files.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    @ParameterizedTest
    @EnumSource(names = {"TIMER", "JOURNAL"})
    void theDryRunReportsEachChangeAndEachDiscard(Place place) throws IOException {
        store(place);
        Map<Path, Integer> files = files();

        assertThat(builder(Second.class).dryRun()).contains(SHIP + ": 1 messages converted",
                SHIP + ": is now called " + Second.Ship.class.getName(), SHIP + ": round is now called turn",
                SHIP + ": turn was int and is now long", SHIP + ": reason is new and starts as absent");
        assertThat(builder(Second.class, SHIP).dryRun()).contains(SHIP + ": 1 messages discarded");
        assertThat(files()).isEqualTo(files);
    }

    @Test
    void aSettingThatIsLeftInPlaceSparesTheMessagesOfTheRunningVersion() {
        store(Place.TIMER);

        run(builder(First.class, SHIP));

        assertThat(depot.log.handled).containsExactly(First.SHIP);
    }

    @Test
    void aSkippedMessageThatAReplayWouldNotRecogniseIsRefused() {
        KilledJournals.unpack("boxes-skipped-birth", directory);

        assertThatThrownBy(builder(Second.class)::dryRun).hasMessageContaining("was skipped after a panic");
    }

    @Test
    void withoutASnapshotTheDryRunReportsTheJournal() {
        KilledJournals.unpack("boxes-without-snapshot", directory);

        assertThat(builder(Second.class).dryRun()).contains("There is no snapshot", SHIP + ": 1 messages converted");
    }

    @Test
    void startUpCodeFindsAConvertedNamedTimerEqual() {
        store(Place.NAMED_TIMER);
        Engine system = depot.start(builder(Second.class));
        depot.advance(Duration.ofMillis(700));

        system.timer("pick-up").sendEvery(DELAY, system.findOrSpawn(new Second.Pack(0, "A")).join(), Second.SHIP);
        depot.advance(Duration.ofMillis(700));

        assertThat(depot.log.handled).containsExactly(Second.SHIP);
    }

    @ActorType(name = "Box")
    abstract static class Strict implements Actor<Strict> {

        @Formerly("Parcels.First.Ship")
        record Ship(String note, int pieces) implements Message<Strict> {
            Ship {
                if (pieces < 1) {
                    throw new IllegalArgumentException(note);
                }
            }
        }

        @Receive
        void ship(Ship ship) {}
    }

    @Test
    void theDryRunConstructsEachConvertedMessage() {
        store(Place.TIMER);

        assertThatThrownBy(builder(Strict.class)::dryRun).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("rejects the converted values with java.lang.IllegalArgumentException")
                .hasMessageNotContaining("secret");
    }

    @ActorType(name = "Box")
    abstract static class Repeatable implements Actor<Repeatable> {

        @Formerly("Parcels.First.Ship")
        record Ship(@RequestId UUID request) implements Message<Repeatable> {}

        @Receive
        void ship(Ship ship) {}
    }

    @Test
    void storedMessagesDoNotBecomeRepetitionsOfEachOther() {
        store(Place.TIMER);

        assertThatThrownBy(builder(Repeatable.class)::dryRun).hasMessageContaining("the new @RequestId request");
    }

    @Test
    void twoClassesCannotShareAFormerName() {
        store(Place.TIMER);

        assertThatThrownBy(builder(Second.class).actorType(Crate.class)::dryRun)
                .hasMessageContaining("is the @Formerly of several classes");
    }

    @ActorType
    abstract static class Crate implements Actor<Crate> {

        @Formerly("Parcels.First.Ship")
        record Ship() implements Message<Crate> {}

        @Receive
        void ship(Ship ship) {}
    }

    @ActorType(name = "Box")
    abstract static class Deaf implements Actor<Deaf> {}

    @Test
    void aMessageWithoutAClassOrAHandlerIsRefusedOrDiscarded() {
        store(Place.TIMER);

        assertThatThrownBy(builder(Deaf.class)::dryRun)
                .hasMessageContaining("@Formerly(\"io.kay.upgrade.Parcels.First.Ship\")");
        assertThatThrownBy(builder(Deaf.class).actorType(Crate.class)::dryRun)
                .hasMessageContainingAll("no longer has a handler", "kay.snapshot.discard-messages");
        assertThat(builder(Deaf.class, "First.Ship").discardFields(Set.of("Box.code")).dryRun())
                .contains(SHIP + ": 1 messages discarded");
    }

    @Test
    void aShortNameDiscardsNothingIfItMeansSeveralClasses() {
        depot.saveAndStop(depot.start(builder(First.class).actorType(Crate.class)));

        assertThatThrownBy(builder(First.class, "Ship")::dryRun)
                .hasMessageContainingAll("means several classes", SHIP, Crate.Ship.class.getName());
    }
}
