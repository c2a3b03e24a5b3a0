package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.AskTimeoutException;
import io.kay.KeyAddress;
import io.kay.Question;
import io.kay.Timer;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.FailurePolicy;
import io.kay.plain.Calls;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** What holds for instances of one domain holds for those of others too. */
class DistantDomainsTest {

    private static final int BELLS = 10;
    private static final Map<Integer, Timer> TIMERS = new ConcurrentHashMap<>();
    private static final Question<Bell, Integer> RINGS = Calls.question(Bell.class, Bell::rings);

    @ActorType
    static class Bell {
        private World world;
        @Key private int number;
        private int rings;

        public void set() {
            TIMERS.put(number, world.sendAfter(Duration.ofMinutes(1), new KeyAddress<>(Bell.class, number),
                    Calls.message(Bell.class, Bell::ring)));
        }

        public void cancel() { TIMERS.get(number).cancel(); }

        public void cancelOther(int other) { world.of(Bell.class, other).cancel(); }

        public void ring() { rings++; }

        public int rings() { return rings; }
    }

    private final ActorTestKitBuilder cluster =
            ActorTestKit.of(Bell.class).failurePolicy(FailurePolicy.UNDO).machines(3);

    @Test
    void aCalleeThatOnlyCancelsATimerHasCancelledItExactlyIfItsTransactionCommits() {
        cluster.seeds(2, kay -> {
            var bells = kay.actors(Bell.class);
            IntStream.range(0, 2 * BELLS).forEach(bell -> bells.of(bell).set());

            IntStream.range(0, BELLS).forEach(bell -> bells.of(-1).cancelOther(bell));
            assertThatThrownBy(() -> kay.transactions().run(() -> {
                IntStream.range(BELLS, 2 * BELLS).forEach(bell -> bells.of(bell).cancel());
                throw new IllegalStateException("On purpose");
            })).hasMessage("On purpose");
            kay.advance(Duration.ofMinutes(2));

            assertThat(IntStream.range(0, 2 * BELLS).filter(bell -> bells.of(bell).rings() > 0))
                    .isEqualTo(IntStream.range(BELLS, 2 * BELLS).boxed().toList());
        });
    }

    private static List<CompletableFuture<Long>> count(ActorSystem system) {
        return List.of(system.collect(system.all(Bell.class), RINGS, Collectors.counting()),
                new ReactiveActorSystem(system).askEach(system.all(Bell.class), RINGS).count().toFuture());
    }

    @Test
    void aQuestionToAllOutlastsAShortCutAndFailsAfterALongOne() {
        cluster.seeds(1, kay -> {
            IntStream.range(0, BELLS).forEach(bell -> kay.actors(Bell.class).of(bell).ring());

            kay.network().cut(0, 1);
            List<CompletableFuture<Long>> delayed = count(kay.system());
            kay.advance(Duration.ofSeconds(30));
            kay.network().heal();
            kay.advance(Duration.ofSeconds(20));
            assertThat(delayed).map(result -> result.getNow(null)).containsOnly((long) BELLS);

            kay.network().cut(0, 1);
            List<CompletableFuture<Long>> lost = count(kay.system());
            kay.advance(Duration.ofMinutes(3));
            assertThat(lost).allMatch(CompletableFuture::isCompletedExceptionally)
                    .map(CompletableFuture::exceptionNow)
                    .allMatch(failure -> failure instanceof AskTimeoutException late && late.mayTakeEffect()
                            && late.getMessage().contains("Rings"));
            kay.network().heal();
        });
    }
}
