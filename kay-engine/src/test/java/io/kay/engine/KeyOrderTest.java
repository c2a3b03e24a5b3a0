package io.kay.engine;

import static io.kay.engine.Tills.NAME;
import static io.kay.engine.Tills.OTHER;
import static io.kay.engine.Tills.PAY;
import static io.kay.engine.Tills.failure;
import static io.kay.engine.Tills.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.PanicScope;
import io.kay.QueuedBehindPanicException;
import io.kay.SnapshotSettings;

/** Operations by key happen in the order of their sender, wherever the key lives. */
class KeyOrderTest {

    private static final int KEYS = 16;

    /** With a second generation, the first domain passes on about half of the keys. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void findSeesWhatWasSentBeforeAndNothingThatIsSentAfter(boolean fromFar, boolean grown) {
        try (Tills t = new Tills(PanicScope.TYPE)) {
            t.share(grown ? List.of(List.of(1), List.of(2)) : List.of(List.of(1)));
            ActorSystem from = fromFar ? t.far : t.home;
            List<Integer> domains = new ArrayList<>();
            for (int i = 0; i < KEYS; i++) {
                Till.Open birth = new Till.Open("till " + i);
                KeyAddress<Till> key = new KeyAddress<>(Till.class, birth.name());
                Id<Till> first = get(from.findOrSpawn(birth));
                domains.add(Id.domain(first.bits()));

                var found = t.behindHandler(false, () -> {
                    var before = from.find(key);
                    from.send(key, new Till.Shut());
                    var between = from.find(key);
                    from.send(birth, PAY);
                    return List.of(before, between, from.find(key));
                });

                Id<Till> second = get(from.findOrSpawn(birth));
                assertThat(second).isNotEqualTo(first);
                assertThat(found).map(Tills::get)
                        .containsExactly(Optional.of(first), Optional.empty(), Optional.of(second));
            }
            assertThat(domains).hasSameElementsAs(grown ? List.of(1, 2) : List.of(1));
        }
    }

    @Test
    void findSeesWhatAnotherThreadHasSentBefore() {
        try (Tills t = new Tills(PanicScope.TYPE)) {
            for (int i = 0; i < KEYS; i++) {
                KeyAddress<Till> key = new KeyAddress<>(Till.class, OTHER);
                Id<Till> id = get(t.home.findOrSpawn(new Till.Open(OTHER)));
                Executor fresh = task -> Thread.ofVirtual().start(task);

                var found = t.behindHandler(false, () -> {
                    get(CompletableFuture.runAsync(() -> t.home.send(id, new Till.Shut()), fresh));
                    return t.home.find(key);
                });

                assertThat(get(found)).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(PanicScope.class)
    void findEndsBehindAPanicAndIsInOrderAgainFromTheResume(PanicScope scope) {
        try (Tills t = new Tills(scope)) {
            assertThat(get(t.behindHandler(true, () -> t.home.find(t.key)))).contains(t.till);
            t.home.send(t.key, new Till.Shut());
            assertThat(get(t.home.find(t.key))).contains(t.till);

            var _ = t.home.resume();

            assertThat(get(t.home.find(t.key))).isEmpty();
        }
    }

    @Test
    void aBirthWaitsBehindTheMessagesOfAPausedInstanceWithItsKey() {
        try (Tills t = new Tills(PanicScope.INSTANCE)) {
            assertThat(get(t.behindHandler(true, () -> t.home.findOrSpawn(new Till.Open(NAME))))).isEqualTo(t.till);
            t.home.send(t.key, new Till.Shut());
            t.home.send(new Till.OpenPaid(NAME), PAY);
            assertThat(failure(t.home.findOrSpawn(new Till.Open(NAME)))).isInstanceOf(QueuedBehindPanicException.class);

            get(t.home.resume());

            assertThat(get(t.home.ask(t.key, new Till.Payments()))).isEqualTo(2);
        }
    }

    @Test
    void aBirthThatWaitsSoSurvivesARestart(@TempDir Path directory) {
        KeyAddress<Till> key = new KeyAddress<>(Till.class, NAME);
        try (Engine system = Tills.builder(PanicScope.INSTANCE).snapshots(SnapshotSettings.in(directory)).start()) {
            system.send(new Till.Open(NAME), new Till.PayAndThrow(""));
            system.send(key, new Till.Shut());
            system.send(new Till.OpenPaid(NAME), PAY);
            get(system.find(key));
        }
        try (Engine system = Tills.builder(PanicScope.INSTANCE).snapshots(SnapshotSettings.in(directory)).start()) {
            get(system.find(key)); // the panic repeats first
            get(system.resume());

            assertThat(get(system.ask(key, new Till.Payments()))).isEqualTo(2);
        }
    }

    @Test
    void essentialMessagesByKeyWaitForTheirOwnBirthAndForNoLaterOne() {
        try (Tills t = new Tills(PanicScope.TYPE)) {
            KeyAddress<Till> key = new KeyAddress<>(Till.class, OTHER);
            assertThat(failure(t.home.ask(key, new Till.PayUrgently()))).isInstanceOf(NoSuchInstanceException.class);

            var second = t.behindHandler(false, () -> {
                t.home.send(key, new Till.PayUrgently());
                t.home.send(new Till.Open(OTHER), new Till.PayUrgently());
                return t.home.ask(key, new Till.PayUrgently());
            });

            assertThat(get(second)).isEqualTo(2);
        }
    }
}
