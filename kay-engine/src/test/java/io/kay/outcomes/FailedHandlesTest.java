package io.kay.outcomes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Answer;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.outcomes.Desk.Way;
import io.kay.test.ActorTestKit;

/** An asker learns at once that the message with its handle has ended unhandled. */
@ParameterizedClass
@EnumSource(FailurePolicy.class)
class FailedHandlesTest {

    private final FailurePolicy policy;
    private final ActorTestKit kay;
    private final Id<Desk> desk;
    private final Id<Depot> depot;

    FailedHandlesTest(FailurePolicy policy) {
        this.policy = policy;
        kay = ActorTestKit.of(Desk.class, Depot.class).failurePolicy(policy).commits().inOrder().allowFailures();
        desk = kay.spawn(new Desk.Open());
        depot = kay.findOrSpawn(new Depot.Build("main", Answer.none()));
    }

    @AfterEach
    void stop() {
        kay.close();
    }

    private CompletableFuture<Long> order(String request, Way way) {
        CompletableFuture<Long> answer = kay.system().ask(desk, Desk.orderOf(request, way, depot));
        kay.advance(Duration.ofMillis(100));
        return answer;
    }

    private String ofUnknownKey() {
        return policy == FailurePolicy.UNDO ? "has failed and is parked" : "has found no instance";
    }

    private static void assertFailed(CompletableFuture<Long> answer, String fate) {
        assertThat(answer).isCompletedExceptionally();
        assertThat(answer.exceptionNow()).hasMessageContaining(fate)
                .hasMessageNotContaining("secret")
                .isInstanceOfSatisfying(HandlerFailedException.class,
                        failure -> assertThat(failure.mayTakeEffect()).isTrue());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"HEARD_BIRTH", "TAKEN_KEY", "PANIC"})
    void theAskFailsAndSoDoesItsRepetitionAfterACrash(Way way) {
        assertFailed(order("", way), "that carried its Answer");
        assertFailed(order("a", way), "that carried its Answer");
        kay.crash();

        assertFailed(order("a", way), "that carried its Answer");
    }

    @Test
    void aSenderWithOrElseSendDecidesItself() {
        assertThat(order("a", Way.HEARD_BIRTH).exceptionNow()).isExactlyInstanceOf(RefusedException.class)
                .hasMessage("No such depot");
    }

    @Test
    void aBirthThatIsLeftOutFailsNoHandle() {
        assertThat(order("a", Way.TAKEN_KEY)).isCompletedWithValue(1L);
    }

    @ParameterizedTest
    @EnumSource(names = {"SKIP_MESSAGE", "KILL_INSTANCE"})
    void aPanicFailsTheHandleOnceItsMessageIsGivenUp(ResumeAction action) {
        assumeTrue(policy == FailurePolicy.PANIC);
        kay.allowPanics();
        CompletableFuture<Long> answer = order("a", Way.PANIC);
        resolve(ResumeAction.RETRY_MESSAGE);
        resolve(action);

        assertThat(answer).isCompletedExceptionally(); // by the panic, which has paused the desk too
        assertFailed(order("a", Way.PANIC), "has failed and was dropped");
    }

    private void resolve(ResumeAction action) {
        var _ = kay.system().resume(kay.system().panics().getFirst().number(), action);
        kay.advance(Duration.ofMillis(100));
    }

    @Test
    void whatAHandlerSaysLaterReplacesAFailureOnce() {
        assertFailed(order("a", Way.UNKNOWN_KEY), ofUnknownKey());
        kay.send(desk, new Desk.AnswerLast(7));
        kay.send(desk, new Desk.AnswerLast(8));
        kay.send(desk, new Desk.GiveUp("too late"));
        kay.advance(Duration.ofMillis(100));
        kay.crash();

        assertThat(order("a", Way.UNKNOWN_KEY)).isCompletedWithValue(7L);
    }

    @Test
    void aDeadInstanceKeepsTheFailure() {
        assertFailed(order("a", Way.UNKNOWN_KEY), ofUnknownKey());
        kay.send(desk, new Desk.Close());

        assertFailed(order("a", Way.UNKNOWN_KEY), ofUnknownKey());
    }

    @Test
    void askersOnAllMachinesLearnIt() {
        ActorTestKit.of(Desk.class, Depot.class).failurePolicy(policy).machines(3).seeds(3, cluster -> {
            cluster.allowFailures();
            Id<Desk> asked = cluster.spawn(new Desk.Open());
            List<CompletableFuture<Long>> answers = new ArrayList<>();
            List<Id<Desk>> relays = new ArrayList<>();
            for (int number = 0; number < 3; number++) {
                for (String request : List.of("", "a")) {
                    var order = Desk.orderOf(request, Way.UNKNOWN_KEY, Id.none());
                    answers.add(cluster.machine(number).system().ask(asked, order));
                    relays.add(cluster.machine(number).spawn(new Desk.Open()));
                    cluster.send(relays.getLast(), new Desk.Relay(asked, request, Way.UNKNOWN_KEY));
                }
            }
            cluster.run();

            answers.forEach(answer -> assertFailed(answer, "the Ship that carried its Answer " + ofUnknownKey()));
            for (int i = 0; i < relays.size(); i++) {
                assertThat(cluster.machine(i / 2).state(relays.get(i))).containsEntry("heard",
                        "HandlerFailedException");
            }
        });
    }
}
