package io.kay.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.parking.ParkedMessage;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;

/** What becomes of each kind of message whose handler fails, in virtual time. */
@Slow
@Promise(page = "docs/failures.md#parked-messages", value = "A failed message is parked, and later ones go on")
class FailedMessagesTest {

    private static final KeyAddress<Doer.Account> ACCOUNT = new KeyAddress<>(Doer.Account.class, "a");

    private final Stage stage = new Stage();
    private final List<String> seen = stage.notes.seen;
    private ActorTestKit kay = stage.kit().inOrder().allowFailures();
    private Id<Doer> doer = kay.spawn(new Doer.Begin(0));

    @AfterEach
    void stop() {
        kay.close();
    }

    private void restartWith(Consumer<ActorSystemBuilder> settings, boolean commits) {
        kay.close();
        kay = (commits ? stage.kit().commits() : stage.kit()).settings(settings).inOrder().allowPanics();
        doer = kay.spawn(new Doer.Begin(0));
    }

    private void keepOrder(boolean commits) {
        restartWith(builder -> builder.keepOrder("Doer", true).keepOrder("Account", true), commits);
    }

    private Engine engine() {
        return (Engine) kay.system();
    }

    private <T> T done(CompletableFuture<T> future) {
        kay.run();
        assertThat(future).isDone();
        return future.join();
    }

    private List<ParkedMessage> parked() {
        return done(engine().parked().list(100));
    }

    /** Without that of the birth. */
    private long calls() {
        return (Long) kay.state(doer).get("calls") - 1;
    }

    private void notes(int step, String what) {
        stage.does(step, _ -> seen.add(what));
    }

    /** Lets a step fail, and returns the seconds at which it is tried. */
    private List<Long> attempts(int step) {
        List<Long> seconds = new ArrayList<>();
        long[] first = {-1};
        stage.fails(step, world -> {
            first[0] = first[0] < 0 ? world.nanoTime() : first[0];
            seconds.add((world.nanoTime() - first[0]) / 1_000_000_000);
        });
        return seconds;
    }

    @Test
    void aQuestionFailsAtOnceAndTheNextOneIsAnswered() {
        stage.fails(1);

        assertThatThrownBy(() -> kay.ask(doer, new Doer.Ask(1))).isInstanceOfSatisfying(HandlerFailedException.class,
                failure -> assertThat(failure.mayTakeEffect()).isFalse()).hasMessageNotContaining("secret");

        assertThat(calls()).isZero();
        assertThat(kay.ask(doer, new Doer.Ask(0))).isEqualTo(Stage.DONE);
        assertThat(parked()).isEmpty();
        assertThat(engine().inspector().failures("Doer")).isOne();
        assertThat(engine().inspector().failures("Account")).isZero();
    }

    @Test
    void aHandlerThatAsksGetsTheFailure() {
        Id<Witness> witness = kay.findOrSpawn(new Witness.Come("ann"));
        stage.fails(1);
        stage.does(2, world -> world.ask(doer, new Doer.Ask(1))
                .orElseSend(witness, failure -> new Witness.See(failure.getClass().getSimpleName())));

        kay.send(doer, new Doer.Do(2));
        kay.run();

        assertThat(seen).endsWith("HandlerFailedException");
    }

    @Test
    void aRequestIdRemembersARefusalButNoFailure() {
        stage.fails(1);
        stage.does(2, _ -> {
            throw new RefusedException("no");
        });
        assertThatThrownBy(() -> kay.ask(doer, new Doer.Request("a", 1))).isInstanceOf(HandlerFailedException.class);
        assertThatThrownBy(() -> kay.ask(doer, new Doer.Request("b", 2))).isInstanceOf(RefusedException.class);

        notes(1, "one");
        notes(2, "two");

        assertThat(kay.ask(doer, new Doer.Request("a", 1))).isEqualTo(Stage.DONE);
        assertThatThrownBy(() -> kay.ask(doer, new Doer.Request("b", 2))).isInstanceOf(RefusedException.class);
        assertThat(seen).containsExactly("one");
    }

    @Test
    void aMessageIsParkedWhileLaterOnesGoOn() {
        stage.fails(1);
        notes(2, "two");
        kay.send(doer, new Doer.Do(1));
        kay.send(doer, new Doer.Do(2));

        assertThat(parked()).singleElement().satisfies(message -> {
            assertThat(message.message()).contains(new Doer.Do(1));
            assertThat(message.isRetriedAutomatically()).as("after it is overtaken").isFalse();
            assertThat(message.before()).containsEntry("calls", 1L);
            assertThat(message.after()).containsEntry("calls", 2L);
        });
        notes(1, "one");
        kay.retryParked(_ -> true);
        kay.run();

        assertThat(seen).containsExactly("two", "one");
        assertThat(calls()).isEqualTo(2);
        assertThat(parked()).isEmpty();
    }

    @Test
    void aRefusedMessageAndOneThatMeetsAFullListAreParkedWithoutRetries() {
        stage.does(1, _ -> {
            throw new RefusedException("no");
        });
        kay.send(doer, new Doer.Do(1));
        kay.send(doer, new Doer.Ask(1));
        kay.send(doer, new Doer.Add(1));
        kay.send(doer, new Doer.Add(2));
        kay.advance(Duration.ofMinutes(5));

        assertThat(parked()).allMatch(message -> message.attempts() == 1 && !message.isRetriedAutomatically())
                .map(message -> message.message().orElseThrow())
                .containsExactlyInAnyOrder(new Doer.Do(1), new Doer.Ask(1), new Doer.Add(2));
        assertThat(kay.deadLetters()).isEmpty();

        kay.send(doer, new Doer.Clear());
        kay.run();
        done(engine().parked().retry(message -> message.is(Doer.Add.class)));
        assertThat(kay.state(doer).get("numbers")).isEqualTo(List.of(2));
    }

    @Test
    void aMessageThatMeetsAFullRequestTableIsParkedWithoutRetries() {
        stage.answers(1, (_, _) -> List.of("x".repeat(2 << 20)));
        for (int request = 0; request < 113; request++) {
            kay.send(doer, new Doer.Request("id " + request, 1));
            kay.run();
        }

        assertThat(parked()).singleElement().matches(message -> !message.isRetriedAutomatically());
        kay.advance(Duration.ofHours(2));
        done(engine().parked().retry(_ -> true));
        assertThat(calls()).isEqualTo(113);
    }

    @Test
    void aSentRequestThatIsRefusedOrInConflictIsParked() {
        stage.does(1, _ -> {
            throw new RefusedException("no");
        });
        kay.send(doer, new Doer.Request("a", 1));
        kay.send(doer, new Doer.Request("a", 2)); // the refusal has not taken the id
        kay.send(doer, new Doer.Request("a", 3));

        assertThat(parked()).map(message -> message.message().orElseThrow())
                .containsExactly(new Doer.Request("a", 1), new Doer.Request("a", 3));
    }

    @Test
    void eachInstanceThatFailsABroadcastGetsItsOwnCopy() {
        IntStream.range(0, 5).forEach(_ -> kay.spawn(new Doer.Begin(0)));
        int[] call = {0};
        stage.does(1, _ -> {
            if (call[0]++ < 2) {
                throw new ArithmeticException();
            }
        });
        Id<Doer> all = kay.system().all(Doer.class);

        kay.send(all, new Doer.Do(1));

        assertThat(parked()).map(ParkedMessage::recipient).hasSize(2).doesNotHaveDuplicates();
        assertThat(kay.collect(all, new Doer.Calls(), Collectors.toList())).containsExactlyInAnyOrder(1L, 1L, 2L, 2L,
                2L,
                2L);
        kay.advance(Duration.ofSeconds(2));
        assertThat(kay.collect(all, new Doer.Calls(), Collectors.toSet())).containsExactly(2L);
    }

    @Test
    void aQuestionToAllFailsAtOnceAndEarlierInstancesKeepTheirChanges() {
        restartWith(builder -> builder.partitions(1), false);
        IntStream.range(0, 2).forEach(_ -> kay.spawn(new Doer.Begin(0)));
        int[] call = {0};
        stage.does(1, _ -> {
            if (call[0]++ == 1) {
                throw new ArithmeticException();
            }
        });
        Id<Doer> all = kay.system().all(Doer.class);

        assertThatThrownBy(() -> kay.collect(all, new Doer.Ask(1), Collectors.counting())).isInstanceOfSatisfying(
                HandlerFailedException.class, failure -> assertThat(failure.mayTakeEffect()).isTrue());

        assertThat(kay.collect(all, new Doer.Calls(), Collectors.toList())).containsExactly(2L, 1L, 1L);
        assertThat(kay.panics()).isEmpty();
    }

    @Test
    void anAlarmIsPostponedByADelayThatGrowsToAnHourAndCanBeCancelled() {
        List<Long> seconds = attempts(Doer.RING);
        kay.send(doer, new Doer.Wind());

        kay.advance(Duration.ofHours(4));

        assertThat(IntStream.range(1, seconds.size()).mapToLong(i -> seconds.get(i) - seconds.get(i - 1)))
                .zipSatisfy(List.of(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 512L, 1024L, 2048L, 3600L, 3600L),
                        (delay, least) -> assertThat(delay).isBetween(least, least + 1));
        assertThat(calls()).isZero();
        assertThat(parked()).isEmpty();

        seconds.clear();
        kay.send(doer, new Doer.Silence());
        kay.advance(Duration.ofHours(2));
        assertThat(seconds).isEmpty();
    }

    @Test
    void nobodyIsBornIfAnAwaitedBirthFails() {
        stage.fails(1);

        assertThatThrownBy(() -> kay.trySpawn(new Doer.Begin(1))).isInstanceOf(HandlerFailedException.class);
        assertThatThrownBy(() -> kay.findOrSpawn(new Doer.Account.Open("a", 1)))
                .isInstanceOf(HandlerFailedException.class);
        assertThatThrownBy(() -> kay.ask(new Doer.Account.Open("a", 1), new Doer.Account.Audit(0)))
                .isInstanceOf(HandlerFailedException.class);

        assertThat(kay.count(Doer.class)).isOne();
        assertThat(kay.find(ACCOUNT)).isEmpty();
        assertThat(kay.deadLetters()).isEmpty();
        assertThat(parked()).isEmpty();
    }

    @Test
    void aBirthIsParkedTogetherWithItsMessageAndTheKeyStaysFree() {
        stage.fails(1);
        notes(2, "booked");

        kay.send(new Doer.Account.Open("a", 1), new Doer.Account.Book(2));

        assertThat(parked()).singleElement().satisfies(message -> {
            assertThat(message.birth()).contains(new Doer.Account.Open("a", 1));
            assertThat(message.message()).contains(new Doer.Account.Book(2));
        });
        assertThat(kay.find(ACCOUNT)).isEmpty();
        notes(1, "opened");
        kay.advance(Duration.ofSeconds(2));
        assertThat(seen).containsExactly("opened", "booked");
        assertThat(kay.deadLetters()).isEmpty();
    }

    @Test
    void theInstanceOfAPlainSpawnIsHeldUntilItsBirthSucceeds() {
        kay.allowPanics();
        stage.fails(1);
        notes(2, "two");
        Id<Doer> held = kay.system().spawn(new Doer.Begin(1));
        kay.send(held, new Doer.Do(2));
        kay.run();

        assertThat(kay.system().panics()).singleElement().matches(panic -> panic.scope() == PanicScope.INSTANCE);
        assertThat(kay.ask(doer, new Doer.Ask(0))).isEqualTo(Stage.DONE);
        notes(1, "born");
        kay.advance(Duration.ofSeconds(2));

        assertThat(seen).containsExactly("born", "two");
        assertThat(kay.ask(held, new Doer.Calls())).isEqualTo(2);
        assertThat(kay.system().panics()).isEmpty();
    }

    @Test
    void theIdOfAnUndoneSpawnGoesToNobodyElse() {
        Set<Id<Doer>> undone = new HashSet<>();
        stage.fails(1, world -> undone.add(world.spawn(new Doer.Begin(0))));
        Set<Id<Doer>> born = new HashSet<>();
        stage.does(2, world -> IntStream.range(0, 2000).forEach(_ -> born.add(world.spawn(new Doer.Begin(0)))));

        IntStream.range(0, 3).forEach(_ -> kay.system().ask(doer, new Doer.Ask(1)).exceptionally(_ -> Stage.DONE));
        kay.ask(doer, new Doer.Ask(2));

        assertThat(born).hasSize(2000).doesNotContainAnyElementsOf(undone);
        assertThat(born).map(id -> Id.slot(id.bits()))
                .as("their slots are used again")
                .containsAll(undone.stream().map(id -> Id.slot(id.bits())).toList());
    }

    @Test
    void keepOrderHoldsTheInstanceRolledBackAndRetriesByTheBackoff() {
        keepOrder(false);
        List<Long> seconds = attempts(1);
        notes(2, "two");
        kay.send(doer, new Doer.Do(1));
        kay.send(doer, new Doer.Do(2));

        kay.advance(Duration.ofHours(1));

        assertThat(seconds).containsExactly(0L, 1L, 11L, 71L);
        assertThat(seen).isEmpty();
        assertThat(calls()).isZero();
        assertThat(parked()).isEmpty();
        notes(1, "one");
        done(kay.system().resume(_ -> true, ResumeAction.RETRY_MESSAGE));
        assertThat(seen).containsExactly("one", "two");
        assertThat(calls()).isEqualTo(2);

        List<Long> again = attempts(1);
        kay.send(doer, new Doer.Do(1));
        kay.advance(Duration.ofSeconds(2));
        assertThat(again).as("a new failure has a new backoff").containsExactly(0L, 1L);
    }

    @Test
    void questionsToAHeldInstanceFailAtOnceAndAreNotQueued() {
        keepOrder(false);
        stage.fails(1);
        notes(2, "asked");
        kay.send(new Doer.Account.Open("a", 0), new Doer.Account.Book(1));
        kay.run();

        assertThatThrownBy(() -> kay.ask(ACCOUNT, new Doer.Account.Audit(2))).isInstanceOfSatisfying(
                PanickedException.class, failure -> assertThat(failure.mayTakeEffect()).isFalse());
        assertThatThrownBy(() -> kay.ask(new Doer.Account.Open("a", 0), new Doer.Account.Audit(2)))
                .isInstanceOf(PanickedException.class);
        notes(1, "booked");
        kay.advance(Duration.ofSeconds(2));

        assertThat(seen).containsExactly("booked");
    }

    @Test
    void aQueryReadsAHeldInstanceAndItsMessageCanBeDropped() {
        keepOrder(false);
        stage.fails(1);
        kay.send(doer, new Doer.Do(1));
        kay.send(doer, new Doer.Do(0));
        kay.run();

        assertThat(done(Query.from(kay.system().actors(Doer.class)).count())).isOne();
        assertThat(done(kay.system().rollBackAndDrop(_ -> true))).isOne();

        assertThat(calls()).isOne();
    }

    @Test
    void moreEssentialMessagesThanPanicsAreKeptFailAtATypeThatKeepsTheOrderAndNoneIsLost() {
        keepOrder(false);
        stage.fails(1);
        IntStream.range(0, 300).forEach(_ -> kay.send(doer, new Doer.Hurry(1)));
        kay.run();

        assertThat(kay.system().panics()).isEmpty();
        notes(1, "handled");
        kay.advance(Duration.ofSeconds(2));

        assertThat(seen).hasSize(300);
    }

    @Test
    void aFailedQuestionDoesNotHoldAnInstanceThatKeepsTheOrder() {
        keepOrder(false);
        stage.fails(1);

        assertThatThrownBy(() -> kay.ask(doer, new Doer.Ask(1))).isInstanceOf(HandlerFailedException.class);

        assertThat(kay.ask(doer, new Doer.Ask(0))).isEqualTo(Stage.DONE);
    }

    @Test
    void eachStartRetriesAHeldMessageOnce() {
        keepOrder(true);
        List<Long> seconds = attempts(1);
        notes(2, "two");
        kay.send(doer, new Doer.Do(1));
        kay.send(doer, new Doer.Do(2));
        kay.advance(Duration.ofMinutes(2));

        kay.crash();
        kay.advance(Duration.ofMinutes(2));
        assertThat(seconds).hasSize(5);

        notes(1, "one");
        kay.crash();
        kay.advance(Duration.ofSeconds(1));
        assertThat(seen).containsExactly("one", "two");
        assertThat(calls()).isEqualTo(2);
    }

    @Test
    void orElseSendGetsWhatTheFunctionOfThenSendThrew() {
        Id<Witness> witness = kay.findOrSpawn(new Witness.Come("ann"));
        stage.does(1, world -> world.ask(witness, new Witness.Echo("")).thenSend(witness, _ -> {
            throw new ArithmeticException("thrown");
        }).orElseSend(witness, failure -> new Witness.See(String.valueOf(failure.getMessage()))));

        kay.send(doer, new Doer.Do(1));
        kay.run();

        assertThat(seen).endsWith("thrown");
        assertThat(engine().inspector().failures("Doer")).isOne();
    }

    @Test
    void ifOrElseSendThrowsTooTheInstancePanics() {
        kay.allowPanics();
        Id<Witness> witness = kay.findOrSpawn(new Witness.Come("ann"));
        stage.does(1, world -> world.ask(witness, new Witness.Echo("")).thenSend(witness, _ -> {
            throw new ArithmeticException();
        }).orElseSend(witness, _ -> {
            throw new ArithmeticException();
        }));

        kay.send(doer, new Doer.Do(1));
        kay.run();

        assertThat(kay.system().panics()).singleElement()
                .matches(panic -> panic.scope() == PanicScope.INSTANCE && panic.id().equals(doer));
    }

    @Test
    void acrossDomainsAQuestionFailsAndItsSendsAreUndone() {
        stage.kit().machines(2).seeds(5, cluster -> {
            cluster.allowFailures();
            seen.clear();
            Id<Doer> far = cluster.machine(1).spawn(new Doer.Begin(0));
            Id<Doer> near = cluster.spawn(new Doer.Begin(0));
            notes(2, "arrived");
            stage.fails(1, world -> {
                world.send(near, new Doer.Do(2));
                IntStream.range(0, 4)
                        .forEach(i -> world.timer("timer" + i).sendAfter(Duration.ZERO, near, new Doer.Do(2)));
            });

            assertThatThrownBy(() -> cluster.ask(far, new Doer.Ask(1))).isInstanceOf(HandlerFailedException.class);

            cluster.advance(Duration.ofSeconds(1));
            assertThat(seen).isEmpty();
        });
    }
}
