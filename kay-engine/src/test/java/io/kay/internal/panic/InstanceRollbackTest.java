package io.kay.internal.panic;

import static io.kay.internal.panic.Cabinet.CLOSED;
import static io.kay.internal.panic.Cabinet.REPAIRED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.PanickedException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.KeptPanics;
import io.kay.failure.FailurePolicy;
import io.kay.internal.panic.Cabinet.Build;
import io.kay.internal.panic.Cabinet.Change;
import io.kay.internal.panic.Cabinet.Count;
import io.kay.internal.panic.Cabinet.Ending;
import io.kay.internal.panic.Cabinet.Lamps;
import io.kay.internal.panic.Cabinet.Meddle;

/** A rollback restores each kind of state, and each companion is closed once, when no instance can have it again. */
class InstanceRollbackTest {

    private final Path directory;
    private final Engine system;
    private final Id<Cabinet> cabinet;
    private final Map<String, Object> before;

    InstanceRollbackTest(@TempDir Path directory) {
        CLOSED.clear();
        REPAIRED.set(false);
        this.directory = directory;
        system = start();
        cabinet = system.findOrSpawn(new Build("one", Ending.WELL)).join();
        before = state(system, cabinet);
    }

    private Engine start() {
        return new ActorSystemBuilder().workers(1)
                .failurePolicy(FailurePolicy.PANIC)
                .actorType(Cabinet.class)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .start();
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private static Map<String, Object> state(Engine engine, Id<Cabinet> id) {
        return new HashMap<>(engine.inspector().instance(id).join().orElseThrow().state());
    }

    private void panic(Question<Cabinet, Boolean> question) {
        assertThatThrownBy(system.ask(cabinet, question)::join).hasCauseInstanceOf(PanickedException.class);
    }

    private void resume(ResumeAction action) {
        REPAIRED.set(true);
        system.resume(_ -> true, action).join();
    }

    private void assertRolledBack(String... closed) {
        assertThat(system.ask(new KeyAddress<>(Cabinet.class, "one"), new Lamps()).join()).isEqualTo("ab-");
        assertThat(state(system, cabinet)).containsExactlyInAnyOrderEntriesOf(before);
        assertClosed(closed);
        CLOSED.clear();
        system.close();
        assertClosed("a", "b");
    }

    private static void assertClosed(String... names) {
        await().pollInterval(Duration.ofMillis(2))
                .untilAsserted(() -> assertThat(CLOSED).containsExactlyInAnyOrder(names));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ask", "collect", "askNext", "send", "broadcast"})
    void aRefusalRestoresEverything(String way) {
        Change change = new Change(Ending.REFUSAL);
        Id<Cabinet> all = system.all(Cabinet.class);

        switch (way) {
            case "ask" -> assertRefused(system.ask(cabinet, change));
            case "collect" -> assertRefused(system.collect(all, change, Collectors.toList()));
            case "askNext" -> assertRefused(system.askNext(all, change, AnswerPage.START, 9));
            case "send" -> system.send(cabinet, change);
            default -> system.send(all, change);
        }

        assertRolledBack("c", "d");
    }

    private static void assertRefused(CompletableFuture<?> answer) {
        assertThatThrownBy(answer::join).hasCauseInstanceOf(RefusedException.class);
    }

    @ParameterizedTest
    @EnumSource
    void aRetryOfAKeptCallRestoresEverythingWhateverAnEssentialHandlerDidMeanwhile(Ending ofEssential) {
        KeptPanics.in(system);
        panic(new Change(Ending.PANIC));
        system.ask(cabinet, new Meddle(ofEssential)).exceptionally(_ -> false).join();

        resume(ResumeAction.RETRY_MESSAGE);

        assertRolledBack("c", "d", "e");
    }

    @Test
    void aPanicRestoresEverything() {
        panic(new Change(Ending.PANIC));

        resume(ResumeAction.SKIP_MESSAGE);

        assertRolledBack("c", "d");
    }

    @Test
    void skippingAKeptCallClosesWhatTheHandlerHasGivenUp() {
        KeptPanics.in(system);
        panic(new Change(Ending.PANIC));

        resume(ResumeAction.SKIP_MESSAGE);

        assertThat(system.ask(cabinet, new Lamps()).join()).isEqualTo("c-d");
        assertClosed("a", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "death", "stop"})
    void anEndDuringAPanicClosesOldAndNewCompanions(String end) {
        panic(new Change(Ending.PANIC));

        switch (end) {
            case "kill" -> resume(ResumeAction.KILL_INSTANCE);
            case "death" -> system.send(cabinet, new Cabinet.Scrap());
            default -> system.close();
        }

        assertClosed("a", "b", "c", "d");
    }

    @Test
    void aRetriedBirthBeginsWithoutCompanions() {
        assertThatThrownBy(system.trySpawn(new Build("two", Ending.PANIC))::join)
                .hasCauseInstanceOf(PanickedException.class);

        resume(ResumeAction.RETRY_MESSAGE);

        assertThat(system.ask(new KeyAddress<>(Cabinet.class, "two"), new Lamps()).join()).isEqualTo("---");
        assertClosed("a", "b");
    }

    @Test
    void aRestartRestoresTheStateBeforeTheFirstOfTwoPanics() {
        KeptPanics.in(system);
        panic(new Change(Ending.PANIC));
        panic(new Meddle(Ending.PANIC));
        system.snapshot().join();
        system.close();
        REPAIRED.set(true);
        before.putAll(Map.of("replaced", false, "cleared", false));

        try (Engine restarted = start()) {
            assertThat(state(restarted, cabinet)).containsExactlyInAnyOrderEntriesOf(before);
        }
    }

    @Test
    void aMessageThatCannotBeReadRollsNoInstanceBackToTheStateOfAnother() {
        Id<Cabinet> second = system.findOrSpawn(new Build("two", Ending.WELL)).join();
        system.ask(second, new Change(Ending.WELL)).join();
        Cabinet.COUNTS_LEFT.set(2); // for the sender and the first instance

        assertRefused(system.collect(system.all(Cabinet.class), new Count(new int[] {10}), Collectors.toList()));

        assertThat(state(system, cabinet)).containsEntry("number", 11);
        assertThat(state(system, second)).containsEntry("number", 2);
    }

    @Test
    void aSetterThatThrowsStoresNoPartOfItsRecord() {
        assertThat(system.ask(cabinet, new Cabinet.Overfill()).join()).isEqualTo(new Cabinet.Item(1, "i1"));
    }
}
