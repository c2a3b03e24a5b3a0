package io.kay.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.UnknownActorTypeException;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;

/** How a type gets its policy, and what the policy cannot be combined with. */
class FailurePolicyTest {

    @ActorType
    abstract static class PlainDivider implements Actor<PlainDivider> {

        record Start() implements Spawning<PlainDivider> {}

        record Divide(int by) implements Question<PlainDivider, Integer> {}

        @Spawn
        void start(Start start) {}

        @Receive
        int divide(Divide divide) {
            return 1 / divide.by();
        }
    }

    private final Stage stage = new Stage();
    @TempDir private Path directory;

    private ActorSystemBuilder builder() {
        stage.fails(1);
        return stage.builder().actorType(PlainDivider.class).workers(1).askTimeout(Duration.ofMinutes(1));
    }

    private static boolean undoes(ActorSystemBuilder builder, Class<?> type) {
        try (Engine system = builder.start()) {
            return (type == Doer.class ? system.ask(system.spawn(new Doer.Begin(0)), new Doer.Ask(1))
                    : system.ask(system.spawn(new PlainDivider.Start()), new PlainDivider.Divide(0)))
                    .handle((_, failure) -> failure instanceof HandlerFailedException)
                    .join();
        }
    }

    @Test
    void aSettingForTheTypeOverridesItsAnnotationAndThatTheSettingForAll() {
        assertThat(undoes(builder(), PlainDivider.class)).isTrue();
        assertThat(undoes(builder().failurePolicy(FailurePolicy.PANIC), PlainDivider.class)).isFalse();
        assertThat(undoes(builder().failurePolicy("plain-divider", FailurePolicy.PANIC), PlainDivider.class)).isFalse();
        assertThat(
                undoes(builder().failurePolicy(FailurePolicy.PANIC).failurePolicy("PlainDivider", FailurePolicy.UNDO),
                        PlainDivider.class))
                .isTrue();
        assertThat(undoes(builder().failurePolicy(FailurePolicy.PANIC), Doer.class)).isTrue();
        assertThat(undoes(builder().failurePolicy("Doer", FailurePolicy.PANIC), Doer.class)).isFalse();
    }

    @Test
    void anUnknownTypeIsRefused() {
        assertThatThrownBy(builder().failurePolicy("Doar", FailurePolicy.UNDO)::start)
                .isInstanceOf(UnknownActorTypeException.class)
                .hasMessageContainingAll("A failure policy", "Doar", "Doer");
        assertThatThrownBy(builder().keepOrder("Doar", true)::start).hasMessageContainingAll("keepOrder", "Doar");
    }

    private ActorSystemBuilder withoutPolicy() {
        return builder().failurePolicy("Doer", FailurePolicy.PANIC).failurePolicy("Account", FailurePolicy.PANIC);
    }

    @Test
    @Slow
    void anOldJournalMustBeReplayedWithoutThePolicy() {
        Id<Doer> doer = Id.parse(KilledJournals.unpack("doer", directory).getFirst());
        SnapshotSettings snapshots = SnapshotSettings.in(directory);

        assertThatThrownBy(builder().snapshots(snapshots).commits(true)::start)
                .hasMessageContainingAll("journal to replay", "kay.failures.types.Account.policy=panic");

        withoutPolicy().snapshots(snapshots).commits(true).start().close();
        try (Engine system = builder().snapshots(snapshots).commits(true).start()) {
            assertThat(system.ask(doer, new Doer.Calls()).join()).isEqualTo(2);
        }
    }
}
