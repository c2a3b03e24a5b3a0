package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.NamedTimer;
import io.kay.NoSuchInstanceException;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.Timer;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.transaction.TestBed.Bean;
import io.kay.internal.transaction.TestBed.Host;
import io.kay.internal.transaction.TestBed.Place;
import io.kay.internal.transaction.TestBed.Sprout;
import io.kay.internal.transaction.TestBed.Tally;
import io.kay.plain.Calls;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** What {@link EntryPointsTest} does not see: handles, futures, order, and the programs that cannot join. */
@Slow
class JoinedSendsTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Question<Tally, Integer> BUMP = Calls.question(Tally.class, Tally::bump);

    @ParameterizedTest
    @EnumSource
    void aTimerCanBeCancelledLaterAndItsCancellationJoins(Place place) {
        try (TestBed bed = new TestBed(kit -> kit.machines(place == Place.LAMBDA ? 3 : 1).seed(1))) {
            Id<Tally> id = bed.kay.findOrSpawn(Calls.birth(Tally.class, 1L));
            Timer earlier = bed.system.sendEvery(SECOND, id, BUMP);
            NamedTimer named = bed.system.timer("made outside");
            AtomicReference<Timer> joined = new AtomicReference<>();
            bed.commit(place, () -> {
                joined.set(bed.system.sendEvery(SECOND, id, BUMP));
                named.sendEvery(SECOND, id, BUMP);
                bed.system.sendEvery(SECOND, id, BUMP).cancel();
            });
            bed.kay.run();
            bed.rollBack(place, () -> List.of(named, joined.get()).forEach(Timer::cancel));
            bed.rollBack(Place.LAMBDA, () -> {
                earlier.cancel();
                bed.system.timers().forEach(Timer::cancel);
            });
            bed.kay.advance(SECOND.plusMillis(100));
            assertThat(bed.tallies.of(id).count()).isEqualTo(3);

            bed.commit(place, named::cancel);
            bed.commit(Place.LAMBDA, earlier::cancel);
            joined.get().cancel();
            bed.kay.run();
            bed.kay.advance(SECOND.multipliedBy(3));
            assertThat(bed.tallies.of(id).count()).isEqualTo(3);
        }
    }

    @Test
    void theQuestionOfAHandlerKeepsItsOrderAndEndsOnce() {
        try (TestBed bed = new TestBed(kit -> kit.commits().inOrder())) {
            List<Object> ends = new ArrayList<>();
            Runnable asking = () -> {
                bed.tallies.send(1L, Tally::bump);
                var _ = bed.tallies.ask(1L, Tally::count)
                        .handle((count, failure) -> ends.add(failure == null ? count : failure.getClass()));
                bed.tallies.send(1L, Tally::bump);
            };
            bed.rollBack(Place.ROOT, asking);
            bed.commit(Place.ROOT, asking);
            bed.kay.run();
            assertThat(ends).containsExactly(CancellationException.class, 1);
        }
    }

    @Test
    void aLambdaFindsAndCallsWhatItHasSpawnedAndItsSendsFollowItsCalls() {
        try (TestBed bed = new TestBed(ActorTestKitBuilder::inOrder)) {
            bed.commit(Place.LAMBDA, () -> {
                Id<Tally> id = bed.system.findOrSpawn(Calls.birth(Tally.class, 1L)).join();
                assertThat(bed.system.findOrSpawn(Calls.birth(Tally.class, 1L))).isCompletedWithValue(id);
                assertThat(bed.system.trySpawn(Calls.birth(Tally.class, 1L))).isCompletedExceptionally();
                assertThat(bed.tallies.find(1L).join()).contains(id);
                assertThat(bed.tallies.of(id).bump()).isOne();
                List.of(id, bed.tallies.all(), bed.tallies.here()).forEach(to -> bed.system.send(to, BUMP));
            });
            assertThat(bed.tallies.of(1L).count()).isEqualTo(4);
            assertThat(bed.warnings()).isEmpty();
        }
    }

    @Test
    void aQuestionOfALambdaIsACall() {
        try (TestBed bed = new TestBed(ActorTestKitBuilder::inOrder)) {
            bed.rollBack(Place.LAMBDA, () -> {
                Id<Tally> id = bed.system.findOrSpawn(Calls.birth(Tally.class, 1L)).join();
                assertThat(bed.system.ask(id, BUMP)).isCompletedWithValue(1);
                assertThat(bed.system.ask(bed.tallies.key(1L), BUMP)).isCompletedWithValue(2);
                assertThat(bed.system.ask(bed.tallies.key(2L), BUMP).exceptionNow())
                        .isInstanceOf(NoSuchInstanceException.class);
            });
            assertThat(bed.effects()).isZero();
        }
    }

    @Test
    void aLambdaCannotAskForWhatItHasSent() {
        try (TestBed bed = new TestBed(ActorTestKitBuilder::inOrder)) {
            for (Supplier<?> asking : List.<Supplier<?>>of(() -> bed.system.ask(bed.tallies.key(1L), BUMP),
                    () -> bed.tallies.find(1L))) {
                assertThatThrownBy(() -> bed.kay.transactions().get(() -> {
                    bed.system.send(Calls.birth(Tally.class, 1L), BUMP);
                    assertThat(bed.system.ask(Calls.birth(Tally.class, 2L), BUMP)).isCompletedWithValue(1);
                    return asking.get();
                })).hasMessageContaining("would miss a message");
            }
            assertThat(bed.effects()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void spawnsThatCannotBeCallsFailTheirTransaction(int count) {
        try (TestBed bed = new TestBed(kit -> kit.inOrder().allowFailures())) {
            Spawning<Sprout> birth = bed.system.actors(Sprout.class).birth(sprout -> sprout.plant(count - 1));
            assertThatThrownBy(
                    () -> bed.commit(Place.LAMBDA, () -> Collections.nCopies(count, birth).forEach(bed.system::spawn)))
                    .hasStackTraceContaining(count == 1 ? "offload" : "256");
            assertThat(bed.effects()).isZero();
        }
    }

    @Test
    void aTransactionThatOnlyReadsRefusesEachSend() {
        try (TestBed bed = new TestBed(ActorTestKitBuilder::inOrder)) {
            bed.commit(Place.ROOT, () -> {});
            for (Runnable send : List.<Runnable>of(() -> bed.tallies.send(1L, Tally::bump),
                    () -> bed.system.send(Calls.birth(Tally.class, 1L), BUMP),
                    () -> bed.system.sendAfter(SECOND, bed.tallies.key(1L), BUMP),
                    () -> bed.commit(Place.ROOT, () -> bed.tallies.send(2L, Tally::bump)))) {
                assertThatThrownBy(() -> bed.kay.transactions().read(() -> {
                    send.run();
                    return true;
                })).hasMessageContaining("only reads");
            }
            assertThat(bed.effects()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anotherSystemRefusesASend(Place place) {
        try (TestBed bed = new TestBed(ActorTestKitBuilder::inOrder);
                ActorTestKit other = ActorTestKit.of(Tally.class).failurePolicy(FailurePolicy.UNDO).inOrder()) {
            bed.commit(place, () -> assertThatThrownBy(() -> other.system().send(Calls.birth(Tally.class, 1L), BUMP))
                    .hasMessageContaining("another system"));
            other.run();
            assertThat(other.count(Tally.class)).isZero();
        }
    }

    @Test
    void aLambdaAvoidsCoordinatorsThatCannotSend() {
        try (TestBed bed = new TestBed(kit -> kit.machines(2).inOrder())) {
            AtomicInteger refused = new AtomicInteger();
            ((Engine) bed.kay.machine(1).system()).domainTransactions().getFirst().calls
                    .serve("transaction-sends/2", _ -> CompletableFuture.failedFuture(new DomainCallException(
                            DomainCallException.Reason.UNSUPPORTED, "Refusal " + refused.incrementAndGet())));
            for (long key : List.of(1L, 2L, 3L, 4L, 5L, 6L)) {
                bed.kay.transactions().run(() -> bed.tallies.send(key, Tally::bump));
                bed.kay.transactions().run(() -> {
                    bed.tallies.of(key).bump();
                    bed.tallies.send(key, Tally::bump);
                });
                bed.kay.run();
                assertThat(bed.tallies.of(key).count()).isEqualTo(3);
            }
            assertThat(refused).hasPositiveValue();
        }
    }

    @Test
    void aReactiveSendStaysOnAWorkerThatMustNotBlock() {
        AtomicReference<ReactiveActorSystem> reactive = new AtomicReference<>();
        List<Boolean> sentAtOnce = Collections.synchronizedList(new ArrayList<>());
        Bean bean = () -> sentAtOnce.add(reactive.get().send(Calls.birth(Tally.class, 1L), BUMP).toFuture().isDone());
        try (Engine system = new ActorSystemBuilder().actorType(Tally.class)
                .actorType(ActorTypeDefinitions.of(Host.class), new Dependencies() {
                    @Override
                    public <T> T get(int index, Class<T> type) {
                        return type.cast(bean);
                    }
                })
                .failurePolicy(FailurePolicy.UNDO)
                .workers(1)
                .threads(ReactiveActorSystem::nonBlockingThread)
                .start()) {
            reactive.set(new ReactiveActorSystem(system));
            system.actors(Host.class).of("root").act(false);
            assertThat(sentAtOnce).containsExactly(true, true);
            assertThat(system.actors(Tally.class).of(1L).count()).isOne();
        }
    }
}
