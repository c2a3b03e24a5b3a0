package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Answer;
import io.kay.DeadLetter;
import io.kay.Fate;
import io.kay.Id;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.ResumeAction;
import io.kay.engine.Engine;
import io.kay.engine.KeptPanics;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

@Slow
class RequestIdsTest {

    private static final UUID ID = new UUID(1, 2);

    private final ActorTestKit kay =
            ActorTestKit.of(Purse.class, Clerk.class)
                    .settings(it -> it
                            .failurePolicy(FailurePolicy.PANIC)
                            .panicScope(PanicScope.INSTANCE))
                    .inOrder();
    private final Id<Purse> purse = kay.findOrSpawn(new Purse.Open("ann"));

    @AfterEach
    void stop() {
        kay.close();
    }

    private long balance() {
        return kay.ask(purse, new Purse.Balance());
    }

    private Throwable failure(Question<Purse, ?> question) {
        CompletableFuture<?> answer = kay.system().ask(purse, question);
        kay.run();
        return answer.exceptionNow();
    }

    private void resume(ResumeAction action) {
        var _ = kay.system().resume(_ -> true, action);
        kay.run();
    }

    private static Purse.Note note(String request) {
        return new Purse.Note(request, Map.of(), Answer.none());
    }

    @Test
    void aRepetitionGetsTheFirstAnswerByIdOrKey() {
        kay.send(purse, new Purse.Deposit(0, 10));
        kay.send(Purse.of("ann"), new Purse.Deposit(0, 10));
        assertThat(kay.ask(purse, new Purse.Withdraw(ID, 3))).isEqualTo(7);
        kay.send(purse, new Purse.Deposit(1, 10));

        assertThat(kay.ask(Purse.of("ann"), new Purse.Withdraw(ID, 3))).isEqualTo(7);
        assertThat(balance()).isEqualTo(17);
    }

    @Test
    void aRefusalIsKeptAfterTheUndo() {
        assertThat(failure(new Purse.Withdraw(ID, 3))).hasMessage("too little");
        kay.send(purse, new Purse.Deposit(1, 10));

        assertThat(failure(new Purse.Withdraw(ID, 3))).isExactlyInstanceOf(RefusedException.class)
                .hasMessage("too little");
        assertThat(balance()).isEqualTo(10);
    }

    @Test
    void otherContentIsAConflictAndChangesNothing() {
        kay.send(purse, new Purse.Deposit(1, 10));
        kay.send(purse, new Purse.Deposit(1, 11));
        kay.send(purse, new Purse.Withdraw(ID, 3));

        assertThat(failure(new Purse.Withdraw(ID, 4))).isInstanceOf(RequestConflictException.class)
                .hasMessageStartingWith("Withdraw.request was used before");
        assertThat(failure(new Purse.Share(1))).isInstanceOf(RequestConflictException.class);
        assertThat(kay.deadLetters()).extracting(DeadLetter::message).containsExactly(new Purse.Deposit(1, 11));
        assertThat(kay.ask(purse, new Purse.Withdraw(ID, 3))).isEqualTo(balance()).isEqualTo(7);
    }

    @Test
    void contentIsComparedDeeplyButWithoutHandlesAndTheOrderOfMaps() {
        Purse.Tagged<Double> tagged = new Purse.Tagged<>(1.25, Optional.of(Fate.LIVE), new int[] {1, 2});
        TreeMap<String, Purse.Tagged<Double>> notes = new TreeMap<>(Map.of("a", tagged, "b", tagged));

        assertThat(kay.ask(purse, new Purse.Note("n", notes, Answer.none()))).isOne();
        assertThat(kay.ask(purse, new Purse.Note("n", notes.reversed(), Answer.ofBits(1, 0)))).isOne();
        for (Purse.Tagged<Double> other : List.of(new Purse.Tagged<>(1.5, tagged.tag(), tagged.numbers()),
                new Purse.Tagged<>(1.25, Optional.of(Fate.DIE), tagged.numbers()),
                new Purse.Tagged<>(1.25, tagged.tag(), new int[] {2, 1}))) {
            assertThat(failure(new Purse.Note("n", Map.of("a", tagged, "b", other), Answer.none())))
                    .isInstanceOf(RequestConflictException.class);
        }
    }

    @Test
    void textsWithOneHashCodeAreDifferentIds() {
        assertThat(Stream.of("Aa", "BB", "Aa").map(id -> kay.ask(purse, note(id)))).containsExactly(1L, 2L, 1L);
    }

    @Test
    void eachInstanceOfABroadcastOrCollectHandlesItOnce() {
        Id<Purse> all = kay.system().all(Purse.class);
        kay.send(all, new Purse.Deposit(1, 10));
        assertThat(kay.collect(all, new Purse.Withdraw(ID, 3), Collectors.toList())).containsExactly(7L);
        IntStream.range(0, 20).forEach(i -> kay.findOrSpawn(new Purse.Open("p" + i)));
        kay.send(all, new Purse.Deposit(1, 10));
        var _ = kay.system().askNext(all, new Purse.Withdraw(ID, 3), 0, 100);
        kay.run();

        assertThat(kay.collect(all, new Purse.Withdraw(ID, 3), Collectors.toList())).hasSize(21).containsOnly(7L);
        assertThat(kay.collect(all, new Purse.Balance(), Collectors.toList())).containsOnly(7L);
    }

    @Test
    void recordsMoveWithTheirRows() {
        List<Id<Purse>> purses =
                IntStream.range(0, 40).mapToObj(i -> kay.findOrSpawn(new Purse.Open("p" + i))).toList();
        IntStream.range(0, 80)
                .forEach(i -> kay.send(purses.get(i % 40), new Purse.Deposit(i % 40, i % 2 == 0 ? -1 : 1)));
        kay.system().send(new Purse.Open("p0"), new Purse.Deposit(40, 100));

        assertThat(kay.collect(kay.system().all(Purse.class), new Purse.Balance(), Collectors.summingLong(it -> it)))
                .isEqualTo(120);
    }

    @Test
    void aRecordEndsAfterItsKeepWhichRepetitionsDoNotExtend() {
        kay.send(purse, new Purse.Deposit(1, 10));
        assertThat(kay.ask(purse, note("n"))).isEqualTo(11);
        kay.advance(Duration.ofSeconds(59));
        assertThat(kay.ask(purse, note("n"))).isEqualTo(11);
        kay.advance(Duration.ofSeconds(1));
        assertThat(kay.ask(purse, note("n"))).isEqualTo(12);
        kay.advance(Duration.ofMinutes(58));
        kay.send(purse, new Purse.Deposit(1, 10));

        assertThat(balance()).isEqualTo(12);
    }

    @Test
    void aSilentInstanceGivesTheMemoryOfItsRecordsBack() {
        kay.run();
        long empty = storeBytes();
        for (int i = 0; i < 40_000; i++) {
            kay.send(purse, new Purse.Deposit(i % 20_000, 1));
            if (i % 1000 == 0) {
                kay.advance(Duration.ofMinutes(1));
            }
        }
        assertThat(balance()).isEqualTo(20_000);
        long full = storeBytes();
        kay.advance(Duration.ofHours(1));

        assertThat(full - empty).isGreaterThan(1_000_000);
        assertThat(storeBytes() - empty).isLessThan((full - empty) / 4);
    }

    private long storeBytes() {
        return ((Engine) kay.system()).inspector()
                .system()
                .types()
                .stream()
                .mapToLong(it -> it.counters().storeBytes())
                .sum();
    }

    @Test
    void aPanicKeepsNothing() {
        kay.allowPanics();
        assertThat(failure(new Purse.Share(1))).isInstanceOf(PanickedException.class);
        resume(ResumeAction.SKIP_MESSAGE);
        kay.send(purse, new Purse.Deposit(2, 10));

        assertThat(kay.ask(purse, new Purse.Share(1))).isEqualTo(10);
    }

    @Test
    void aRetryForgetsTheRequestsThatItRollsBackButLosesNoAnswer() {
        KeptPanics.in(kay.allowPanics().system());
        Id<Clerk> clerk = kay.spawn(new Clerk.Hire());
        kay.send(purse, new Purse.Order(-1, clerk, Fate.LIVE));
        kay.send(purse, new Purse.Withdraw(ID, 1));
        assertThat(failure(new Purse.Share(-2))).isInstanceOf(PanickedException.class);
        kay.send(clerk, new Clerk.Grant(0, 7));
        IntStream.range(0, 50).forEach(i -> kay.send(purse, new Purse.Gift(i)));
        kay.run();
        resume(ResumeAction.RETRY_MESSAGE);
        resume(ResumeAction.SKIP_MESSAGE);
        assertThat(balance()).isZero();
        IntStream.range(0, 50).forEach(i -> kay.send(purse, new Purse.Gift(i)));

        assertThat(kay.ask(purse, new Purse.Order(-1, clerk, Fate.LIVE))).isEqualTo(7);
        assertThat(balance()).isEqualTo(50);
    }

    @Test
    void anAskerCannotChangeTheKeptAnswerAndAddressesAreContent() {
        kay.ask(purse, new Purse.Export(1, Purse.of("bob"), 1))[0] = 9;

        assertThat(kay.ask(purse, new Purse.Export(1, Purse.of("bob"), 1))).containsExactly(0);
        assertThat(failure(new Purse.Export(1, Purse.of("eve"), 1))).isInstanceOf(RequestConflictException.class);
    }

    @Test
    void aFullInstanceWarnsEarlyAndDropsNothingThatWasSent() {
        kay.allowPanics();
        try (CapturedLog log = new CapturedLog()) {
            IntStream.range(0, 26).forEach(this::sendLargeRequest);
            assertThat(log.text()).containsOnlyOnce("Purse " + purse + " remembers 48 MiB of requests");
            IntStream.range(26, 100).forEach(this::sendLargeRequest);
            assertThat(log.text()).contains("remembers 98 MiB");
        }
        assertThat(failure(note("asked"))).hasMessageContaining("try again later with the same id");
        kay.send(purse, new Purse.Deposit(-1, 10));
        kay.send(purse, note("sent"));
        assertThat(balance()).isEqualTo(11);

        IntStream.range(100, 112).forEach(this::sendLargeRequest);
        kay.send(purse, new Purse.Deposit(-2, 100));
        kay.run();
        assertThat(kay.system().panics().getFirst().cause()).hasMessageContainingAll("224 MiB", "RETRY_MESSAGE");
        kay.advance(Duration.ofHours(25));
        resume(ResumeAction.RETRY_MESSAGE);

        assertThat(balance()).isEqualTo(111);
        assertThat(kay.deadLetters()).isEmpty();
    }

    private void sendLargeRequest(int request) {
        kay.send(purse, new Purse.Export(request, Purse.of("bob"), 2 << 20));
        kay.run();
    }

    @Test
    void aFullInstanceRefusesOnlyNewRequestsUntilOldOnesExpire() {
        assertThat(kay.ask(purse, note("old"))).isOne();
        IntStream.range(0, 96).forEach(i -> kay.send(purse, new Purse.Export(i, Purse.of("bob"), 2 << 20)));

        assertThat(failure(note("new"))).isInstanceOf(RefusedException.class).hasMessageContaining("192 MiB");
        assertThat(kay.ask(purse, note("old"))).isOne();
        kay.advance(Duration.ofHours(25));
        assertThat(kay.ask(purse, note("new"))).isEqualTo(2);
    }
}
