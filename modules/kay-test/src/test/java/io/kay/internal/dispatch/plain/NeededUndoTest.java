package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.PanickedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.subscription.Subscriptions;

/** A type that cannot work under the policy panic gets undo, or the start is refused. */
class NeededUndoTest {

    public record Line(String text) {}

    public abstract static class Speaker {

        private World world;

        public void say(String text) {
            world.emit(new Line(text));
        }
    }

    @ActorType
    public static class Chat extends Speaker {
        @Key private String name;
    }

    @ActorType
    @OnFailure(FailurePolicy.PANIC)
    public static class StrictChat extends Speaker {
        @Key private String name;
    }

    static final class Lines {

        private Lines() {}

        static void tell(World world, String text) {
            world.emit(new Line(text));
        }
    }

    @ActorType
    public static class Board {

        private World world;
        @Key private String name;

        public String pin(String text) {
            Lines.tell(world, text);
            return text;
        }
    }

    @ActorType
    public static class Cart {

        private World world;
        @Key private String name;

        public int buy() {
            world.send(Audit.class, "all", Audit::note);
            return world.of(Stock.class, "tea").take();
        }
    }

    @ActorType
    public static class Stock {

        @Key private String name;
        private int taken;

        public int take() {
            return ++taken;
        }
    }

    @ActorType
    public static class Audit {

        @Key private String name;
        private int notes;

        public void note() {
            notes++;
        }

        public int divide(int by) {
            return notes / by;
        }
    }

    private static ActorSystemBuilder underPanic(Class<?>... types) {
        ActorSystemBuilder builder = new ActorSystemBuilder().failurePolicy(FailurePolicy.PANIC)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1));
        Stream.of(types).forEach(builder::actorType);
        return builder;
    }

    @Test
    void aTypeEmitsByAnInheritedMethodOrAHelper() {
        try (Engine system = underPanic(Chat.class, Board.class).start()) {
            system.actors(Chat.class).of("lobby").say("hello");

            assertThat(system.actors(Board.class).of("hall").pin("hello")).isEqualTo("hello");
            assertThat(system.isPanicked()).isFalse();
        }
    }

    @Test
    void callerAndCalleeUndoWhileATypeThatOnlyGetsMessagesPanics() {
        try (Engine system = underPanic(Cart.class, Stock.class, Audit.class).start()) {
            assertThat(system.actors(Cart.class).of("ann").buy()).isEqualTo(1);

            assertThatThrownBy(() -> {
                var _ = Subscriptions.of(system).subscribe(system.actors(Audit.class).key("all"), Line.class);
            }).hasMessageContaining("Audit has subscribers, which needs the failure policy undo");
            assertThatThrownBy(() -> system.actors(Audit.class).of("all").divide(0))
                    .isInstanceOf(PanickedException.class);
        }
    }

    @Test
    void aPolicyOfItsOwnRefusesTheStartAndIsNamed() {
        assertThatThrownBy(underPanic(StrictChat.class)::start).hasMessage("StrictChat has subscribers, which needs the"
                + " failure policy undo; remove its policy panic, from its @OnFailure");
        assertThatThrownBy(
                underPanic(Cart.class, Stock.class, Audit.class).failurePolicy("Stock", FailurePolicy.PANIC)::start)
                .hasMessageContainingAll("Stock is called by Cart", "kay.failures.types.Stock.policy");
    }
}
