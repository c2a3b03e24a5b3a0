package io.kay.subscribing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.kay.Actors;
import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.guard.UserCode;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.subscribing.Room.Left;
import io.kay.subscribing.Room.Line;
import io.kay.subscribing.Room.News;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.Subscriptions;

/** Subscriptions as a {@code Flux}, on real threads and with commits in a directory. */
class SubscriptionsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir Path directory;
    private Engine system;
    private Actors<Room> rooms;
    private ReactiveActorSystem reactive;

    @BeforeEach
    void start() {
        system = new ActorSystemBuilder().workers(2)
                .actorType(Room.class)
                .failurePolicy(FailurePolicy.UNDO)
                .snapshots(SnapshotSettings.in(directory))
                .commits(true)
                .askTimeout(PATIENCE)
                .build();
        system.start();
        rooms = system.actors(Room.class);
        reactive = new ReactiveActorSystem(system);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    /** Gives the values, and then the failure or the text "completed". */
    private static BlockingQueue<Object> queue(Flux<?> values) {
        BlockingQueue<Object> signals = new LinkedBlockingQueue<>();
        values.subscribe(signals::add, signals::add, () -> signals.add("completed"));
        return signals;
    }

    private static Object next(BlockingQueue<Object> signals) throws InterruptedException {
        Object signal = signals.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(signal).isNotNull();
        return signal;
    }

    @Test
    void theFirstVisitorCreatesTheRoomAndGetsItsLinesUntilItDies() throws InterruptedException {
        BlockingQueue<Object> lines = queue(reactive.subscribe(rooms.key("a"), Line.class));
        rooms.of("a").say("hello");
        assertThatThrownBy(() -> rooms.of("a").sayAndRefuse("undone")).isInstanceOf(RefusedException.class);
        rooms.of("b").say("elsewhere");
        rooms.of("a").close();

        assertThat(List.of(next(lines), next(lines), next(lines)))
                .containsExactly(new Line(1, "hello"), new Line(2, "closed"), "completed");
    }

    @Test
    void thoseWhoJoinWhileOthersSpeakGetEachLineOnceAndInOrder() {
        int count = 300;
        Thread.ofVirtual().start(() -> IntStream.range(0, count).forEach(_ -> rooms.of("a").say("x")));

        List<List<Integer>> seen = Flux.range(0, 40)
                .flatMap(_ -> reactive.subscribe(rooms.key("a"), Line.class, room -> room.since(0))
                        .map(Line::number)
                        .take(count)
                        .collectList()
                        .subscribeOn(Schedulers.parallel()))
                .collectList()
                .block(PATIENCE);

        assertThat(seen).hasSize(40).containsOnly(IntStream.rangeClosed(1, count).boxed().toList());
    }

    @Test
    void aSubscriberThatBlocksHoldsUpNobody() throws InterruptedException {
        rooms.of("a").say("one");
        CountDownLatch blocked = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        reactive.subscribe(rooms.key("a"), Line.class, room -> room.since(0)).subscribe(_ -> {
            blocked.countDown();
            var _ = UserCode.attempt(released::await);
        });
        blocked.await();
        try {
            BlockingQueue<Object> lines = queue(reactive.subscribe(rooms.key("a"), Line.class, room -> room.since(1)));
            rooms.of("a").say("two");
            assertThat(next(lines)).isEqualTo(new Line(2, "two"));
        } finally {
            released.countDown();
        }
    }

    @Test
    void theOthersLearnThatAVisitorHasLeft() throws InterruptedException {
        BlockingQueue<Object> news =
                queue(reactive.subscribe(rooms.key("a"), News.class, room -> room.enter("ann", 0)));
        Disposable bob = reactive.subscribe(rooms.key("a"), Line.class, room -> room.enter("bob", 0)).subscribe();
        assertThat(rooms.of("a").present()).containsExactly("ann", "bob");

        bob.dispose();

        assertThat(next(news)).isEqualTo(new Left("bob"));
        assertThat(rooms.of("a").present()).containsExactly("ann");
    }

    @Test
    void aStopEndsSubscriptionsWithAnErrorAndTheNextStartTellsTheRoom() throws InterruptedException {
        BlockingQueue<Object> news =
                queue(reactive.subscribe(rooms.key("a"), News.class, room -> room.enter("ann", 0)));
        assertThat(rooms.of("a").present()).containsExactly("ann");

        system.close();
        assertThat(next(news)).isInstanceOfSatisfying(SubscriptionLostException.class,
                lost -> assertThat(lost.reason()).isEqualTo(SubscriptionLostException.Reason.STOPPED));
        start();

        Mono.fromCallable(rooms.of("a")::present).repeat().filter(List::isEmpty).blockFirst(PATIENCE);
        assertThat(rooms.of("a").notices()).isOne();
        assertThat(system.timers()).isEmpty();
    }

    @Test
    void aRefusedFirstCallOrADeadInstanceFailsTheFlux() throws InterruptedException {
        assertThat(next(queue(reactive.subscribe(rooms.key("a"), Line.class, room -> room.enter("", 0)))))
                .isInstanceOf(RefusedException.class);
        assertThat(rooms.find("a").join()).isEmpty();

        rooms.of("b").say("hello");
        Id<Room> dead = rooms.find("b").join().orElseThrow();
        rooms.of("b").close();
        assertThat(next(queue(reactive.subscribe(dead, Line.class)))).isInstanceOf(NoSuchInstanceException.class);
        assertThat(next(queue(reactive.subscribe(dead, Line.class, room -> room.since(0)))))
                .isInstanceOf(NoSuchInstanceException.class);
        assertThat(Subscriptions.of(system).statistics().open()).isZero();
    }
}
