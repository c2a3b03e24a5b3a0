package io.kay.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.PanickedException;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.KeptPanics;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;

/** Questions and awaited births that a restart finds unread fail as they would have before, although nobody waits. */
@Timeout(120)
class RestoredQuestionsTest {

    @ActorType(partitions = 1)
    @OnFailure(FailurePolicy.UNDO)
    abstract static class Share implements Actor<Share> {

        record Issue(@Key long divisor) implements KeyedSpawning<Share> {}

        record Divide(long divisor) implements Question<Share, Long> {}

        abstract @Key long divisor();

        abstract long cents();

        abstract void cents(long value);

        @Spawn
        void issue(Issue issue) {
            cents(100 / issue.divisor());
        }

        @Receive
        long divide(Divide divide) {
            cents(cents() / divide.divisor());
            return cents();
        }
    }

    /** Its panic pauses the system, so what it has asked for stays unread. */
    @ActorType
    abstract static class Broker implements Actor<Broker> {

        record Hire() implements Spawning<Broker> {}

        record Trade(Id<Share> share) implements Question<Broker, Long> {}

        @Spawn
        void hire(Hire hire) {}

        @Receive
        long trade(Trade trade, World world) {
            var _ = world.findOrSpawn(new Share.Issue(0));
            var _ = world.ask(trade.share(), new Share.Divide(0));
            var _ = world.ask(trade.share(), new Share.Divide(4));
            throw new IllegalStateException("on purpose");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theyAreNeitherParkedNorHoldTheirInstance(boolean keepOrder, @TempDir Path directory) {
        try (Engine kay = KeptPanics.in(builder(directory).start())) {
            Broker.Trade trade = new Broker.Trade(kay.findOrSpawn(new Share.Issue(1)).join());
            assertThatThrownBy(kay.ask(kay.spawn(new Broker.Hire()), trade)::join)
                    .hasCauseInstanceOf(PanickedException.class);
        }
        try (Engine kay = builder(directory).keepOrder("Share", keepOrder).park(Set.of("Trade")).start()) {
            assertThat(kay.ask(new KeyAddress<>(Share.class, 1L), new Share.Divide(1)).join()).isEqualTo(25);
            assertThat(kay.find(new KeyAddress<>(Share.class, 0L)).join()).isEmpty();
            assertThat(kay.panics()).isEmpty();
            assertThat(kay.parked().count(message -> message.type().equals("Share")).join()).isZero();
        }
    }

    private static ActorSystemBuilder builder(Path directory) {
        return new ActorSystemBuilder().actorType(Share.class)
                .failurePolicy(FailurePolicy.PANIC)
                .actorType(Broker.class)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(directory));
    }
}
