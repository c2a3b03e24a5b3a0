package io.kay.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.RequestConflictException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.upgrade.Backfill;
import io.kay.value.GeneratedKey;

/** After an upgrade, a request id still tells a repetition from another call. */
@Slow
@Promise(page = "docs/releases.md#roll-out", value = "Two versions agree on request ids")
class RepeatedRequestsTest {

    record Details(Optional<String> wish, @Nullable String note, Map<String, BigDecimal> prices, Map<UUID, Long> counts,
            Instant due, List<Character> marks, boolean urgent) {}

    private static final Details DETAILS =
            new Details(Optional.of("größer €"), "x", Map.of("a", new BigDecimal("1.50")),
                    Map.of(), Instant.ofEpochSecond(5, 6), List.of('a'), true);

    @ActorType(name = "Till")
    static class Before {
        @Key @GeneratedKey private long number;
        private int calls;

        public int pay(@RequestId long id, int cents, Details details, byte[] proof) { return ++calls; }

        public int tag(@RequestId long id, Set<String> tags) { return ++calls; }

        public int list(@RequestId long id, List<String> names) { return ++calls; }

        public int note(@RequestId long id, @Nullable String text) { return ++calls; }

        public int book(@RequestId long id, Map<UUID, Long> counts) { return ++calls; }

        public void open(int start) { calls = start; }
    }

    @ActorType(name = "Till")
    @Formerly("io.kay.versions.RepeatedRequestsTest.Before")
    static class After {
        @Key @GeneratedKey private long number;
        private int calls;

        public long pay(@RequestId long id, @Backfill("EUR") String currency, @Formerly("cents") BigDecimal amount,
                Details details, byte[] proof) {
            return ++calls;
        }

        public int tag(@RequestId long id, Set<String> tags, @Nullable String by) { return ++calls; }

        public int list(@RequestId long id, Set<String> names) { return ++calls; }

        public int note(@RequestId long id) { return ++calls; }

        public int book(@RequestId long id, Map<UUID, Long> counts, Optional<Set<String>> tags) { return ++calls; }

        public void open(int start, @Nullable String by) { calls = start; }
    }

    @TempDir private Path directory;

    private Engine start(Class<?> version) {
        return new ActorSystemBuilder().actorType(version)
                .workers(1)
                .partitions(1)
                .askTimeout(Duration.ofMinutes(2))
                .failurePolicy(FailurePolicy.UNDO)
                .snapshots(SnapshotSettings.in(directory))
                .start();
    }

    private static void assertConflict(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(RequestConflictException.class);
    }

    @Test
    void theContentIsComparedAsTheOldVersionHadItAlsoAfterAFurtherRestart() {
        byte[] proof = {1, 2};
        try (Engine system = start(Before.class)) {
            Before till = system.actors(Before.class).of(1L);
            till.pay(1, 50, DETAILS, proof);
            till.tag(2, Set.of("a", "b"));
            till.book(3, Map.of(new UUID(1, 2), 3L));
        }
        start(After.class).close();
        try (Engine system = start(After.class)) {
            After till = system.actors(After.class).of(1L);
            assertThat(till.pay(1, "EUR", new BigDecimal("50.0"), DETAILS, proof)).isOne();
            assertConflict(() -> till.pay(1, "USD", new BigDecimal("50"), DETAILS, proof));
            assertConflict(() -> till.pay(1, "EUR", new BigDecimal("51"), DETAILS, proof));
            assertThat(till.tag(2, Set.of("b", "a"), null)).isEqualTo(2);
            assertConflict(() -> till.tag(2, Set.of("a"), null));
            assertThat(till.book(3, Map.of(new UUID(1, 2), 3L), Optional.empty())).isEqualTo(3);
        }
    }

    @Test
    void aCallThatHasLostValuesCountsAsARepetition() {
        try (Engine system = start(Before.class)) {
            system.actors(Before.class).of(1L).list(1, List.of("a", "a"));
            system.actors(Before.class).of(1L).note(2, "lost");
        }
        try (Engine system = start(After.class)) {
            assertThat(system.restoreReport()).filteredOn(line -> line.contains("by id and class only")).hasSize(2);
            assertThat(system.actors(After.class).of(1L).list(1, Set.of("a"))).isOne();
            assertThat(system.actors(After.class).of(1L).note(2)).isEqualTo(2);
        }
    }

    @Test
    void aRepeatedCreationGetsItsKey() {
        Object key;
        try (Engine system = start(Before.class)) {
            key = system.actors(Before.class).create(Long.class, "a", till -> till.open(5));
        }
        try (Engine system = start(After.class)) {
            Object again = system.actors(After.class).create(Long.class, "a", till -> till.open(5, null));
            assertThat(again).isEqualTo(key);
            assertConflict(() -> system.actors(After.class).create(Long.class, "a", till -> till.open(6, null)));
        }
    }
}
