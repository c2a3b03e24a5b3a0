package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.ActorSystemStoppedException;
import io.kay.AnswerPage;
import io.kay.AskTimeoutException;
import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.NoSuchInstanceException;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.ResumeAction;
import io.kay.engine.Counter.Add;
import io.kay.engine.Counter.AddOffloaded;
import io.kay.engine.Counter.AddSum;
import io.kay.engine.Counter.AddTotalOf;
import io.kay.engine.Counter.End;
import io.kay.engine.Counter.EndIf;
import io.kay.engine.Counter.Fail;
import io.kay.engine.Counter.MakeChild;
import io.kay.engine.Counter.PassOn;
import io.kay.engine.Counter.Start;
import io.kay.engine.Counter.StartTicking;
import io.kay.engine.Counter.Total;
import io.kay.engine.Counter.Vital;
import io.kay.engine.Counter.Words;
import io.kay.failure.FailurePolicy;
import io.kay.internal.turn.run.Partition;

class EngineTest {

    private final Queue<DeadLetter> dead = new ConcurrentLinkedQueue<>();
    private ActorSystem system = builder().start();

    private ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Counter.class)
                .workers(2)
                .askTimeout(Duration.ofMinutes(1))
                .deadLetters(dead::add);
    }

    private void restartWithPanics() {
        system.close();
        system = builder().failurePolicy(FailurePolicy.PANIC).start();
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private long total(Id<Counter> counter) {
        return system.ask(counter, new Total()).join();
    }

    private long sum() {
        return system.collect(system.all(Counter.class), new Total(), Collectors.summingLong(v -> v)).join();
    }

    private List<Id<Counter>> spawn(int count) {
        List<Id<Counter>> counters = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            counters.add(system.spawn(new Start(i)));
        }
        return counters;
    }

    @Test
    void anInstanceHandlesWhatItIsSentInOrder() {
        Id<Counter> counter = system.spawn(new Start(10));

        system.send(counter, new Add(5));

        assertThat(total(counter)).isEqualTo(15);
    }

    @Test
    void aBroadcastReachesEveryInstance() {
        spawn(10_000);
        long before = sum();

        system.send(system.all(Counter.class), new Add(1));

        assertThat(sum()).isEqualTo(before + 10_000);
    }

    @Test
    void aTraitIsAnAddressLikeAnother() {
        Id<Counter> counter = system.spawn(new Start(0));

        system.send(system.all(Listener.class), new Listener.Heard(3));
        system.send(counter, new Listener.Heard(4));

        assertThat(total(counter)).isEqualTo(7);
    }

    @Test
    void instancesDieWhileABroadcastRuns() {
        spawn(1_000);
        for (int i = 0; i < 1_000; i += 2) {
            system.send(system.all(Counter.class), new EndIf(i));
        }

        assertThat(sum()).isEqualTo(250_000);
        assertThat(system.actors(Counter.class).count()).isEqualTo(500);
    }

    @Test
    void aMessageToADeadInstanceIsADeadLetterAndAnAskFailsAtOnce() {
        Id<Counter> counter = system.spawn(new Start(1));
        system.send(counter, new EndIf(1));

        system.send(counter, new Add(1));

        assertThatThrownBy(() -> total(counter)).isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(NoSuchInstanceException.class)
                .hasMessageContaining("Counter " + counter + " is dead and cannot answer Total");
        assertThat(dead).contains(new DeadLetter("Counter", counter, new Add(1)));
    }

    @Test
    void aSlotIsUsedAgainButTheOldIdNeverReachesTheNewInstance() {
        List<Id<Counter>> old = spawn(5_000);
        system.send(system.all(Counter.class), new Add(0));
        for (int i = 0; i < 5_000; i++) {
            system.send(old.get(i), new EndIf(i));
        }
        assertThat(sum()).isZero();

        List<Id<Counter>> young = spawn(5_000);
        old.forEach(id -> system.send(id, new Add(1_000_000)));

        assertThat(sum()).isEqualTo(4_999L * 5_000 / 2);
        assertThat(young).doesNotContainAnyElementsOf(old);
        assertThat(young).anyMatch(id -> Id.version(id.bits()) > 1);
    }

    @Test
    void anInstanceMadeInAHandlerCanBeUsedAtOnce() {
        Id<Counter> parent = system.spawn(new Start(0));

        for (int i = 0; i < 1_000; i++) {
            Id<Counter> child = system.ask(parent, new MakeChild(i)).join();

            assertThat(total(child)).isEqualTo(i);
        }
    }

    @Test
    void anAnswerInsideComesAsAMessage() {
        Id<Counter> one = system.spawn(new Start(1));
        Id<Counter> two = system.spawn(new Start(20));
        Id<Counter> gone = system.spawn(new Start(300));
        system.send(gone, new EndIf(300));
        // Waits for its end: the question of the instance comes from another sender and could overtake it.
        assertThatThrownBy(() -> total(gone)).hasCauseInstanceOf(NoSuchInstanceException.class);

        system.send(one, new AddTotalOf(two, -1));
        system.send(one, new AddTotalOf(gone, 4_000));

        await().until(() -> total(one) == 4_021);
    }

    @Test
    void aCollectInsideComesAsAMessage() {
        Id<Counter> one = system.spawn(new Start(1));
        Id<Counter> two = system.spawn(new Start(20));
        assertThat(total(two)).isEqualTo(20);

        system.send(one, new AddSum());

        await().until(() -> total(one) == 22);
    }

    @Test
    void offloadedWorkComesBackAsAMessage() {
        Id<Counter> one = system.spawn(new Start(0));

        system.send(one, new AddOffloaded(7));
        await().until(() -> total(one) == 7);

        system.send(one, new AddOffloaded(-5));
        await().until(() -> total(one) == 6);
    }

    @Test
    void aTimerSendsOnceOrAgainAndAgainUntilTheInstanceIsDead() {
        Id<Counter> once = system.spawn(new Start(0));
        Id<Counter> often = system.spawn(new Start(0));

        system.sendAfter(Duration.ofMillis(1), once, new Add(1));
        system.send(often, new StartTicking());

        await().until(() -> total(once) == 1);
        await().until(() -> total(often) > 3);
        system.send(often, new End());
        await().until(() -> {
            int before = dead.size();
            await().pollDelay(Duration.ofMillis(50)).until(() -> true);
            return before > 0 && dead.size() == before;
        });
    }

    @Test
    void pagesOfAnswersReachEveryInstanceOnce() {
        spawn(1_000);
        List<Long> totals = new ArrayList<>();

        for (long cursor = AnswerPage.START; cursor != AnswerPage.END;) {
            AnswerPage<Long> page = system.askNext(system.all(Counter.class), new Total(), cursor, 7).join();
            totals.addAll(page.answers());
            assertThat(page.answers()).hasSizeLessThanOrEqualTo(7);
            cursor = page.next();
        }

        assertThat(totals).hasSize(1_000).doesNotHaveDuplicates();
    }

    @Test
    void messagesCarryTextsAndListsLargerThanABlock() {
        Id<Counter> counter = system.spawn(new Start(0));
        List<String> words = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            words.add(("word " + i + (i % 2 == 0 ? " äöü " : " 日本 ")).repeat(i * 10));
        }

        assertThat(system.ask(counter, new Words(words)).join()).isEqualTo(words.reversed());
    }

    @Test
    void aCollectOfOneCompletesAndOneOfNobodyFails() {
        Id<Counter> one = system.spawn(new Start(5));

        assertThat(system.collect(one, new Total(), Collectors.toList()).join()).containsExactly(5L);
        assertThat(system.collect(Id.<Counter>none(), new Total(), Collectors.toList()))
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(NoSuchInstanceException.class);
        assertThat(system.askNext(Id.<Counter>none(), new Total(), AnswerPage.START, 10))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(NoSuchInstanceException.class);
    }

    @Test
    void anIdThatNobodyGaveOutIsDeadLikeAnyOther() {
        Id<Counter> counter = system.spawn(new Start(5));
        Id<Counter> guessed = new Id<>(counter.bits() + 1);
        Id<Counter> unborn = new Id<>(Id.bits(0, Id.type(counter.bits()), 200, 1));

        assertThatThrownBy(() -> total(guessed)).hasCauseInstanceOf(NoSuchInstanceException.class);
        assertThatThrownBy(() -> total(unborn)).hasCauseInstanceOf(NoSuchInstanceException.class);
        assertThatThrownBy(() -> total(Id.none())).hasCauseInstanceOf(NoSuchInstanceException.class);
    }

    @Test
    void anInstanceCanBeInspectedAsSoonAsItIsSpawned() {
        for (int i = 0; i < 1_000; i++) {
            Id<Counter> counter = system.spawn(new Start(i));

            assertThat(system.actors(Counter.class).inspect(counter).join().orElseThrow().state())
                    .containsEntry("total", (long) i)
                    .containsEntry("parent", Id.none());
        }
    }

    @Test
    void aPanicFreezesUserMessagesAndResumeSkipsTheOneThatFailed() {
        restartWithPanics();
        List<Id<Counter>> counters = spawn(2_000);
        assertThat(sum()).isEqualTo(1_999L * 2_000 / 2);

        system.send(system.all(Counter.class), new Fail(1_000));
        await().until(system::isPanicked);
        system.send(system.all(Counter.class), new Add(1));

        assertThat(system.panics()).singleElement().satisfies(panic -> {
            assertThat(panic.id()).isEqualTo(counters.get(1_000));
            assertThat(panic.message()).isEqualTo(new Fail(1000));
            assertThat(panic.cause()).hasMessage("told to fail at 1000");
        });
        assertThat(system.ask(counters.get(5), new Vital()).join()).isEqualTo(5);
        assertThatThrownBy(() -> total(counters.get(5))).hasCauseInstanceOf(PanickedException.class);

        system.resume();

        assertThat(sum()).isEqualTo(1_999L * 2_000 / 2 + 2_000);
    }

    @Test
    void anInstanceWhoseBirthFailedIsGoneAfterResume() {
        restartWithPanics();
        Id<Counter> failing = system.spawn(new Start(Start.FAILING));
        await().until(system::isPanicked);

        system.resume();

        assertThatThrownBy(() -> total(failing)).hasCauseInstanceOf(NoSuchInstanceException.class);
    }

    @Test
    void anAskThatNobodyAnswersInTimeFails() {
        try (ActorSystem asleep = new ActorSystemBuilder().actorType(Counter.class).build()) {
            Id<Counter> counter = asleep.spawn(new Start(0));

            CompletableFuture<Long> answer = asleep.ask(counter, new Total(), Duration.ofMillis(20));

            await().until(answer::isCompletedExceptionally);
            assertThatThrownBy(answer::join).hasCauseInstanceOf(AskTimeoutException.class)
                    .hasMessageContaining("No answer to Total within");
        }
    }

    @Test
    void whereTheEngineItselfFailedGoesOnWhenResumed() {
        Id<Counter> counter = system.spawn(new Start(1));
        assertThat(total(counter)).isEqualTo(1);
        Partition partition = Objects.requireNonNull(((Engine) system).parts().partitions.of(counter.bits()));

        partition.mailbox().execute(() -> {
            throw new IllegalStateException("a fault of the engine");
        }, _ -> {});
        await().until(system::isPanicked);
        system.send(counter, new Add(2));
        Panic panic = system.panics().getFirst();

        assertThat(panic.scope()).isEqualTo(PanicScope.SYSTEM);
        assertThat(panic.cause()).hasMessage("a fault of the engine");
        assertThat(system.resume(panic.number(), ResumeAction.SKIP_MESSAGE)).succeedsWithin(Duration.ofSeconds(30));
        assertThat(total(counter)).isEqualTo(3);
    }

    @Test
    void anOutsideSenderIsRefusedWhenTheInboxStaysFull() {
        try (ActorSystem asleep = new ActorSystemBuilder().actorType(Counter.class)
                .inboxLimit(100_000)
                .inboxWait(Duration.ofMillis(1))
                .build()) {
            Id<Counter> counter = asleep.spawn(new Start(0));
            AtomicInteger sent = new AtomicInteger();

            assertThatThrownBy(() -> {
                while (sent.get() < 100_000) {
                    asleep.send(counter, new Add(1));
                    sent.incrementAndGet();
                }
            }).isInstanceOf(InboxFullException.class).hasMessageContaining("the limit is 100000");
            // A message has 24 bytes; a block of 16 KiB may have been begun before the limit, and one is not yet published.
            assertThat(24 * sent.get()).isBetween(100_000, 100_000 + 2 * 16 * 1024);
            assertThatThrownBy(() -> asleep.send(counter, new Add(1))).isInstanceOf(InboxFullException.class);
        }
    }

    @Test
    void aTurnThatHangsHoldsUpNobodyButItsPartition() throws InterruptedException {
        CountDownLatch release = new CountDownLatch(1);
        CountDownLatch hanging = new CountDownLatch(1);
        Id<Counter> one = system.spawn(new Start(0));
        Id<Counter> two = system.spawn(new Start(7));
        assertThat(total(one) + total(two)).isEqualTo(7);

        CompletableFuture<Long> hung = system.collect(system.all(Counter.class), new Total(),
                Collectors.reducing(0L, total -> {
                    if (total == 0) {
                        hanging.countDown();
                        awaitUninterrupted(release);
                    }
                    return total;
                }, Long::sum));
        hanging.await();

        for (int i = 0; i < 100; i++) {
            assertThat(total(two)).isEqualTo(7);
        }
        release.countDown();
        assertThat(hung.join()).isEqualTo(7);
    }

    @Test
    void whoNeverCeasesToWriteToItselfOrToAnotherHoldsUpNobody() {
        try (ActorSystem single = new ActorSystemBuilder().name("single")
                .actorType(Counter.class)
                .workers(1)
                .partitions(4)
                .askTimeout(Duration.ofMinutes(1))
                .start()) {
            Id<Counter> alone = single.spawn(new Start(0));
            List<Id<Counter>> pair = List.of(single.spawn(new Start(0)), single.spawn(new Start(0)));
            List<Id<Counter>> restless = List.of(alone, pair.getFirst(), pair.getLast());
            List<Id<Counter>> others = List.of(single.spawn(new Start(7)), single.spawn(new Start(7)));
            single.send(alone, new PassOn(alone));
            single.send(pair.getFirst(), new PassOn(pair.getLast()));

            for (int i = 0; i < 100; i++) {
                others.forEach(other -> assertThat(single.ask(other, new Total()).join()).isEqualTo(7));
            }
            restless.forEach(id -> single.send(id, new Add(-1)));
            restless.forEach(id -> assertThat(single.ask(id, new Total()).join()).isEqualTo(-1));
        }
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void twoSystemsInOneProcessKnowNothingOfEachOther() {
        try (ActorSystem other = new ActorSystemBuilder().name("other").actorType(Counter.class).start()) {
            Id<Counter> here = system.spawn(new Start(1));
            Id<Counter> there = other.spawn(new Start(2));

            assertThat(here).isEqualTo(there);
            assertThat(total(here)).isEqualTo(1);
            assertThat(other.ask(there, new Total()).join()).isEqualTo(2);
        }
    }

    @Test
    void stoppingHandlesWhatIsQueuedAndRefusesTheRest() throws InterruptedException {
        spawn(100);
        for (int i = 0; i < 1_000; i++) {
            system.send(system.all(Counter.class), new Add(1));
        }
        CountDownLatch answered = new CountDownLatch(1);
        system.collect(system.all(Counter.class), new Total(), Collectors.summingLong(v -> v))
                .thenAccept(_ -> answered.countDown());

        long dropped = system.stop(Duration.ofSeconds(30));

        assertThat(dropped).isZero();
        answered.await();
        assertThatThrownBy(() -> system.spawn(new Start(0))).isInstanceOf(ActorSystemStoppedException.class);
    }

    @Test
    void anIdThatNobodyGaveOutDoesNotKeepTheSystemFromStopping() {
        Id<Counter> counter = system.spawn(new Start(5));
        Id<Counter> unborn = new Id<>(Id.bits(0, Id.type(counter.bits()), 200, 1));
        system.send(unborn, new Add(1));

        assertThat(system.stop(Duration.ofDays(1))).isZero();
        assertThat(dead).containsExactly(new DeadLetter("Counter", unborn, new Add(1)));
    }

    @Test
    void whatIsDroppedAtTheEndIsCounted() {
        ActorSystem asleep = new ActorSystemBuilder().actorType(Counter.class).build();
        Id<Counter> counter = asleep.spawn(new Start(0));
        asleep.send(counter, new Add(1));

        assertThat(asleep.stop(Duration.ZERO)).isEqualTo(2);
    }
}
