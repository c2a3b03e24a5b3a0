package io.kay.reactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.ActorSystemStoppedException;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Message;
import io.kay.NoSuchInstanceException;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.internal.route.WatchedQuestion;

@Promise(page = "docs/out-of-kay.md", value = "Streams follow the state")
class WatchAnswersTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @ActorType
    abstract static class Board implements Actor<Board> {

        record Begin() implements Spawning<Board> {}

        record Write(int value) implements Message<Board> {}

        record End() implements Message<Board> {}

        record Plus(int[] summands) implements Question<Board, int[]> {}

        record Read() implements Question<Board, Reading> {}

        /** Is equal by its name alone, as an entity is. */
        record Reading(String name, int value) {

            @Override
            public boolean equals(Object other) {
                return other instanceof Reading reading && name.equals(reading.name);
            }

            @Override
            public int hashCode() {
                return name.hashCode();
            }
        }

        record Now() implements Question<Board, Long> {}

        record Later() implements Question<Board, Integer> {}

        protected abstract int value();

        protected abstract void value(int value);

        @Spawn
        void begin(Begin begin) {}

        @Receive
        void write(Write write) {
            value(write.value());
        }

        @Receive
        Fate end(End end) {
            return Fate.DIE;
        }

        @Receive
        int[] plus(Plus plus) {
            return IntStream.of(plus.summands()).map(summand -> summand + value()).toArray();
        }

        @Receive
        Reading read(Read read) {
            return new Reading("board", value());
        }

        @Receive
        long now(Now now, World world) {
            return world.now().toEpochMilli();
        }

        @Receive
        void later(Later later, Answer<Integer> answer, World world) {
            world.send(id(), new Respond(answer));
        }

        record Respond(Answer<Integer> answer) implements Message<Board> {}

        @Receive
        void respond(Respond respond, World world) {
            world.answer(respond.answer(), value());
        }
    }

    @Nested
    class OfASystem {

        private static final Duration PERIOD = Duration.ofMillis(1);

        private final Engine engine =
                new ActorSystemBuilder().workers(1).askTimeout(TIMEOUT).actorType(Board.class).start();
        private final ReactiveActorSystem system = new ReactiveActorSystem(engine);
        private final Id<Board> board = engine.spawn(new Board.Begin());

        @AfterEach
        void stop() {
            engine.close();
        }

        private Flux<int[]> plus(int summand) {
            return system.watchAnswers(board, new Board.Plus(new int[] {summand}), PERIOD);
        }

        @Test
        void equalQuestionsAreSharedButNoArrayInTheirAnswers() {
            Flux<Integer> scribbling = plus(10).map(answer -> answer[0]++);

            StepVerifier
                    .create(Flux.zip(scribbling, scribbling, plus(20).map(answer -> answer[0])).map(Object::toString))
                    .expectNext("[10,10,20]")
                    .then(() -> assertThat(system.watchers.size()).isEqualTo(2))
                    .then(() -> engine.send(board, new Board.Write(5)))
                    .expectNext("[15,15,25]")
                    .then(() -> engine.send(board, new Board.Write(6)))
                    .expectNext("[16,16,26]")
                    .thenCancel()
                    .verify(TIMEOUT);
        }

        @Test
        void aChangeComesThoughTheAnswersAreEqual() {
            StepVerifier.create(system.watchAnswers(board, new Board.Read(), PERIOD).map(Board.Reading::value))
                    .expectNext(0)
                    .then(() -> engine.send(board, new Board.Write(5)))
                    .expectNext(5)
                    .thenCancel()
                    .verify(TIMEOUT);
        }

        @Test
        void aSubscriberThatBlocksHoldsUpNoOther() {
            CompletableFuture<Void> begun = new CompletableFuture<>();
            CompletableFuture<Void> blocked = new CompletableFuture<>();
            CompletableFuture<Void> released = new CompletableFuture<>();
            Disposable blocking = plus(0).subscribe(answer -> {
                if (!begun.complete(null)) {
                    blocked.complete(null);
                    released.join();
                }
            });
            begun.join();
            try {
                StepVerifier.create(plus(0).map(answer -> answer[0]))
                        .expectNext(0)
                        .then(() -> engine.send(board, new Board.Write(1)))
                        .expectNext(1)
                        .then(blocked::join)
                        .then(() -> engine.send(board, new Board.Write(2)))
                        .expectNext(2)
                        .thenCancel()
                        .verify(TIMEOUT);
            } finally {
                released.complete(null);
                blocking.dispose();
            }
        }

        @Test
        void anAnswerMayChangeWithoutTheInstance() {
            assertThat(system.watchAnswers(board, new Board.Now(), PERIOD).take(3).collectList().block(TIMEOUT))
                    .hasSize(3)
                    .doesNotHaveDuplicates();
        }

        @Test
        void aHandlerMayAnswerLaterAndADeathEndsTheStream() {
            StepVerifier.create(system.watchAnswers(board, new Board.Later(), PERIOD))
                    .expectNext(0)
                    .then(() -> engine.send(board, new Board.Write(1)))
                    .expectNext(1)
                    .thenCancel()
                    .verify(TIMEOUT);
            StepVerifier.create(plus(0))
                    .expectNextCount(1)
                    .then(() -> engine.send(board, new Board.End()))
                    .expectError(NoSuchInstanceException.class)
                    .verify(TIMEOUT);
        }

        @Test
        void aStopEndsTheStream() {
            StepVerifier.create(plus(0))
                    .expectNextCount(1)
                    .then(engine::close)
                    .expectError(ActorSystemStoppedException.class)
                    .verify(TIMEOUT);
        }

        @Test
        void aSystemThatTheApplicationWrapsIsWatchedToo() {
            ActorSystem wrapper = (ActorSystem) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {ActorSystem.class}, (_, method, arguments) -> method.invoke(engine, arguments));

            StepVerifier.create(new ReactiveActorSystem(wrapper).watchAnswers(board, new Board.Later(), PERIOD))
                    .expectNext(0)
                    .then(() -> engine.send(board, new Board.Write(1)))
                    .expectNext(1)
                    .thenCancel()
                    .verify(TIMEOUT);
        }

        @Test
        void needsAPeriodAndOneInstance() {
            assertThatThrownBy(() -> system.watchAnswers(board, new Board.Now(), Duration.ZERO).subscribe())
                    .hasMessage("period is PT0S; use more than zero");
            assertThatThrownBy(() -> system.watchAnswers(engine.all(Board.class), new Board.Now(), PERIOD).blockFirst())
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("collect");
        }
    }

    /** With a question that the test answers, so that each count is exact. */
    @Nested
    class InVirtualTime implements WatchedQuestion<Integer> {

        private static final int PERIOD = 1000;

        private final VirtualTimeScheduler time = VirtualTimeScheduler.getOrSet();
        private final AnswerWatchers watchers = new AnswerWatchers();
        private final List<Integer> knownAtAsks = new ArrayList<>();
        private final List<CompletableFuture<Integer>> asks = new ArrayList<>();
        private int state;
        private boolean prompt = true;

        @AfterEach
        void realTime() {
            VirtualTimeScheduler.reset();
        }

        @Override
        public Object identity() {
            return "question";
        }

        @Override
        public CompletableFuture<Integer> recheck(byte[] known) {
            knownAtAsks.add(decode(known));
            asks.add(prompt ? CompletableFuture.completedFuture(state) : new CompletableFuture<>());
            return asks.getLast();
        }

        @Override
        public byte[] encode(Integer answer) {
            return new byte[] {answer.byteValue()};
        }

        @Override
        public Integer decode(byte[] answer) {
            return (int) answer[0];
        }

        @Override
        public Executor callbacks() {
            return Runnable::run;
        }

        private final class Viewer extends BaseSubscriber<Integer> {

            final List<Object> seen = new CopyOnWriteArrayList<>();

            Viewer(int millis, long demand) {
                watchers.watch(InVirtualTime.this, Mono.fromSupplier(() -> state), millis * 1_000_000L).subscribe(this);
                request(demand);
            }

            Viewer() {
                this(PERIOD, Long.MAX_VALUE);
            }

            @Override
            protected void hookOnSubscribe(Subscription subscription) {}

            @Override
            protected void hookOnNext(Integer answer) {
                seen.add(answer);
            }

            @Override
            protected void hookOnError(Throwable failure) {
                seen.add(failure);
            }
        }

        private void pass(int millis) {
            time.advanceTimeBy(Duration.ofMillis(millis));
        }

        @Test
        void fiftyThatBeganApartShareOneAskInEachPeriodAndSeeAChangeWithinOne() {
            List<Viewer> viewers = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                viewers.add(new Viewer());
                pass(37);
            }
            pass(PERIOD);
            asks.clear();

            pass(10 * PERIOD);
            assertThat(asks).hasSize(10);

            state = 1;
            pass(PERIOD);
            assertThat(viewers).allSatisfy(viewer -> assertThat(viewer.seen).containsExactly(0, 1));

            viewers.forEach(Viewer::dispose);
            pass(10 * PERIOD);
            assertThat(asks).hasSize(11);
            assertThat(watchers.size()).isZero();
        }

        @Test
        void thoseWithDifferentAnswersShareAnAskToo() {
            List<Viewer> viewers = new ArrayList<>();
            for (state = 0; state < 3; state++) {
                viewers.add(new Viewer());
            }
            prompt = false;
            pass(PERIOD);

            assertThat(asks).hasSize(1);
            asks.getFirst().complete(7);
            assertThat(viewers).allSatisfy(viewer -> assertThat(viewer.seen).endsWith(7));
        }

        @Test
        void eachKeepsItsOwnPeriod() {
            Viewer fast = new Viewer();
            Viewer slow = new Viewer(3 * PERIOD + 1, Long.MAX_VALUE);
            while (state < 7) {
                state++;
                pass(PERIOD);
            }

            assertThat(fast.seen).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
            assertThat(slow.seen).containsExactly(0, 3, 6);
            assertThat(asks).hasSize(7);
        }

        @Test
        void oneWithoutDemandCausesNoAskAndThenGetsAFreshAnswer() {
            Viewer stalled = new Viewer(PERIOD, 1);
            pass(5 * PERIOD);
            assertThat(asks).isEmpty();

            Viewer other = new Viewer();
            state = 1;
            pass(PERIOD);
            state = 2;
            stalled.request(1);

            assertThat(other.seen).containsExactly(0, 1);
            assertThat(stalled.seen).containsExactly(0, 2);
        }

        @Test
        void anAnswerThatHasSkippedTheGateIsNewsToNobody() {
            Viewer first = new Viewer();
            state = 1;
            Viewer second = new Viewer();
            prompt = false;
            pass(PERIOD);

            asks.getFirst().complete(0);
            assertThat(second.seen).containsExactly(1);
            assertThat(knownAtAsks).containsExactly(0, 1);

            asks.getLast().complete(0);
            assertThat(first.seen).containsExactly(0);
            assertThat(second.seen).containsExactly(1, 0);
        }

        @Test
        void aNewcomerNeverGetsAnAnswerOlderThanItsFirst() {
            Viewer early = new Viewer();
            prompt = false;
            pass(PERIOD);
            state = 2;
            Viewer late = new Viewer();
            pass(PERIOD);

            asks.getFirst().complete(1);

            assertThat(early.seen).containsExactly(0, 1);
            assertThat(late.seen).containsExactly(2);
        }

        @Test
        void anAskIsAbandonedWhenItsLastWatcherLeaves() {
            Viewer first = new Viewer();
            Viewer second = new Viewer();
            prompt = false;
            pass(PERIOD);

            first.dispose();
            assertThat(asks.getFirst()).isNotDone();
            second.dispose();
            assertThat(asks).hasSize(1).allMatch(CompletableFuture::isCancelled);
            assertThat(watchers.size()).isZero();
        }

        @Test
        void aFailureEndsAllWhoShareTheAsk() {
            List<Viewer> viewers = List.of(new Viewer(), new Viewer());
            prompt = false;
            pass(PERIOD);
            RuntimeException failure = new IllegalStateException("no answer");

            asks.getFirst().completeExceptionally(failure);

            assertThat(viewers).allSatisfy(viewer -> assertThat(viewer.seen).containsExactly(0, failure));
            assertThat(watchers.size()).isZero();
        }
    }
}
