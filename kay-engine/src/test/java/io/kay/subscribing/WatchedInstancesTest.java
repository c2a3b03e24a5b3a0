package io.kay.subscribing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

import io.kay.Actors;
import io.kay.Id;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.subscription.Subscriptions;
import io.kay.test.ActorTestKit;

/** A watched instance is not idle. Its idle time begins when the last watcher has gone, from whichever machine. */
@Promise(page = "docs/time.md#end-idle-instances", value = "A subscriber keeps its instance from expiring")
class WatchedInstancesTest {

    private static final int SQUARES = 6;

    public record Move(int square) {}

    @ActorType
    @ExpireWhenIdle("1m")
    public static class Square {

        private World world;
        @Key private int number;
        private int looks;

        public void move() { world.emit(new Move(number)); }

        public int look() { return ++looks; }
    }

    private static long alive(ActorTestKit kay) {
        Actors<Square> squares = kay.actors(Square.class);
        return IntStream.range(0, SQUARES).filter(key -> kay.find(squares.key(key)).isPresent()).count();
    }

    private static void assertExpiresOneIdleTimeLater(ActorTestKit kay) {
        kay.advance(Duration.ofSeconds(35));
        assertThat(alive(kay)).isEqualTo(SQUARES);
        kay.advance(Duration.ofSeconds(40));
        assertThat(alive(kay)).isZero();
    }

    @Test
    void aSubscriberOnAnyMachineKeepsItsInstance() {
        ActorTestKit.of(Square.class).machines(2).seeds(1, kay -> {
            Actors<Square> squares = kay.actors(Square.class);
            Subscriptions subscriptions = Subscriptions.of(kay.system());
            List<Listener<Move>> viewers = IntStream.range(0, SQUARES)
                    .mapToObj(key -> Listener.to(subscriptions.subscribe(squares.key(key), Move.class)))
                    .toList();
            assertThat(IntStream.range(0, SQUARES)
                    .map(key -> Id.domain(kay.find(squares.key(key)).orElseThrow().bits()))).contains(0, 1);

            kay.advance(Duration.ofSeconds(175));

            assertThat(viewers).allMatch(viewer -> !viewer.completed && viewer.failure == null);
            viewers.forEach(viewer -> viewer.subscription().cancel());
            assertExpiresOneIdleTimeLater(kay);
        });
    }

    @Test
    void aWatcherWithALongPeriodKeepsItsInstanceWithoutAskingIt() {
        ActorTestKit.of(Square.class).machines(2).seeds(1, kay -> {
            Actors<Square> squares = kay.actors(Square.class);
            ReactiveActorSystem reactive = new ReactiveActorSystem(kay.system());
            Duration period = Duration.ofDays(1);
            List<Disposable> watchers = IntStream.range(0, SQUARES).mapToObj(key -> {
                squares.of(key).move();
                Id<Square> id = kay.find(squares.key(key)).orElseThrow();
                return (key % 2 == 0 ? reactive.watchAnswers(id, squares.question(Square::look), period)
                        : reactive.watchAnswers(squares.key(key), squares.question(Square::look), period)).subscribe();
            }).toList();

            kay.advance(Duration.ofSeconds(175));

            assertThat(IntStream.range(0, SQUARES).mapToObj(key -> kay.state(squares.key(key)).get("looks")))
                    .containsOnly(1);
            watchers.forEach(Disposable::dispose);
            assertExpiresOneIdleTimeLater(kay);
        });
    }
}
