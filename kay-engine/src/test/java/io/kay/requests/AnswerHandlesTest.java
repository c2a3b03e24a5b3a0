package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Answer;
import io.kay.AskTimeoutException;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.test.ActorTestKit;

class AnswerHandlesTest {

    private final ActorTestKit kay = ActorTestKit.of(Purse.class, Clerk.class).inOrder();
    private final Id<Purse> purse = kay.findOrSpawn(new Purse.Open("ann"));
    private final Id<Clerk> clerk = kay.spawn(new Clerk.Hire());

    @AfterEach
    void stop() {
        kay.close();
    }

    private CompletableFuture<Long> ask(Question<Purse, Long> question) {
        CompletableFuture<Long> answer = kay.system().ask(purse, question);
        kay.run();
        return answer;
    }

    private void tell(Message<Clerk> message) {
        kay.send(clerk, message);
        kay.run();
    }

    private Purse.Order order(Fate fate) {
        return new Purse.Order(1, clerk, fate);
    }

    @Test
    void theFirstAnswerCountsAndLaterOnesReachNobody() {
        CompletableFuture<Long> first = ask(new Purse.Enquire(clerk));
        assertThat(first).isNotDone();
        tell(new Clerk.Grant(0, 7));
        CompletableFuture<Long> second = ask(new Purse.Enquire(clerk));
        tell(new Clerk.Grant(0, 8));

        assertThat(first).isCompletedWithValue(7L);
        assertThat(second).isNotDone();
        assertThat(kay.deadLetters()).isEmpty();
    }

    @Test
    void aRefusalUndoesNothing() {
        CompletableFuture<Long> answer = ask(new Purse.Enquire(clerk));
        tell(new Clerk.DenyLast());

        assertThat(answer.exceptionNow()).isExactlyInstanceOf(RefusedException.class).hasMessage("denied");
        assertThat(kay.state(clerk)).containsEntry("heard", -1L);
    }

    @Test
    void withoutAnAnswerTheAskTimesOut() {
        CompletableFuture<Long> answer = ask(new Purse.Enquire(clerk));
        kay.advance(Duration.ofMinutes(1));
        tell(new Clerk.Grant(0, 7));

        assertThat(answer.exceptionNow()).isInstanceOf(AskTimeoutException.class)
                .hasMessageContaining("took an Answer");
    }

    @Test
    void onlyUnsetStateIsNoneAndAnswersToNobodyAreDropped() {
        assertThat(kay.ask(clerk, new Clerk.Held())).isEmpty();
        assertThat(kay.state(clerk)).containsEntry("last", "Answer[none]");
        tell(new Clerk.DenyLast());
        kay.send(purse, new Purse.Enquire(clerk));
        kay.run();
        tell(new Clerk.Grant(0, 7));

        assertThat(kay.ask(clerk, new Clerk.Held())).hasSize(1).noneMatch(Answer::isNone);
    }

    @Test
    void aQuestionMayAnswerAndDie() {
        kay.send(purse, new Purse.Deposit(1, 5));

        assertThat(kay.ask(purse, new Purse.Close())).isEqualTo(5);
        assertThat(kay.find(Purse.of("ann"))).isEmpty();
    }

    @Test
    void aBroadcastQuestionMayEndAllInstances() {
        IntStream.range(0, 20).forEach(i -> kay.findOrSpawn(new Purse.Open("p" + i)));
        kay.send(kay.system().all(Purse.class), new Purse.Close());
        kay.run();

        assertThat(kay.count(Purse.class)).isZero();
    }

    @Test
    void answersThatComeLaterAreNotCollected() {
        Id<Purse> all = kay.system().all(Purse.class);
        List<CompletableFuture<?>> results = List.of(kay.system().collect(all, new Purse.Close(), Collectors.toList()),
                kay.system().askNext(all, new Purse.Close(), 0, 10));
        kay.run();

        assertThat(results).allSatisfy(result -> assertThat(result.exceptionNow())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Purse answers Close later"));
        assertThat(kay.count(Purse.class)).isOne();
    }

    @Test
    void repetitionsWaitForTheSameAnswer() {
        CompletableFuture<Long> first = ask(order(Fate.LIVE));
        CompletableFuture<Long> second = ask(order(Fate.LIVE));
        assertThat(second).isNotDone();
        tell(new Clerk.Grant(0, 7));
        tell(new Clerk.Grant(0, 8));

        assertThat(List.of(first, second, ask(order(Fate.LIVE)))).extracting(CompletableFuture::resultNow)
                .containsOnly(7L);
        assertThat(kay.state(purse)).containsOnlyKeys("owner", "cents").containsEntry("cents", 1L);
        assertThat(kay.deadLetters()).isEmpty();
        assertThat(kay.trace()).noneMatch(line -> line.contains("LateAnswer"));
    }

    @Test
    void eachRequestOfAnInstanceWithoutAKeyGetsItsOwnAnswer() {
        List<CompletableFuture<Long>> answers =
                IntStream.range(0, 200).mapToObj(i -> kay.system().ask(clerk, new Clerk.Claim(i % 100))).toList();
        IntStream.range(0, 100).forEach(i -> tell(new Clerk.Grant(i, i)));

        IntStream.range(0, 200).forEach(i -> assertThat(answers.get(i)).isCompletedWithValue(i % 100L));
    }

    @Test
    void refusalsAreKeptWhetherThrownOrLate() {
        Purse.Order thrown = new Purse.Order(2, Id.none(), Fate.LIVE);
        assertThat(ask(thrown).exceptionNow()).hasMessage("no clerk at 1");
        var _ = ask(order(Fate.LIVE));
        tell(new Clerk.DenyLast());
        tell(new Clerk.Grant(0, 7));

        assertThat(ask(order(Fate.LIVE)).exceptionNow()).hasMessage("denied");
        assertThat(ask(thrown).exceptionNow()).hasMessage("no clerk at 1");
    }

    @Test
    void anAskerOutlivesTheInstanceThatRememberedIt() {
        CompletableFuture<Long> answer = ask(order(Fate.DIE));
        assertThat(kay.count(Purse.class)).isZero();
        var _ = kay.findOrSpawn(new Purse.Open("ann"));
        CompletableFuture<Long> ofSuccessor = kay.system().ask(Purse.of("ann"), order(Fate.DIE));
        kay.run();
        tell(new Clerk.Grant(0, 7));

        assertThat(answer).isCompletedWithValue(7L);
        assertThat(ofSuccessor).isCompletedWithValue(7L);
    }

    @Test
    void handlesAndConflictsReachAskersOnAllMachines() {
        ActorTestKit.of(Purse.class, Clerk.class).machines(3).seeds(5, cluster -> {
            Id<Purse> asked = cluster.findOrSpawn(new Purse.Open("ann"));
            Id<Clerk> holder = cluster.machine(1).spawn(new Clerk.Hire());
            List<CompletableFuture<Long>> answers = new ArrayList<>();
            List<Id<Clerk>> askers = new ArrayList<>();
            for (int number = 0; number < 3; number++) {
                ActorSystem machine = cluster.machine(number).system();
                answers.add(machine.ask(asked, new Purse.Enquire(holder)));
                answers.add(machine.ask(asked, new Purse.Order(1, holder, Fate.LIVE)));
                CompletableFuture<Long> other = machine.ask(asked, new Purse.Order(1, holder, Fate.DIE));
                askers.add(machine.spawn(new Clerk.Hire()));
                machine.send(askers.getLast(), new Clerk.Consult(asked, holder));
                cluster.run();
                assertThat(other.exceptionNow()).isInstanceOf(RequestConflictException.class);
            }
            assertThat(cluster.ask(holder, new Clerk.Held())).hasSize(7);
            IntStream.range(0, 14).forEach(i -> cluster.send(holder, new Clerk.Grant(i % 7, i < 7 ? 5 : 6)));
            cluster.run();

            assertThat(answers).extracting(CompletableFuture::resultNow).containsOnly(5L);
            assertThat(askers).extracting(asker -> cluster.ask(asker, new Clerk.LastHeard())).containsOnly(5L);
        });
    }

    @Test
    void aRequestMayComeWithABirthAndItsRepetitionRestartsTheIdleTime() {
        CompletableFuture<Long> first = kay.system().ask(new Purse.Open("bob"), order(Fate.LIVE));
        CompletableFuture<Long> second = kay.system().ask(new Purse.Open("bob"), order(Fate.LIVE));
        kay.run();
        tell(new Clerk.Grant(0, 7));
        assertThat(List.of(first, second)).extracting(CompletableFuture::resultNow).containsOnly(7L);

        kay.send(Purse.of("bob"), new Purse.Gift(2));
        kay.advance(Duration.ofHours(20));
        kay.send(Purse.of("bob"), new Purse.Gift(2));
        kay.advance(Duration.ofHours(40));
        assertThat(kay.find(Purse.of("ann"))).isEmpty();
        assertThat(kay.ask(Purse.of("bob"), new Purse.Balance())).isEqualTo(2);
    }
}
