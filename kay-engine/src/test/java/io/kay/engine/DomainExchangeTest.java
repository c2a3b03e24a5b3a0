package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.ActorSystemStoppedException;
import io.kay.AnswerPage;
import io.kay.AskTimeoutException;
import io.kay.DeadLetter;
import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.IncompleteException;
import io.kay.InvalidIdException;
import io.kay.NoSuchInstanceException;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.UnknownMessageException;
import io.kay.engine.Counter.Add;
import io.kay.engine.Counter.AddTotalOf;
import io.kay.engine.Counter.End;
import io.kay.engine.Counter.Fail;
import io.kay.engine.Counter.MakeChild;
import io.kay.engine.Counter.Start;
import io.kay.engine.Counter.Total;
import io.kay.engine.Counter.Vital;
import io.kay.engine.Counter.Words;
import io.kay.failure.FailurePolicy;
import io.kay.link.DomainIdentity;

/** Two systems that reach each other behave as one. */
class DomainExchangeTest {

    private final Queue<DeadLetter> dead = new ConcurrentLinkedQueue<>();
    private final Engine here = domain(3);
    private final Engine there = domain(4);
    private final Wire wire = new Wire(here, there);

    private Engine domain(int number) {
        return new ActorSystemBuilder().domain(new DomainIdentity(number, 1, number, Map.of()))
                .actorType(Counter.class)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(PanicScope.INSTANCE)
                .deadLetters(dead::add)
                .start();
    }

    @AfterEach
    void stop() {
        here.close();
        there.close();
        wire.close();
    }

    /** Spawns an instance and waits until it is born: what another domain sends to all is not ordered with its birth. */
    private static Id<Counter> born(ActorSystem system, long total) {
        Id<Counter> counter = system.spawn(new Start(total));
        assertThat(total(system, counter)).isEqualTo(total);
        return counter;
    }

    private static long total(ActorSystem system, Id<Counter> counter) {
        return system.ask(counter, new Total()).join();
    }

    @Test
    void aMessageReachesAnInstanceOfAnotherDomain() {
        Id<Counter> far = there.spawn(new Start(1));

        here.send(far, new Add(5));

        assertThat(total(here, far)).isEqualTo(6);
        assertThat(total(there, far)).isEqualTo(6);
    }

    @Test
    void externalThreadsAskInstancesOfAnotherDomain() {
        Id<Counter> far = there.spawn(new Start(1));

        assertThat(here.ask(far, new Words(List.of("a", "b"))).join()).containsExactly("b", "a");
        assertThat(here.ask(far, new Vital()).join()).isOne();
    }

    @Test
    void handlersAskInstancesOfAnotherDomain() {
        Id<Counter> near = here.spawn(new Start(1));
        Id<Counter> far = there.spawn(new Start(10));

        here.send(near, new AddTotalOf(far, -1));

        await().untilAsserted(() -> assertThat(total(here, near)).isEqualTo(11));
    }

    @Test
    void anInstanceBornOnDemandOfAnotherDomainLivesThere() {
        Id<Counter> far = there.spawn(new Start(0));

        Id<Counter> child = here.ask(far, new MakeChild(7)).join();

        assertThat(Id.domain(child.bits())).isEqualTo(4);
        assertThat(total(here, child)).isEqualTo(7);
    }

    @Test
    void aBroadcastReachesAllDomainsAndOneForHereOnlyItsOwn() {
        List<Id<Counter>> near = List.of(born(here, 0), born(here, 0));
        List<Id<Counter>> far = List.of(born(there, 0), born(there, 0));

        here.send(here.all(Counter.class), new Add(1));
        here.send(here.here(Counter.class), new Add(10));
        there.send(there.here(Counter.class), new Add(100));

        // The broadcast to there and the questions from here have different senders, so no order holds between them.
        await().untilAsserted(() -> {
            assertThat(near).allSatisfy(id -> assertThat(total(here, id)).isEqualTo(11));
            assertThat(far).allSatisfy(id -> assertThat(total(here, id)).isEqualTo(101));
        });
    }

    @Test
    void messagesOfOneSenderKeepTheirOrder() {
        Id<Counter> far = there.spawn(new Start(0));

        for (int i = 0; i < 10_000; i++) {
            here.send(far, new Counter.EndIf(-1));
            here.send(far, new Add(1));
        }
        here.send(far, new Counter.EndIf(10_000));

        assertThatThrownBy(() -> total(here, far)).hasCauseInstanceOf(NoSuchInstanceException.class);
    }

    @Test
    void deadInstancesOfAnotherDomainAreToldToWhoeverAsks() {
        Id<Counter> far = there.spawn(new Start(0));
        Id<Counter> near = here.spawn(new Start(0));

        here.send(far, new End());
        here.send(near, new AddTotalOf(far, 77));
        here.send(far, new Add(3));

        assertThatThrownBy(() -> total(here, far)).hasCauseInstanceOf(NoSuchInstanceException.class);
        await().untilAsserted(() -> assertThat(total(here, near)).isEqualTo(77));
        await().untilAsserted(() -> assertThat(dead).contains(new DeadLetter("Counter", far, new Add(3))));
    }

    @Test
    void aPanicOfAnotherDomainSaysWhereItsEvidenceIs() {
        Id<Counter> far = there.spawn(new Start(5));

        here.send(far, new Fail(5));

        assertThatThrownBy(() -> total(here, far)).cause()
                .isInstanceOf(PanickedException.class)
                .hasMessageContaining("A handler of Counter panicked on io.kay.engine.Counter$Fail")
                .hasRootCauseMessage(
                        "java.lang.IllegalStateException in domain 4, whose machine has the evidence");
        assertThat(here.panics()).isEmpty();
        assertThat(there.panics()).hasSize(1);
    }

    @Test
    void idsOfAllDomainsAreReadFromText() {
        Id<Counter> far = there.spawn(new Start(0));

        assertThat(here.parse(Counter.class, far.toString())).isEqualTo(far);
        assertThatThrownBy(() -> here.parse(Counter.class, "9.1.1.1")).isInstanceOf(InvalidIdException.class)
                .hasMessageContaining("belongs to domain 9, which this system, domain 3, cannot reach");
    }

    @Test
    void questionsToADomainThatEndsFail() {
        Id<Counter> far = there.spawn(new Start(0));
        there.endpoint().onDeparture(_ -> {
        }); // no answer leaves
        CompletableFuture<Long> asked = here.ask(far, new Total());
        Id<Counter> near = here.spawn(new Start(0));
        here.send(near, new AddTotalOf(far, 55));
        assertThat(total(here, near)).isZero();

        here.endpoint().remove(4);

        assertThatThrownBy(asked::join).hasCauseInstanceOf(DomainLostException.class);
        await().untilAsserted(() -> assertThat(total(here, near)).isEqualTo(55));
        assertThatThrownBy(() -> total(here, far)).hasCauseInstanceOf(NoSuchInstanceException.class);
    }

    @Test
    void aQuestionToAllDomainsFailsWhenItsOwnStops() {
        born(there, 1);
        there.endpoint().onDeparture(_ -> {
        }); // no answer leaves
        CompletableFuture<Long> asked =
                here.collect(here.all(Counter.class), new Total(), Collectors.summingLong(total -> total));

        here.close();

        assertThat(asked).failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withCauseInstanceOf(ActorSystemStoppedException.class);
    }

    @Test
    void collectedAnswersComeFromAllDomains() {
        born(here, 1);
        born(there, 10);
        born(there, 100);

        assertThat(here.collect(here.all(Counter.class), new Total(), Collectors.summingLong(v -> v)).join())
                .isEqualTo(111);
        assertThat(here.collect(here.here(Counter.class), new Total(), Collectors.summingLong(v -> v)).join()).isOne();
    }

    @Test
    void pagesOfAnswersGoThroughAllDomains() {
        for (int i = 1; i <= 5; i++) {
            born(here, i);
            born(there, 10 * i);
        }

        for (Engine asker : List.of(here, there)) {
            List<Long> answers = new ArrayList<>();
            for (long cursor = AnswerPage.START; cursor != AnswerPage.END;) {
                AnswerPage<Long> page = asker.askNext(asker.all(Counter.class), new Total(), cursor, 2).join();
                assertThat(page.answers()).hasSizeLessThanOrEqualTo(2);
                answers.addAll(page.answers());
                cursor = page.next();
            }

            assertThat(answers).containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L, 10L, 20L, 30L, 40L, 50L);
        }
    }

    @Test
    void externalThreadsWaitWhileAnotherDomainTakesNothing() {
        Id<Counter> far = there.spawn(new Start(0));
        try (Engine small = new ActorSystemBuilder().domain(new DomainIdentity(5, 1, 5, Map.of()))
                .actorType(Counter.class)
                .workers(1)
                .inboxLimit(1024)
                .inboxWait(Duration.ofMillis(1))
                .askTimeout(Duration.ofMillis(1))
                .start()) {
            small.endpoint().add(4); // no link takes what it sends there

            assertThatThrownBy(() -> {
                for (int i = 0; i < 1000; i++) {
                    small.send(far, new Add(1));
                }
            }).isInstanceOf(InboxFullException.class)
                    .hasMessageContaining("The inbox of domain 4 holds")
                    .hasMessageContaining("Its machine is down, cannot be reached");
            assertThatThrownBy(() -> small.ask(far, new Vital()).join()).hasCauseInstanceOf(AskTimeoutException.class)
                    .hasMessageContaining("belongs to domain 4, whose machine is down, busy or cannot be reached");
        }
    }

    /** As while machines are upgraded one after the other. */
    @Test
    void aMessageThatTheOtherBuildDoesNotKnowIsLeftWithItsSender() {
        Id<Counter> far = born(there, 1);
        wire.forget(Add.class);

        here.send(far, new Add(5));

        await().untilAsserted(() -> assertThat(wire.unreadable).containsExactly(Add.class.getName()));
        assertThat(total(there, far)).isOne();
        assertThat(dead).isEmpty();
    }

    @Test
    void aQuestionThatTheOtherBuildDoesNotKnowFails() {
        Id<Counter> far = born(there, 1);
        Id<Counter> near = born(here, 0);
        wire.forget(Total.class);

        here.send(near, new AddTotalOf(far, 77));

        assertThat(List.of(here.ask(far, new Total()),
                here.collect(here.all(Counter.class), new Total(), Collectors.counting()),
                here.askNext(here.all(Counter.class), new Total(), AnswerPage.START, 10)
                        .thenCompose(page -> here.askNext(here.all(Counter.class), new Total(), page.next(), 10))))
                .allSatisfy(answer -> assertThatThrownBy(answer::join).hasCauseInstanceOf(UnknownMessageException.class)
                        .hasMessageContaining("The machine of domain 4 does not know Total"));
        await().untilAsserted(() -> assertThat(total(here, near)).isEqualTo(77));
    }

    @Test
    void aPanicOfAnotherDomainShowsInCollectedAnswers() {
        born(here, 1);
        born(there, 10);
        here.send(born(there, 5), new Fail(5));
        await().until(there::isPanicked);

        assertThatThrownBy(
                () -> here.collect(here.all(Counter.class), new Total(), Collectors.summingLong(v -> v)).join())
                .cause()
                .isInstanceOfSatisfying(IncompleteException.class, incomplete -> {
                    assertThat(incomplete.result()).isEqualTo(11L);
                    assertThat(incomplete.leftOut()).isOne();
                });
    }
}
