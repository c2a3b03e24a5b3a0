package io.kay.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.LimitExceededException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.internal.dispatch.plain.CallChecks;

class CallChecksTest {

    @ActorType
    public static class Relay {

        private World world;
        @Key private int number;
        private int heard;

        public void pass() { world.send(Relay.class, number, Relay::hear); }

        public void hear() { heard++; }

        public int heard() { return heard; }
    }

    @Test
    void aNewConstraintDoesNotChangeWhatAJournalReplays(@TempDir Path folder) {
        ActorSystemBuilder builder = new ActorSystemBuilder().actorType(Relay.class)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .failurePolicy(FailurePolicy.PANIC)
                .snapshots(SnapshotSettings.in(folder).onShutdown(false));
        KilledJournals.unpack("relay", folder); // has one call of pass
        Class<?> hear = Calls.message(Relay.class, Relay::hear).getClass();
        builder.launcher().callChecks(new CallChecks(() -> CallChecks.Rules.ofArguments(Map.of(hear, _ -> {
            throw new LimitExceededException.Violation("too loud");
        }))));

        try (ActorSystem system = builder.commits(true).start()) {
            Relay relay = system.actors(Relay.class).of(1);
            assertThatThrownBy(relay::pass).hasMessageContaining("too loud");
            assertThat(relay.heard()).isOne();
        }
    }
}
