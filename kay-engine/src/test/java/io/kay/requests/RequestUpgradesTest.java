package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RequestConflictException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;

/** A start is refused if the retry of a remembered request would take effect again, unless a setting allows that. */
@Slow
class RequestUpgradesTest {

    private static final String BEFORE = "io.kay.requests.RequestUpgradesTest.Before.";

    @TempDir private Path directory;

    @ActorType(name = "Desk", partitions = 1)
    abstract static class Before implements Actor<Before> {

        record Open(@Key String name) implements KeyedSpawning<Before> {}

        record Close() implements Message<Before> {}

        record Removed(@RequestId long id) implements Message<Before> {}

        record Added(long id) implements Message<Before> {}

        record Moved(@RequestId long id, long other) implements Message<Before> {}

        record Retyped(@RequestId long id) implements Message<Before> {}

        record Longer(@RequestId(keep = "1h") long id) implements Message<Before> {}

        record Renamed(@RequestId long id) implements Question<Before, Integer> {}

        record Grown(@RequestId long id) implements Question<Before, Integer> {}

        @Key
        abstract String name();

        @Spawn
        void open(Open open) {}

        @Receive
        Fate close(Close close) {
            return Fate.DIE;
        }

        @Receive
        void removed(Removed message) {}

        @Receive
        void added(Added message) {}

        @Receive
        void moved(Moved message) {}

        @Receive
        void retyped(Retyped message) {}

        @Receive
        void longer(Longer message) {}

        @Receive
        int renamed(Renamed question) {
            return 1;
        }

        @Receive
        int grown(Grown question) {
            return 1;
        }
    }

    @ActorType(name = "Desk", partitions = 1)
    abstract static class After implements Actor<After> {

        @Formerly(BEFORE + "Open")
        record Open(@Key String name) implements KeyedSpawning<After> {}

        @Formerly(BEFORE + "Removed")
        record Removed(long id) implements Message<After> {}

        @Formerly(BEFORE + "Added")
        record Added(@RequestId long id) implements Message<After> {}

        @Formerly(BEFORE + "Moved")
        record Moved(long id, @RequestId long other) implements Message<After> {}

        @Formerly(BEFORE + "Retyped")
        record Retyped(@RequestId UUID id) implements Message<After> {}

        @Formerly(BEFORE + "Longer")
        record Longer(@RequestId(keep = "2h") long id) implements Message<After> {}

        record Unrelated(@RequestId long id) implements Question<After, Integer> {}

        @Formerly(BEFORE + "Grown")
        record Grown(List<String> notes, @Formerly("id") @RequestId long request) implements Question<After, Long> {}

        @Key
        abstract String name();

        @Spawn
        void open(Open open) {}

        @Receive
        void removed(Removed message) {}

        @Receive
        void added(Added message) {}

        @Receive
        void moved(Moved message) {}

        @Receive
        void retyped(Retyped message) {}

        @Receive
        void longer(Longer message) {}

        @Receive
        int unrelated(Unrelated question) {
            return 2;
        }

        @Receive
        long grown(Grown question) {
            return 2;
        }
    }

    @ActorType(name = "Desk", partitions = 1)
    abstract static class Without implements Actor<Without> {

        record Open(@Key String name) implements KeyedSpawning<Without> {}

        @Key
        abstract String name();

        @Spawn
        void open(Open open) {}
    }

    private ActorSystemBuilder builder(Class<?> version) {
        return new ActorSystemBuilder().actorType(version)
                .discardFields(Set.of("Desk.requests"))
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(directory));
    }

    private void store(List<Message<Before>> messages) {
        try (ActorSystem system = builder(Before.class).start()) {
            messages.forEach(message -> system.send(new Before.Open("desk"), message));
            system.stop(Duration.ofMinutes(1)); // close() would store unread what is not handled yet
        }
    }

    private void storeAll(boolean dies) {
        store(List.of(new Before.Removed(1), new Before.Removed(2), new Before.Added(3), new Before.Moved(4, 5),
                new Before.Retyped(6), new Before.Longer(7), new Before.Renamed(8), new Before.Grown(9),
                dies ? new Before.Close() : new Before.Added(3)));
    }

    private List<String> warnings(Class<?> version) {
        try (CapturedLog log = new CapturedLog()) {
            builder(version).start().close();
            return log.warnings();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachChangeThatLosesRequestsIsAWarningAndInTheDryRun(boolean dies) {
        storeAll(dies);
        List<String> expected = List.of(".*2 requests .*Removed, which has no @RequestId any longer.*",
                ".*Added has gained a @RequestId.*", ".*1 requests .*Moved, .* another component and is now other.*",
                ".*1 requests .*Retyped, whose @RequestId was long and is now uuid.*",
                ".*1 requests .*Longer, whose keep was PT1H and is now PT2H.*",
                ".*1 requests .*Renamed, which it no longer handles.*@Formerly.*");

        assertThatThrownBy(builder(After.class).discardFields(Set.of())::start)
                .hasMessageContaining("kay.snapshot.discard-fields=Desk.requests");
        List<String> dryRun = builder(After.class).dryRun();
        List<String> warnings = warnings(After.class);

        assertThat(expected).allSatisfy(pattern -> {
            assertThat(dryRun).anyMatch(line -> line.matches(pattern));
            assertThat(warnings).anyMatch(line -> line.matches(pattern));
        });
        assertThat(warnings).noneMatch(line -> line.contains("Grown") || line.contains("Unrelated"));
        assertThat(warnings(After.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangedQuestionGetsItsConvertedAnswerAndAnUnknownOneIsNotHandled(boolean dies) {
        storeAll(dies);

        try (ActorSystem system = builder(After.class).start()) {
            After.Open desk = new After.Open("desk");
            assertThat(system.ask(desk, new After.Grown(List.of("new"), 9)).join()).isOne();
            assertThatThrownBy(system.ask(desk, new After.Unrelated(8))::join).cause()
                    .isInstanceOf(RequestConflictException.class)
                    .hasMessageContaining("@Formerly");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removingTheLastRequestIdNeedsTheSetting(boolean dies) {
        storeAll(dies);

        assertThatThrownBy(builder(Without.class).discardFields(Set.of())::start)
                .hasMessageContainingAll("@RequestId", "kay.snapshot.discard-fields=Desk.requests");
        assertThat(warnings(Without.class)).anyMatch(line -> line.contains("it remembers are forgotten"));
    }

    @Test
    void removingATypeWithOnlyDeadInstancesNeedsItsSetting() {
        storeAll(true);

        assertThatThrownBy(builder(Clerk.class)::start)
                .hasMessageContainingAll("Desk (request ids)", "kay.snapshot.discard-types=Desk");
        assertThat(builder(Clerk.class).snapshots(SnapshotSettings.in(directory).discardTypes(Set.of("Desk")))
                .dryRun()).anyMatch(line -> line.contains("dead instances are forgotten"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removingOneRequestIdIsRefusedOnlyIfItsRequestsAreRemembered(boolean dies) {
        store(List.of(new Before.Grown(1)));
        assertThat(builder(After.class).discardFields(Set.of()).dryRun())
                .noneMatch(line -> line.contains("Removed"));
        store(List.of(new Before.Removed(2), dies ? new Before.Close() : new Before.Added(3)));

        assertThatThrownBy(builder(After.class).discardFields(Set.of())::start).hasMessageContainingAll(
                "1 requests", "Removed, which has no @RequestId", "kay.snapshot.discard-fields=Desk.requests");

        builder(After.class).start().close();
        assertThat(builder(After.class).discardFields(Set.of()).actorType(Clerk.class).dryRun())
                .as("a later release is not asked again")
                .noneMatch(line -> line.contains("Removed"));
    }

    @ParameterizedTest
    @ValueSource(classes = {Before.Removed.class, Before.Moved.class, Before.Added.class})
    void aJournalIsNotReplayedUnderAnotherRule(Class<?> message) {
        KilledJournals.unpack("request-" + message.getSimpleName().toLowerCase(Locale.ROOT), directory);

        assertThatThrownBy(builder(After.class)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll(message.getName(), "@RequestId", "Start the version that wrote");
    }

    @Test
    void aJournalWithAnotherKeepIsReplayedWithAWarning() {
        KilledJournals.unpack("request-longer", directory);

        assertThat(warnings(After.class)).anyMatch(line -> line.contains("keep was PT1H and is now PT2H"));
    }
}
